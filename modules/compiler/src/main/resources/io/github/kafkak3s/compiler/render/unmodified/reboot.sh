
# After a reboot, the pod keeps its copy, because a newer ConfigMap may not fit this pod.
if [ -n "$copy" ] && [ -s "$copy/$POD_NAME.properties" ] && [ ! -f "$copy/.incomplete" ]@formatted@; then
  exit 0
fi
