copy=$*
# The node has restarted: the pod keeps its files, since newer ones may name what it does not mount.
if [ -n "$copy" ] && [ -s "$copy/$POD_NAME.properties" ]@formatted@; then
  exit 0
fi
