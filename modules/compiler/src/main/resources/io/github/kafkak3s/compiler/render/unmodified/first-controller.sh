
# The first controller of this scaled-up cluster lists only itself as a voter, until spec.reformat removes that list.
while [ ! -d "$metadata/__cluster_metadata-0" ] && [ ! -f /tmp/format-anyway ] &&
  grep -q "^controller.quorum.voters=[0-9]*@$POD_NAME[.][^,]*\$" "$config"; do
  echo "$POD_NAME has an empty metadata disk, and waits, because it would form a second cluster." \
    "See: mvn kafka-k3s:explain -Dpage=replace-a-disk"
  sleep 10
done
