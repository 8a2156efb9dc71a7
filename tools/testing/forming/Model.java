import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;

/**
 * A model checker for the formatting rules of {@code io.github.kafkak3s.node.format.FormatGuard}. It
 * explores all interleavings of Raft elections, replication and disk losses, including delayed
 * votes and acknowledgements.
 *
 * <p>Voters never go down in the model, but any voter may stay idle, which covers crashes, pauses
 * and network partitions.
 *
 * <p>Without arguments, it checks the real rules and weaker variants in a few seconds, and
 * fails unless only the weaker variants have violations. With arguments, it fails on a violation. The
 * arguments are: nodes, epochs, records, disk losses, lost-disk rule, new-cluster rule, and
 * optionally a state limit and the seconds to spend on random walks.
 * <ul>
 * <li>Lost-disk rules allow formatting: {@code none}, never; {@code leader}, if any node leads;
 * {@code lag}, if a single check of the leader shows no lag; {@code alive}, if a majority has
 * fetched since the first check; {@code majority}, if that majority has also reached the leader's
 * offset from the first check; {@code all}, if every other voter has reached it (the real rule).
 * <li>New-cluster rules: {@code none} starts with a formed cluster; {@code always} formats
 * immediately, as images do; {@code single} formats after seeing all disks empty once; {@code
 * double} requires the same processes to report empty disks twice (the real rule).
 * </ul>
 */
public final class Model {
  static final int VOTE_WHEN_FOLLOWING = 7;
  static final int WAIT = 0, FOLLOWER = 1, CANDIDATE = 2, LEADER = 3;
  static int n, epochs, entries, losses;
  static String lostDisk, newCluster;
  static int majority, all;

  // Persistent state, indexed by voter.
  int[] marker, epoch, voted, length, log;
  // In-memory state, indexed by voter.
  int[] role, votes;
  // For each leader, the last known log end offset of each follower.
  int[][] match;
  // State of a waiting init container: the first leader seen, with its epoch and end offset; the
  // voters that have fetched since; and the voters seen empty in the first and second round.
  int[] seen, seenEpoch, seenEnd, fetched, first, second;
  // Ghost variables: the committed records, the epochs that had a leader, and the disk loss count.
  int committed, committedLog, committedIn, led, lost;

  Model() {
    marker = new int[n];
    epoch = new int[n];
    voted = new int[n];
    length = new int[n];
    log = new int[n];
    role = new int[n];
    votes = new int[n];
    match = new int[n][n];
    seen = new int[n];
    seenEpoch = new int[n];
    seenEnd = new int[n];
    fetched = new int[n];
    first = new int[n];
    second = new int[n];
  }

  Model copy() {
    Model m = new Model();
    for (int i = 0; i < n; i++) {
      m.match[i] = match[i].clone();
    }
    m.marker = marker.clone();
    m.epoch = epoch.clone();
    m.voted = voted.clone();
    m.length = length.clone();
    m.log = log.clone();
    m.role = role.clone();
    m.votes = votes.clone();
    m.seen = seen.clone();
    m.seenEpoch = seenEpoch.clone();
    m.seenEnd = seenEnd.clone();
    m.fetched = fetched.clone();
    m.first = first.clone();
    m.second = second.clone();
    m.committed = committed;
    m.committedLog = committedLog;
    m.committedIn = committedIn;
    m.led = led;
    m.lost = lost;
    return m;
  }

  static int entryAt(int log, int index) {
    return log >> 3 * index & 7;
  }

  static int truncateLog(int log, int length) {
    return log & (1 << 3 * length) - 1;
  }

  static int commonPrefixLength(int a, int lengthA, int b, int lengthB) {
    int same = 0;
    while (same < lengthA && same < lengthB && entryAt(a, same) == entryAt(b, same)) {
      same++;
    }
    return same;
  }

  static final class Successors {
    final List<Model> states = new ArrayList<>();
    final List<String> names = new ArrayList<>();
    String violation;

    void add(String name, Model state) {
      states.add(state);
      names.add(name);
    }
  }

  Successors computeSuccessors() {
    Successors next = new Successors();
    for (int i = 0; i < n && next.violation == null; i++) {
      if (lost < losses) {
        loseDisk(next, i);
      }
      if (role[i] == WAIT) {
        addInitContainerSteps(next, i);
      } else {
        addVoterSteps(next, i);
      }
    }
    return next;
  }

