
# This cluster may have run the agent. Keep its holds, and remove its files, which would become outdated.
if [ -f "$metadata/new-disk" ] || [ -f "$metadata/lost-records" ] || [ -f "$metadata/lineage-conflict" ]; then
  refuse "The agent was holding $POD_NAME back, because its start could erase records." \
    "Set spec.agent to true again, until the pod is ready."
fi
remove_agent_files() {
  rm -f "$1/lineage" "$1/last-report" "$1/assignment-before-repair" "$1"/*/was-in-sync || true
}
remove_agent_files "@each-log-dir@"
