
# Once the cluster has formed, a majority of empty controllers would elect a leader and erase the metadata.
if [ ! -d "$metadata/__cluster_metadata-0" ] && ! grep -qx 'bootstrap=true' "$policy" &&
  grep -q '@guarded@' "$config" && ! grep -qx "reformat=$POD_NAME" "$policy"; then
  refuse "$POD_NAME has an empty metadata disk, and the cluster has already formed." \
    "If the other controllers are healthy, add $POD_NAME to spec.reformat in kafka.yaml, and remove it afterwards." \
    "See: mvn kafka-k3s:explain -Dpage=replace-a-disk"
fi