  void loseDisk(Successors next, int i) {
    Model m = copy();
    m.lost++;
    m.resetVoterState(i);
    m.role[i] = WAIT;
    boolean isAnyLeft = false;
    for (int j = 0; j < n; j++) {
      isAnyLeft |= m.role[j] != WAIT;
    }
    if (!isAnyLeft) { // All disks are lost, so a new cluster starts.
      m.committed = 0;
      m.committedLog = 0;
      m.committedIn = 0;
      m.led = 0;
    }
    next.add("disk of " + i + " is lost", m);
  }

  void resetVoterState(int i) {
    marker[i] = 0;
    epoch[i] = 0;
    voted[i] = 0;
    length[i] = 0;
    log[i] = 0;
    votes[i] = 0;
    Arrays.fill(match[i], 0);
    seen[i] = 0;
    seenEpoch[i] = 0;
    seenEnd[i] = 0;
    fetched[i] = 0;
    first[i] = 0;
    second[i] = 0;
  }

  /** Adds the possible steps of a waiting init container. */
  void addInitContainerSteps(Successors next, int w) {
    if (marker[w] == 1 || newCluster.equals("always")) {
      Model m = copy();
      m.resetVoterState(w);
      m.role[w] = FOLLOWER;
      // The init container has exited, so the other voters restart any half-finished check of it.
      for (int j = 0; j < n; j++) {
        if (newCluster.equals("double")
            && (m.first[j] >> w & 1) == 1
            && (m.second[j] >> w & 1) == 0) {
          m.first[j] = 0;
          m.second[j] = 0;
        }
      }
      next.add(w + " formats", m);
      return;
    }
    for (int i = 0; i < n; i++) {
      if (i == w) {
        continue;
      }
      if (role[i] == LEADER) {
        if (lostDisk.equals("leader")) {
          addFormatPermissionStep(next, w, "leader " + i);
        } else if (lostDisk.equals("lag")) {
          int have = 1;
          for (int v = 0; v < n; v++) {
            have += v != w && v != i && match[i][v] == length[i] ? 1 : 0;
          }
          if (have >= majority) {
            addFormatPermissionStep(next, w, "no lag at " + i);
          }
        } else if (!lostDisk.equals("none") && (seen[w] != i + 1 || seenEpoch[w] != epoch[i])) {
          Model m = copy();
          m.seen[w] = i + 1;
          m.seenEpoch[w] = epoch[i];
          m.seenEnd[w] = length[i];
          m.fetched[w] = 0;
          next.add(w + " sees leader " + i, m);
        } else if (!lostDisk.equals("none")
            && Integer.bitCount(fetched[w] | 1 << i) >= majority
            && (!lostDisk.equals("all") || (fetched[w] | 1 << i) == (all & ~(1 << w)))) {
          addFormatPermissionStep(next, w, "progress without it at " + i);
        }
      } else if (role[i] == WAIT && !newCluster.equals("none")) {
        int others = all & ~(1 << w);
        Model m = copy();
        if (first[w] != others) {
          m.first[w] |= 1 << i;
          if (m.first[w] == others && newCluster.equals("single")) {
            m.grantFormatPermission(w);
          }
        } else {
          m.second[w] |= 1 << i;
          if (m.second[w] == others) {
            m.grantFormatPermission(w);
          }
        }
        next.add(w + " sees empty " + i, m);
      }
    }
  }

  void grantFormatPermission(int w) {
    resetVoterState(w);
    marker[w] = 1;
  }

  void addFormatPermissionStep(Successors next, int w, String why) {
    Model m = copy();
    m.grantFormatPermission(w);
    next.add(w + " may format: " + why, m);
  }

  /** Adds the possible steps of a running Kafka voter. */
  void addVoterSteps(Successors next, int i) {
    if (epoch[i] < epochs && role[i] != LEADER) {
      Model m = copy();
      m.role[i] = CANDIDATE;
      m.epoch[i]++;
      m.voted[i] = i + 1;
      m.votes[i] = 1 << i;
      next.add(i + " is a candidate in " + m.epoch[i], m);
    }
    if (role[i] == CANDIDATE) {
      for (int j = 0; j < n; j++) {
        addVoteStep(next, i, j);
      }
      if (Integer.bitCount(votes[i]) >= majority && length[i] < entries) {
        addBecomeLeaderStep(next, i);
      }
    }
    if (role[i] == LEADER) {
      if (length[i] < entries) {
        Model m = copy();
        m.log[i] |= epoch[i] << 3 * length[i];
        m.length[i]++;
        next.add(i + " appends", m);
      }
      addCommitStep(next, i);
      for (int j = 0; j < n; j++) {
        addFetchStep(next, i, j);
      }
    }
  }

