#env LIST=a,b
export PORTS=(31090 31091)
export PORT=${PORTS[1]} UPPER=${LIST^^} FIRST=${LIST//,/ } MANY="$(seq 0 2)" ESCAPED=$'a\'b'
[[ $LIST =~ ^(a|b) ]] && export MATCH=${BASH_REMATCH[1]}
for each in {0..2}; do export ORDINALS="$ORDINALS $each"; done
IFS=, read -r ONE TWO <<< "$LIST"
export ONE TWO AFTER=known
