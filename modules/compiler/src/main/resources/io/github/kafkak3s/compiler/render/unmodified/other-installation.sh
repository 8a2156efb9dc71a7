
# Kafka would ignore the records in any other directory.
if [ ! -f "$metadata/meta.properties" ]; then
  for other in "$volume"/meta.properties "$volume"/*/meta.properties; do
    if [ -f "$other" ]; then
      refuse "$POD_NAME has a disk with records of another installation: $other." \
        "Give the pod an empty disk, or see: mvn kafka-k3s:explain -Dpage=taking-over-disks"
    fi
  done
fi