  void addVoteStep(Successors next, int i, int j) {
    if (j == i || role[j] == WAIT || epoch[j] > epoch[i]) {
      return;
    }
    Model m = copy();
    if (epoch[j] < epoch[i]) {
      m.becomeFollower(j, epoch[i], 0);
    }
    int mine = length[i] == 0 ? 0 : entryAt(log[i], length[i] - 1);
    int its = length[j] == 0 ? 0 : entryAt(log[j], length[j] - 1);
    boolean isUpToDate = mine > its || mine == its && length[i] >= length[j];
    // Kafka repeats a vote for the same candidate without checking the log again.
    boolean isGranted =
        m.voted[j] == i + 1 || m.voted[j] == 0 && m.role[j] == FOLLOWER && isUpToDate;
    if (isGranted) {
      m.voted[j] = i + 1;
      m.votes[i] |= 1 << j;
    }
    next.add(j + (isGranted ? " votes for " : " refuses ") + i, m);
  }

  void becomeFollower(int j, int newEpoch, int vote) {
    role[j] = FOLLOWER;
    epoch[j] = newEpoch;
    voted[j] = vote;
    votes[j] = 0;
    Arrays.fill(match[j], 0);
  }

  void addBecomeLeaderStep(Successors next, int i) {
    Model m = copy();
    m.role[i] = LEADER;
    m.votes[i] = 0;
    next.add(i + " leads " + epoch[i], m);
    if ((led >> epoch[i] & 1) == 1) {
      next.violation = "two leaders in epoch " + epoch[i];
    }
    int same = commonPrefixLength(log[i], length[i], committedLog, committed);
    // Invariant: a leader has all records committed in earlier epochs.
    if (same < committed && entryAt(committedIn, same) < epoch[i]) {
      next.violation = "leader " + i + " lacks a committed record";
    }
    m.led |= 1 << epoch[i];
    // A new Kafka leader immediately appends a record.
    m.log[i] |= epoch[i] << 3 * length[i];
    m.length[i]++;
  }

  void addCommitStep(Successors next, int i) {
    for (int end = length[i]; end > 0 && entryAt(log[i], end - 1) == epoch[i]; end--) {
      int have = 1;
      for (int j = 0; j < n; j++) {
        have += j != i && match[i][j] >= end ? 1 : 0;
      }
      if (have >= majority) {
        int same = commonPrefixLength(log[i], end, committedLog, committed);
        if (same < Math.min(end, committed)) {
          next.violation = "another record was committed at " + same;
        }
        if (end > committed) {
          Model m = copy();
          m.committed = end;
          m.committedLog = truncateLog(log[i], end);
          for (int k = committed; k < end; k++) {
            m.committedIn |= epoch[i] << 3 * k;
          }
          next.add(i + " commits " + end, m);
        }
        return;
      }
    }
  }

  /** Models a fetch, which acknowledges the follower's log and then delivers the next record. */
  void addFetchStep(Successors next, int i, int j) {
    if (j == i
        || role[j] == WAIT
        || epoch[j] > epoch[i]
        || role[j] == LEADER && epoch[j] == epoch[i]) {
      return;
    }
    Model m = copy();
    if (epoch[j] < epoch[i]) {
      m.becomeFollower(j, epoch[i], 0);
    }
    m.role[j] = FOLLOWER;
    m.votes[j] = 0;
    // Kafka persists the leader's id and grants no more votes in this epoch.
    m.voted[j] = VOTE_WHEN_FOLLOWING;
    int same = commonPrefixLength(log[i], length[i], log[j], length[j]);
    m.log[j] = truncateLog(log[j], same);
    m.length[j] = same;
    m.match[i][j] = same;
    for (int w = 0; w < n; w++) {
      if (role[w] == WAIT
          && seen[w] == i + 1
          && seenEpoch[w] == epoch[i]
          && (same >= seenEnd[w] || lostDisk.equals("alive"))) {
        m.fetched[w] |= 1 << j;
      }
    }
    if (same < length[i]) {
      m.log[j] |= entryAt(log[i], same) << 3 * same;
      m.length[j]++;
    }
    next.add(j + " fetches from " + i, m);
  }

