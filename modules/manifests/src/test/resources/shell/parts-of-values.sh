#env LISTENER=internal
#env ADDRESS=kafka-0.example.org:9092
export HOST=${ADDRESS%%:*} PORT=${ADDRESS##*:} SHORT=${ADDRESS%%.*} TAIL=${ADDRESS: -4}
export DEFAULT=${NOPE:-"a b"} ALT=${LISTENER:+yes} NONE=${NOPE+x}
