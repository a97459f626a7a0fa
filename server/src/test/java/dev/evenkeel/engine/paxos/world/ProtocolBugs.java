package dev.evenkeel.engine.paxos.world;

import dev.evenkeel.simulation.campaign.BugHunt;
import dev.evenkeel.simulation.campaign.InjectedBug;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.util.EnumSet;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Plausible and historical bugs in the Paxos implementation. Each is injected on its own, and the
/// tests must catch every one.
final class ProtocolBugs {
  private static final List<String> UNIT_TESTS =
      List.of(
          "LawsTest", "SupportTest", "AcceptorTest", "CandidateTest", "LeaderTest", "FollowerTest");

  static final List<InjectedBug> ALL =
      List.of(
          // Limit on open entries.
          bug(
              "accepts proposals beyond the limit on open entries",
              "Participant",
              "return role instanceof Leader leader && !leader.hasCapacity();",
              "return false;"),
          bug("counts chosen entries as open", "Learner", "      log.chosen(chosen);\n", ""),
          // Durability.
          bug(
              "acknowledges before the entry is durable",
              "Acceptor",
              "    for (Pending next = pending.peek(); next != null && next.record <= records; ) {",
              "    for (Pending next = pending.peek(); next != null; ) {"),
          bug(
              "sends a promise before it is durable",
              "Acceptor",
              "    return durable >= promiseRecord;",
              "    return durable >= 0;"),
          bug(
              "does not record its promise",
              "Acceptor",
              "    append(new AcceptorRecord.Promised(ballot));\n    promiseRecord = appended;",
              "    promiseRecord = appended;"),
          bug(
              "loses its promise on restart",
              "Participant",
              "new Acceptor(this, log, learner, recovered.promised(), isNewChild)",
              "new Acceptor(this, log, learner, Ballot.NONE, isNewChild)"),
          bug(
              "requests promises before its own promise is durable",
              "Candidate",
              "    participant.acceptor.promise(ballot);\n  }",
              "    participant.acceptor.promise(ballot);\n    promises.put(participant.self, new Collected());\n"
                  + "    sendPrepares(since);\n    promises.remove(participant.self);\n  }"),
          bug(
              "a leader counts itself before its entry is durable",
              "Leader",
              "      return participant.acceptor.contiguousDurable();",
              "      return participant.acceptor.contiguous();"),
          bug(
              "resets the log to a base without recording the base",
              "Acceptor",
              "      append(new AcceptorRecord.Based(base.slot(), base.configuration()));\n",
              ""),
          // Quorums.
          bug(
              "counts an acknowledgement of an older ballot",
              "Leader",
              "    if (!accepted.ballot().equals(ballot) || progress == null) {",
              "    if (progress == null) {"),
          bug(
              "counts a promise of an older ballot",
              "Candidate",
              "    if (!promise.ballot().equals(ballot) || !isPreparing()) {",
              "    if (!isPreparing()) {"),
          bug(
              "a quorum is one member short",
              "Configuration",
              "    return members.size() / 2 + 1;",
              "    return Math.max(1, members.size() / 2);"),
          bug(
              "counts promises from non-members",
              "Candidate",
              "      if (!configuration.isQuorum(this::isComplete)) {",
              "      if (promises.values().stream().filter(each -> each.complete).count()\n"
                  + "          < configuration.quorum()) {"),
          bug(
              "counts acknowledgements from non-members",
              "Leader",
              "    List<Member> members = participant.configurations.current().members();\n"
                  + "    long[] matches",
              """
              List<Member> members =
                  java.util.stream.Stream.concat(
                          participant.configurations.current().members().stream(),
                          others.keySet().stream()
                              .filter(n -> !participant.configurations.current().contains(n))
                              .map(n -> new Member(n, Member.Kind.LOG)))
                      .toList();
              long[] matches\
              """),
          bug(
              "chooses an entry after a single acknowledgement",
              "Leader",
              "matches[matches.length - participant.configurations.current().quorum()]",
              "matches[matches.length - 1]"),
          bug(
              "acknowledges a missing slot after a gap",
              "Acceptor",
              "            contiguousDurable,\n            contiguous + 1,",
              "            sawGap ? contiguousDurable + 1 : contiguousDurable,\n"
                  + "            contiguous + 1,"),
          bug(
              "accepts entries after a gap",
              "Acceptor",
              "    if (accept.first() > contiguous + 1) {",
              "    if (accept.first() > log.last() + 1) {"),
          bug(
              "accepts in a ballot below its promise",
              "Acceptor",
              "    if (ballot.isBelow(promised)) {\n      participant.effects.send(from,"
                  + " new Message.Reject(ballot, promised, false));\n      return false;\n    }\n"
                  + "    if (ballot.isAbove(promised)) {",
              "    if (ballot.isAbove(promised)) {"),
          // Phase 1.
          bug(
              "adopts the reported value with the lowest ballot",
              "Candidate",
              "entry.ballot().isAbove(known.ballot())",
              "known.ballot().isAbove(entry.ballot())"),
          bug(
              "does not re-propose reported values",
              "Leader",
              "entry == null ? new Value.Noop() : entry.value()",
              "new Value.Noop()"),
          bug(
              "a candidate ignores its own accepted entries",
              "Candidate",
              "      own.accepted.addAll(participant.log.from(from(), participant.log.last(), Integer.MAX_VALUE));\n",
              ""),
          bug(
              "treats a partial promise as complete",
              "Candidate",
              "    collected.complete = promise.last() && hasNoGap;",
              "    collected.complete = hasNoGap;"),
          bug(
              "reads 'truncated' as 'empty'",
              "Candidate",
              "    if (promise.truncated() >= from()) {",
              "    if (promise.truncated() < 0) {"),
          bug(
              "does not require a quorum of a reported configuration",
              "Candidate",
              "    for (Configuration configuration : binding(chosen, adopted)) {",
              "    for (Configuration configuration : List.of(participant.configurations.current())) {"),
          bug(
              "treats entries accepted by one member as chosen",
              "Candidate",
              "    collected.chosen = promise.chosen();",
              """
              List<Entry> all = promise.accepted();
              collected.chosen = all.isEmpty() ? promise.chosen() : all.getLast().slot();\
              """),
          // Learning.
          bug(
              "treats a local entry as chosen regardless of its ballot",
              "Acceptor",
              "      learn(Math.min(accept.chosen(), contiguous), now);",
              "      learn(Math.min(accept.chosen(), log.last()), now);"),
          bug(
              "counts entries of an older ballot as accepted in this one",
              "Acceptor",
              "    sawGap = false;\n    append(new AcceptorRecord.Promised(ballot));",
              "    sawGap = false;\n    contiguous = log.last();\n"
                  + "    append(new AcceptorRecord.Promised(ballot));"),
          bug(
              "a base overwrites a newer state",
              "Acceptor",
              "    if (base.slot() > learner.chosen()) {",
              "    if (base.slot() >= 0) {"),
          bug(
              "a base does not update the configuration",
              "Acceptor",
              "      participant.configurations.based(base.slot(), base.configuration());\n",
              ""),
          bug(
              "a base does not invalidate the store",
              "Participant",
              "    restoring = true;",
              "    restoring = restoring || stored < 0;"),
          bug(
              "sends a base beyond the log's truncation point",
              "Leader",
              "    long slot = Math.max(participant.log.truncated(), participant.configurations.slot());\n"
                  + "    progress.sent(slot, now);",
              "    long slot = participant.log.last();\n    progress.sent(slot, now);"),
          // Configurations.
          bug(
              "proposes past a configuration that is not chosen",
              "Leader",
              "    return barrier != 0 && gate == 0 && !transfer.isInProgress();",
              "    return barrier != 0 && !transfer.isInProgress();"),
          bug(
              "sends log entries from lower ballots",
              "Leader",
              "    long proposed = participant.acceptor.contiguous();",
              "    long proposed = participant.log.last();"),
          bug(
              "adds a member that has not accepted the leader's ballot",
              "Leader",
              "contains(node) || (progress != null && progress.responded);",
              "contains(node) || node != 0;"),
          bug(
              "re-proposes past a configuration that is not chosen",
              "Leader",
              "    while (gate == 0 && !reported.isEmpty()) {",
              "    while (!reported.isEmpty()) {"),
          bug(
              "proposes a configuration while slots below it are open",
              "Leader",
              "    if (isWaiting && change != null && participant.learner.chosen() == participant.log.last()) {",
              "    if (isWaiting && change != null) {"),
          bug(
              "changes two members at once",
              "Configuration",
              "removedNodes.size() <= 1 && addedNodes.size() <= 1 && removedNodes.size() + addedNodes.size() > 0",
              "removedNodes.size() <= 2 && addedNodes.size() <= 2 && removedNodes.size() + addedNodes.size() > 0"),
          bug(
              "a log replica is elected",
              "Participant",
              "    return eligibility.mayLead() && !restoring && configurations.current().isStorage(self);",
              "    return configurations.current().contains(self);"),
          bug(
              "adds a storage replica that needs entries log replicas discarded",
              "Leader",
              "progress.stored >= maxDiscardedSlot()",
              "progress.stored >= 0"),
          bug(
              "log replicas discard entries that a storage replica still needs",
              "Leader",
              "        min = Math.min(min, storedAt(member.node()));",
              "        min = Math.max(min, storedAt(member.node()));"),
          bug(
              "adds a storage replica that has stored nothing",
              "Leader",
              "&& progress.responded && progress.stored > 0",
              "&& progress.responded"),
          bug(
              "a member without durable state reports its log base as stored",
              "Participant",
              "    this.stored = restoring ? 0 : recovered.applied();",
              "    this.stored = recovered.applied();"),
          bug(
              "a member awaiting a snapshot still reports its stored slot",
              "Participant",
              "    restoring = true;\n    stored = 0;",
              "    restoring = true;"),
          // Leases and support.
          bug(
              "measures support from the latest heartbeat, not the acknowledged one",
              "Support",
              "      long until = supported.sent + options.heldNanos();",
              "      long until = lastSent + options.heldNanos();"),
          bug(
              "leaves no margin for clock drift",
              "Options",
              "    return lease.toNanos() / (100 + DRIFT_PERCENT) * (100 - DRIFT_PERCENT);",
              "    return lease.toNanos();"),
          bug(
              "renews lapsed support without a new epoch",
              "Support",
              "        peer.epoch++;\n",
              ""),
          bug(
              "does not compare support epochs",
              "Lease",
              "held.epoch() == epochs[i] && held.isHeld(now)",
              "held.isHeld(now)"),
          bug(
              "does not detect that interrupted support has resumed",
              "Support",
              "      return renewed || (!wasHeld && peer.held.isHeld(now));",
              "      return renewed;"),
          bug(
              "counts a response from before a local clock stall",
              "Support",
              "    countsFrom = lastSent + 1;\n",
              ""),
          bug(
              "misses a lapse of support that began after the last poll",
              "Support",
              "    return peer.polledActive ? epochChanged || !active : epochChanged && !active;",
              "    return peer.polledActive && (epochChanged || !active);"),
          bug(
              "resets epochs on every restart",
              "Support",
              "      peer.epoch = incarnation << INCARNATION_SHIFT;",
              "      peer.epoch = 0;"),
          bug(
              "a restarted node promises without waiting",
              "Support",
              "    return !waits || now - mayPromiseFrom >= 0;",
              "    return true;"),
          bug(
              "a reopened replica is not bound by earlier support",
              "Acceptor",
              "ownedByOtherNode ? participant.support.epochFor(promised.node()) : NO_EPOCH",
              "ownedByOtherNode ? NO_EPOCH : NO_EPOCH"),
          bug(
              "promises another node's ballot while supporting the leader",
              "Acceptor",
              "    return !participant.support.mayPromise(now) || supportsOwner(now);",
              "    return !participant.support.mayPromise(now);"),
          bug(
              "accepts another node's ballot while supporting the leader",
              "Acceptor",
              "      if (isBound(ballot.node(), null, now)) {",
              "      if (isBound(ballot.node(), ballot, now) && released) {"),
          bug(
              "campaigns while supporting the leader",
              "Follower",
              "      if (participant.acceptor.isBound(participant.self, null, now)) {",
              "      if (participant.acceptor.isBound(participant.self, null, now) && lostAt < 0) {"),
          bug(
              "a leader promises another ballot during its own lease",
              "Acceptor",
              "    return owner == participant.self ? participant.holdsLease(now) :",
              "    return owner == participant.self ? false :"),
          bug("a lease outlives leadership", "Lease", "    ended = true;", "    ended = false;"),
          bug(
              "a lease outlives a configuration change",
              "Leader",
              "      if (reconfigured || participant.lease() == null) {",
              "      if (participant.lease() == null) {"),
          bug(
              "keeps the lease after transferring leadership",
              "Participant",
              "    role = next;\n    endLease();",
              "    role = next;\n    if (lease != null && !next.contacts().isEmpty()) {\n"
                  + "      endLease();\n    }"),
          bug(
              "keeps leading in a ballot that it has resigned",
              "Acceptor",
              "    boolean holds = mine && ballot.equals(promised)"
                  + " && !(participant.role() instanceof Follower);",
              "    boolean holds = false;"),
          bug(
              "serves before its barrier is chosen",
              "Leader",
              "    if (barrier == 0 || participant.learner.chosen() < barrier || participant.learner.hasEnded()) {\n      return;\n    }\n"
                  + "    Configuration current",
              "    Configuration current"),
          bug(
              "puts the barrier below the reported entries",
              "Leader",
              "            barrier,\n            current.quorum(),",
              "            0,\n            current.quorum(),"),
          bug(
              "announces resignation of a ballot that is not durable",
              "Participant",
              "if (ballot.node() == self && acceptor.isPromiseDurable()) {",
              "if (ballot.node() == self) {"),
          // Liveness.
          bug(
              "a candidate withdraws without notifying other members",
              "Participant",
              "      recipients.forEach(node -> effects.send(node, new Message.Resign(ballot,"
                  + " successor)));",
              "      recipients.clear();"),
          bug(
              "candidates campaign without a delay",
              "Follower",
              "    due = now + nanos;",
              "    due = now + nanos - nanos;"),
          bug(
              "losing candidates back off without jitter",
              "Participant",
              "    long pause = options.lease().toNanos() / 4 + random.nextLong(options.lease().toNanos() / 2);",
              "    long pause = options.lease().toNanos() / 4;"),
          bug(
              "members do not stagger their campaigns",
              "Participant",
              "    return 3 * turn * stagger + random.nextLong(stagger);",
              "    return 0;"),
          bug(
              "does not check whether other members can reach the leader",
              "Follower",
              "    if (ballot.node() == 0 || participant.acceptor.isReleased()",
              "    if (ballot.node() >= 0 || participant.acceptor.isReleased()"),
          bug(
              "stops proposing while one member's send window is full",
              "Leader",
              "    return barrier != 0 && gate == 0 && !transfer.isInProgress();",
              "    return barrier != 0 && gate == 0 && !transfer.isInProgress()\n"
                  + "        && others.values().stream().allMatch(Progress::canSend);"),
          bug(
              "waits for the slowest member",
              "Leader",
              "matches[matches.length - participant.configurations.current().quorum()]",
              "matches[0]"),
          bug(
              "never resends lost entries",
              "Leader",
              "        progress.allowResend(now);\n      }",
              "        progress.requestedAt = now;\n      }"));

  private ProtocolBugs() {}

  private static InjectedBug bug(String name, String type, String right, String wrong) {
    return new InjectedBug(name, "engine/paxos/" + type + ".java", right, wrong);
  }

  /// Runs the simulation with one seed and returns its failure message, or an empty string. Called
  /// inside the mutant's class loader.
  static String verdict(long seed) {
    Throwable found = Campaign.runAndCatch(new World(seed, EnumSet.allOf(FaultKind.class)));
    return found == null ? "" : String.valueOf(found.getMessage()).lines().findFirst().orElse("?");
  }

  /// Returns the name of the first failing unit test, or an empty string. Called inside the
  /// mutant's class loader.
  static String unitTest() throws ReflectiveOperationException {
    for (String name : UNIT_TESTS) {
      Class<?> tests = Class.forName("dev.evenkeel.engine.paxos." + name);
      Constructor<?> constructor = tests.getDeclaredConstructor();
      constructor.setAccessible(true);
      for (Method test : tests.getDeclaredMethods()) {
        if (test.isAnnotationPresent(Test.class)
            && BugHunt.fails(test, constructor.newInstance())) {
          return name + "." + test.getName();
        }
      }
    }
    return "";
  }
}
