# If this disk was used with the agent, keep its holds, and remove the files that would become outdated.
if [ -f "$metadata/new-disk" ] || [ -f "$metadata/lost-records" ] || [ -f "$metadata/lineage-conflict" ]; then
  echo "The agent was holding $POD_NAME back, because its start could erase records." \
    "Set spec.agent to true again, until the pod is ready." | tee /dev/termination-log
  exit 1
fi
for logs in @log-dirs@; do
  rm -f "$logs/lineage" "$logs/last-report" "$logs/assignment-before-repair" "$logs"/*/was-in-sync || true
done
