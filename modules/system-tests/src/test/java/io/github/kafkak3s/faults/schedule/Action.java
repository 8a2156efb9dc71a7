package io.github.kafkak3s.faults.schedule;

/** The steps of a schedule that are not faults. */
public enum Action implements Verb {
  REPAIR(NODES),
  BOOT(NODES),
  COMMIT("rolling-update|new-topic|revert|upgrade|edits|restarting-edits|advice"),
  SLEEP(DURATION),
  AWAIT_WRITES(""),
  AWAIT_IN_SYNC(NODES),
  AWAIT_RESTART(NODES),
  VERIFY(""),

  SERVERS("[13]"),
  MOVE_DNS("[1-3]"),
  MOVE_CONTROLLER("[1-3]"),
  CLIENT_DNS("on|off"),
  ENFORCE_POLICIES(""),
  SNAPSHOT(NODES),
  LET("[a-z]+ ([1-3]|controller|follower|last-leader|leader [a-z]+-[0-9])"),
  PASS_YEAR(""),
  LONGEST_PAUSE(DURATION),
  NO_PROMISE(""),
  ALLOW_LOSS(DURATION),
  NO_WRITES(DURATION),
  AWAIT_REJECTION(""),
  AWAIT_RESUMPTION(DURATION),

  LOAD("\\S+ [1-9][0-9]{0,5}[MG]"),
  START_LOAD("\\S+ (max|[1-9][0-9]{0,5}) [1-9][0-9]{0,5}"),
  AWAIT_LOAD_RATE("[0-9]{1,6}-[0-9]{1,6}"),
  STOP_LOAD(""),
  CANCEL_LOAD(""),
  BACKUP(""),
  START_MEASURING(""),
  MEASURE("[a-z0-9.-]+( [0-9]{1,3}%)?"),

  STATUS(""),
  FIRST_PROBLEM(""),
  LOG(NODES),
  TOOL(NODES + " kafka-[a-z-]+ .+"),
  IN_POD(NODES + " .+"),
  ON_NODE(NODES + " .+"),
  COUNT_RECORDS("\\S+"),
  SH(".+"),
  MVN(".+"),
  FOLLOW_ADVICE(".+"),
  RUN_ADVICE(".+"),
  RUNBOOK("\\S+ \\S+ .+"),
  RUNBOOK_ON_DISK("\\S+ \\S+ .+"),
  CRICTL_CHECK("[1-3]"),
  NEW_CLIENTS("[1-9][0-9]?");

  private final String syntax;

  Action(String syntax) {
    this.syntax = syntax;
  }

  @Override
  public String syntax() {
    return syntax;
  }
}