  // ---- Exploration ----

  static int[][] permutations, inverses;

  static void collectPermutations(int[] done, int at, List<int[]> out) {
    if (at == n) {
      out.add(done.clone());
      return;
    }
    for (int v = 0; v < n; v++) {
      boolean isUsed = false;
      for (int k = 0; k < at; k++) {
        isUsed |= done[k] == v;
      }
      if (!isUsed) {
        done[at] = v;
        collectPermutations(done, at + 1, out);
      }
    }
  }

  static int permuteBits(int bits, int[] to) {
    int out = 0;
    for (int i = 0; i < n; i++) {
      out |= (bits >> i & 1) << to[i];
    }
    return out;
  }

  /** Encodes the state with the node numbers permuted. */
  void encodeState(int[] to, long[] out) {
    Arrays.fill(out, 0);
    int[] from = new int[n];
    for (int i = 0; i < n; i++) {
      from[to[i]] = i;
    }
    int word = 0, bit = 0;
    for (int k = 0; k <= n; k++) {
      long value;
      int bits;
      if (k < n) {
        int i = from[k];
        value = role[i] | (long) marker[i] << 2;
        bits = 3;
        if (role[i] == WAIT) {
          value |= (long) (seen[i] == 0 ? 0 : to[seen[i] - 1] + 1) << bits;
          bits += 3;
          value |= (long) seenEpoch[i] << bits;
          bits += 3;
          value |= (long) seenEnd[i] << bits;
          bits += 3;
          value |= (long) permuteBits(fetched[i], to) << bits;
          bits += n;
          value |= (long) permuteBits(first[i], to) << bits;
          bits += n;
          value |= (long) permuteBits(second[i], to) << bits;
        } else {
          value |= (long) epoch[i] << bits;
          bits += 3;
          value |= (long) (voted[i] == 0 || voted[i] == VOTE_WHEN_FOLLOWING ? voted[i] : to[voted[i] - 1] + 1)
              << bits;
          bits += 3;
          value |= (long) length[i] << bits;
          bits += 3;
          value |= (long) log[i] << bits;
          bits += 3 * entries;
          value |= (long) permuteBits(votes[i], to) << bits;
          bits += n;
          for (int j = 0; j < n; j++) {
            value |= (long) match[i][from[j]] << bits;
            bits += 2;
          }
        }
      } else {
        value = committed
            | (long) committedLog << 3
            | (long) committedIn << 3 + 3 * entries
            | (long) led << 3 + 6 * entries
            | (long) lost << 12 + 6 * entries;
      }
      out[k] = value;
    }
  }

  static long hash(long[] words) {
    long h = 0x9E3779B97F4A7C15L;
    for (long word : words) {
      h ^= word;
      h *= 0xff51afd7ed558ccdL;
      h ^= h >>> 32;
      h *= 0xc4ceb9fe1a85ec53L;
      h ^= h >>> 29;
    }
    return h == 0 ? 1 : h;
  }

  long fingerprint(long[] best, long[] scratch) {
    boolean isFirst = true;
    long[] keys = new long[n]; // Sort keys that do not depend on node numbering.
    for (int i = 0; i < n; i++) {
      long vote = voted[i] == 0 || voted[i] == VOTE_WHEN_FOLLOWING ? voted[i] : voted[i] == i + 1 ? 1 : 2;
      keys[i] = role[i]
          | marker[i] << 2
          | (long) epoch[i] << 3
          | vote << 6
          | (long) length[i] << 9
          | (long) log[i] << 12
          | (long) Integer.bitCount(votes[i]) << 24
          | (long) Integer.bitCount(first[i]) << 27
          | (long) Integer.bitCount(second[i]) << 30
          | (long) Integer.bitCount(fetched[i]) << 33
          | (long) seenEpoch[i] << 36
          | (long) seenEnd[i] << 39;
    }
    next:
    for (int k = 0; k < permutations.length; k++) {
      int[] to = permutations[k];
      for (int i = 1; i < n; i++) {
        if (keys[inverses[k][i - 1]] > keys[inverses[k][i]]) {
          continue next;
        }
      }
      encodeState(to, scratch);
      if (isFirst || Arrays.compare(scratch, best) < 0) {
        System.arraycopy(scratch, 0, best, 0, scratch.length);
        isFirst = false;
      }
    }
    return hash(best);
  }

