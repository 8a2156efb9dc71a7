#pod a-b-7
#unknown WHO
#file /data/meta.properties
#|node.id=3
export X=$(awk -F '=' '{print $2}' /data/meta.properties) Y=$(echo " a  b " | awk '{ print $2; }')
export FIRST=$(echo "kafka-$WHO-1" | awk -F- '{print $1}') LAST=$(echo "kafka-$WHO-1" | awk -F- '{print $NF}')
export SECOND=$(echo "kafka-$WHO-1" | awk -F- '{print $2}') NONE=$(hostname | awk -F: '{print $3}')
export SUM=$(hostname | awk -F- '{print $NF + 1}')