  static void decodeState(long[] in, int offset, Model m) {
    for (int i = 0; i < n; i++) {
      long v = in[offset + i];
      m.resetVoterState(i);
      m.role[i] = (int) v & 3;
      m.marker[i] = (int) (v >> 2) & 1;
      v >>>= 3;
      int wide = (1 << n) - 1;
      if (m.role[i] == WAIT) {
        m.seen[i] = (int) v & 7;
        v >>>= 3;
        m.seenEpoch[i] = (int) v & 7;
        v >>>= 3;
        m.seenEnd[i] = (int) v & 7;
        v >>>= 3;
        m.fetched[i] = (int) v & wide;
        v >>>= n;
        m.first[i] = (int) v & wide;
        v >>>= n;
        m.second[i] = (int) v & wide;
      } else {
        m.epoch[i] = (int) v & 7;
        v >>>= 3;
        m.voted[i] = (int) v & 7;
        v >>>= 3;
        m.length[i] = (int) v & 7;
        v >>>= 3;
        m.log[i] = (int) v & (1 << 3 * entries) - 1;
        v >>>= 3 * entries;
        m.votes[i] = (int) v & wide;
        v >>>= n;
        for (int j = 0; j < n; j++) {
          m.match[i][j] = (int) v & 3;
          v >>>= 2;
        }
      }
    }
    long v = in[offset + n];
    m.committed = (int) v & 7;
    m.committedLog = (int) (v >> 3) & (1 << 3 * entries) - 1;
    m.committedIn = (int) (v >> 3 + 3 * entries) & (1 << 3 * entries) - 1;
    m.led = (int) (v >> 3 + 6 * entries) & 511;
    m.lost = (int) (v >> 12 + 6 * entries);
  }

  /** Returns the initial state. */
  static Model initialState() {
    Model m = new Model();
    if (newCluster.equals("none")) { // Start with a formed cluster to check only disk losses.
      Arrays.fill(m.role, FOLLOWER);
    }
    return m;
  }

  /** Searches breadth first, so that a violation is reported with a shortest trace. */
  static boolean exploreBreadthFirst(long limit) {
    int words = n + 1;
    int capacity = 1 << 20;
    long[] states = new long[words * capacity];
    int[] parents = new int[capacity];
    long[] set = new long[1 << 22];
    long[] best = new long[words], scratch = new long[words];
    int count = 0;
    long steps = 0;
    Model start = initialState();
    addToHashSet(set, start.fingerprint(best, scratch));
    System.arraycopy(best, 0, states, 0, words);
    parents[count++] = -1;
    long began = System.nanoTime();
    for (int at = 0; at < count; at++) {
      Model m = new Model();
      decodeState(states, at * words, m);
      Successors next = m.computeSuccessors();
      if (next.violation != null) {
        System.out.printf("VIOLATION after %,d states: %s%n", count, next.violation);
        printTrace(states, parents, at, words);
        return false;
      }
      for (Model each : next.states) {
        steps++;
        if (addToHashSet(set, each.fingerprint(best, scratch))) {
          if (count == capacity) {
            if ((long) capacity * 2 * words > Integer.MAX_VALUE - 8 || count > limit) {
              System.out.printf(
                  "no violation in the first %,d states (depth first limit), %,d steps, %d s%n",
                  count, steps, (System.nanoTime() - began) / 1_000_000_000);
              return true;
            }
            capacity *= 2;
            states = Arrays.copyOf(states, words * capacity);
            parents = Arrays.copyOf(parents, capacity);
          }
          System.arraycopy(best, 0, states, count * words, words);
          parents[count++] = at;
          if (count * 2L > set.length) {
            set = growHashSet(set);
          }
        }
      }
    }
    System.out.printf(
        "no violation: all %,d states, %,d steps, %d s%n",
        count, steps, (System.nanoTime() - began) / 1_000_000_000);
    return true;
  }

  static long[] growHashSet(long[] set) {
    long[] larger = new long[set.length * 2];
    for (long each : set) {
      if (each != 0) {
        addToHashSet(larger, each);
      }
    }
    return larger;
  }

  static boolean addToHashSet(long[] set, long value) {
    int at = (int) (value ^ value >>> 32) & set.length - 1;
    while (set[at] != 0) {
      if (set[at] == value) {
        return false;
      }
      at = at + 1 & set.length - 1;
    }
    set[at] = value;
    return true;
  }

  /** Prints the steps that lead to a violation, with consistent node numbers. */
  static void printTrace(long[] states, int[] parents, int end, int words) {
    List<Integer> path = new ArrayList<>();
    for (int at = end; at >= 0; at = parents[at]) {
      path.add(0, at);
    }
    Model m = initialState();
    long[] best = new long[words], scratch = new long[words];
    for (int step = 1; step <= path.size(); step++) {
      Successors next = m.computeSuccessors();
      if (step == path.size()) {
        System.out.println("  => " + next.violation);
        return;
      }
      long[] want =
          Arrays.copyOfRange(states, path.get(step) * words, path.get(step) * words + words);
      for (int k = 0; k < next.states.size(); k++) {
        next.states.get(k).fingerprint(best, scratch);
        if (Arrays.equals(best, want)) {
          System.out.println("  " + next.names.get(k));
          m = next.states.get(k);
          break;
        }
      }
    }
  }

  /** Runs random walks, for clusters too large to explore exhaustively. */
  static boolean runRandomWalks(int seconds) {
    Random random = new Random(1);
    long end = System.nanoTime() + seconds * 1_000_000_000L;
    long walks = 0, steps = 0, healed = 0, elected = 0;
    while (System.nanoTime() < end) {
      Model m = initialState();
      List<String> names = new ArrayList<>();
      walks++;
      for (int step = 0; step < 400; step++) {
        Successors next = m.computeSuccessors();
        if (next.violation != null) {
          System.out.printf("VIOLATION in walk %,d: %s%n", walks, next.violation);
          names.forEach(name -> System.out.println("  " + name));
          return false;
        }
        if (next.states.isEmpty()) {
          break;
        }
        int k = random.nextInt(next.states.size());
        // Make disk losses and elections rare, or no record would ever be committed.
        if ((next.names.get(k).startsWith("disk") || next.names.get(k).contains("candidate"))
            && random.nextInt(8) != 0) {
          continue;
        }
        healed += next.names.get(k).contains("progress") ? 1 : 0;
        elected += next.names.get(k).contains("leads") ? 1 : 0;
        names.add(next.names.get(k));
        m = next.states.get(k);
        steps++;
      }
    }
    System.out.printf(
        "no violation in %,d random walks, %,d steps, %,d elections, %,d healed disks%n",
        walks, steps, elected, healed);
    return true;
  }

  static final String REAL_RULES = "3 3 2 2 all double";

  /** Each of these must have a violation, which shows that the model can find one. */
  static final String[] WEAKER_RULES = {
    "3 3 2 2 all always",
    "3 3 2 2 leader double",
    "3 3 2 2 lag double",
    "3 3 2 2 alive double",
    "3 3 2 2 all single",
    "5 2 1 1 majority none",
  };

  public static void main(String[] a) {
    if (a.length > 0) {
      System.exit(checkConfiguration(a) ? 0 : 1);
    }
    if (!checkConfiguration(REAL_RULES.split(" "))) {
      throw new AssertionError("The real rules have a violation");
    }
    System.out.println("Each of the following weaker rules is expected to have a violation.");
    for (String row : WEAKER_RULES) {
      if (checkConfiguration(row.split(" "))) {
        throw new AssertionError("The model finds no violation of the weaker rules " + row);
      }
    }
  }

  /** Returns whether the search has found no violation. */
  static boolean checkConfiguration(String[] a) {
    n = Integer.parseInt(a[0]);
    epochs = Integer.parseInt(a[1]);
    entries = Integer.parseInt(a[2]);
    losses = Integer.parseInt(a[3]);
    lostDisk = a[4];
    newCluster = a[5];
    majority = n / 2 + 1;
    all = (1 << n) - 1;
    List<int[]> list = new ArrayList<>();
    collectPermutations(new int[n], 0, list);
    permutations = list.toArray(new int[0][]);
    inverses = new int[permutations.length][n];
    for (int k = 0; k < permutations.length; k++) {
      for (int i = 0; i < n; i++) {
        inverses[k][permutations[k][i]] = i;
      }
    }
    System.out.printf(
        "%d voters, %d epochs, %d records, %d lost disks; lost disk: %s, new cluster: %s: ",
        n, epochs, entries, losses, lostDisk, newCluster);
    return a.length > 7
        ? runRandomWalks(Integer.parseInt(a[7]))
        : exploreBreadthFirst(a.length > 6 ? Long.parseLong(a[6]) : 60_000_000L);
  }
}
