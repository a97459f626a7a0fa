package dev.evenkeel.engine.paxos.world;

import dev.evenkeel.simulation.mutant.Check;
import dev.evenkeel.simulation.mutant.Mutant;
import dev.evenkeel.simulation.mutant.MutantSuite;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;

/// Plausible and past bugs in Multi-Paxos and leases.
@Tag("slow")
@Tag("mutants")
class ProtocolBugsTest extends MutantSuite {
  private static final Check.Seedable PROTOCOL =
      simulation("protocol", seed -> new World(seed, EnumSet.allOf(FaultKind.class)).run());

  @Override
  protected List<Mutant> mutants() {
    return Stream.of(
            durability(),
            quorums(),
            acceptance(),
            elections(),
            learning(),
            configurations(),
            replicaKinds(),
            support(),
            promises(),
            leases(),
            campaigns(),
            flowControl())
        .flatMap(List::stream)
        .toList();
  }

  private static List<Mutant> durability() {
    return List.of(
        mutant("acknowledges before the entry is durable")
            .patch(
                "engine/paxos/Acceptor.java",
                "for (Pending next = pending.peek(); next != null && next.record <= records; ) {",
                "for (Pending next = pending.peek(); next != null; ) {")
            .caughtBy(
                "AcceptorTest.acknowledgesOnlyTheEntriesThatASyncCovers",
                "assertThat(subject.take(B, Message.Accepted.class))"),
        mutant("sends a promise before it is durable")
            .patch(
                "engine/paxos/Acceptor.java",
                "return durable >= promiseRecord;",
                "return durable >= 0;")
            .caughtBy(
                "CandidateTest.sendsNoResignForBallotThatIsNotDurable",
                "assertThat(subject.take(B, Message.Resign.class)).isEmpty()"),
        mutant("does not record its promise")
            .patch(
                "engine/paxos/Acceptor.java",
                "append(new AcceptorRecord.Promised(ballot)); promiseRecord = appended;",
                "promiseRecord = appended;")
            .caughtBy("AcceptorTest.handlesEveryPrepareInEveryState", "assertThat(early.size())"),
        mutant("loses its promise on restart")
            .patch(
                "engine/paxos/Participant.java",
                "new Acceptor(this, log, learner, recovered.promised(), isNewChild)",
                "new Acceptor(this, log, learner, Ballot.NONE, isNewChild)")
            .caughtBy("AcceptorTest.handlesEveryPrepareInEveryState", "assertThat(early.size())"),
        mutant("requests promises before its own promise is durable")
            .patch(
                "engine/paxos/Candidate.java",
                "participant.acceptor.promise(ballot); }",
                "participant.acceptor.promise(ballot); promises.put(participant.self, new "
                    + "Collected()); sendPrepares(since); promises.remove(participant.self); }")
            .caughtBy(
                "CandidateTest.sendsNoPrepareBeforeOwnPromiseIsDurable",
                "assertThat(subject.sent).isEmpty()"),
        mutant("a leader counts itself before its entry is durable")
            .patch(
                "engine/paxos/Leader.java",
                "return participant.acceptor.contiguousDurable();",
                "return participant.acceptor.contiguous();")
            .caughtBy(
                "LeaderTest.countsItselfWhenItsEntryIsDurable",
                "assertThat(subject.chosen).hasSize(1)"),
        mutant("resets the log to a base without recording the base")
            .patch(
                "engine/paxos/Acceptor.java",
                "append(new AcceptorRecord.Based(base.slot(), base.configuration()));",
                "")
            .caughtBy("AcceptorTest.ignoresBaseAtOrBelowChosenSlot", "not durable"));
  }

  private static List<Mutant> quorums() {
    return List.of(
        mutant("counts an acknowledgement of an older ballot")
            .patch(
                "engine/paxos/Leader.java",
                "if (!accepted.ballot().equals(ballot) || progress == null) {",
                "if (progress == null) {")
            .caughtBy(
                "LeaderTest.ignoresAcknowledgementsForOtherBallots",
                "assertThat(subject.chosen).hasSize(1)"),
        mutant("counts a promise of an older ballot")
            .patch(
                "engine/paxos/Candidate.java",
                "if (!promise.ballot().equals(ballot) || !isPreparing()) {",
                "if (!isPreparing()) {")
            .caughtBy(
                "CandidateTest.ignoresPromisesForOtherBallots",
                "assertThat(subject.participant.leads()).isFalse()"),
        mutant("a quorum is one member short")
            .patch(
                "engine/paxos/Configuration.java",
                "return members.size() / 2 + 1;",
                "return Math.max(1, members.size() / 2);")
            .caughtBy(
                "FollowerTest.doesNotCampaignWithoutQuorumWhileMemberReachesLeader",
                "there is no quorum without C"),
        mutant("counts promises from non-members")
            .patch(
                "engine/paxos/Candidate.java",
                "if (!configuration.isQuorum(this::isComplete)) {",
                "if (promises.values().stream().filter(each -> each.complete).count() < "
                    + "configuration.quorum()) {")
            .caughtBy(
                "LawsTest.nonMembersDoNotCountTowardQuorum",
                "assertThat(subject.participant.leads()).isFalse()"),
        mutant("counts acknowledgements from non-members")
            .patch(
                "engine/paxos/Leader.java",
                "List<Member> members = participant.configurations.current().members(); "
                    + "long[] matches",
                "List<Member> members = java.util.stream.Stream.concat( "
                    + "participant.configurations.current().members().stream(), "
                    + "others.keySet().stream() .filter(n -> "
                    + "!participant.configurations.current().contains(n)) .map(n -> new Member(n,"
                    + " Member.Kind.LOG))) .toList(); long[] matches")
            .caughtBy(
                "LawsTest.nonMembersDoNotCountTowardQuorum",
                "assertThat(subject.chosen).isEmpty()"),
        mutant("chooses an entry after a single acknowledgement")
            .patch(
                "engine/paxos/Leader.java",
                "matches[matches.length - participant.configurations.current().quorum()]",
                "matches[matches.length - 1]")
            .caughtBy(PROTOCOL.seed(1), "chosen"));
  }

  private static List<Mutant> acceptance() {
    return List.of(
        mutant("acknowledges a missing slot after a gap")
            .patch(
                "engine/paxos/Acceptor.java",
                "contiguousDurable, contiguous + 1,",
                "sawGap ? contiguousDurable + 1 : contiguousDurable, contiguous + 1,")
            .caughtBy("AcceptorTest.handlesEveryAcceptInEveryState", "before it is durable"),
        mutant("accepts entries after a gap")
            .patch(
                "engine/paxos/Acceptor.java",
                "if (accept.first() > contiguous + 1) {",
                "if (accept.first() > log.last() + 1) {")
            .caughtBy(
                "AcceptorTest.handlesEveryAcceptInEveryState",
                "assertThat(last.upTo()).as(description).isEqualTo(after)"),
        mutant("accepts in a ballot below its promise")
            .patch(
                "engine/paxos/Acceptor.java",
                "if (ballot.isBelow(promised)) { participant.effects.send(from, new "
                    + "Message.Reject(ballot, promised, false)); return false; } if "
                    + "(ballot.isAbove(promised)) {",
                "if (ballot.isAbove(promised)) {")
            .caughtBy(
                "AcceptorTest.handlesEveryAcceptInEveryState",
                "assertThat(subject.records).as(description).isEmpty()"));
  }

  private static List<Mutant> elections() {
    return List.of(
        mutant("adopts the reported value with the lowest ballot")
            .patch(
                "engine/paxos/Candidate.java",
                "entry.ballot().isAbove(known.ballot())",
                "known.ballot().isAbove(entry.ballot())")
            .caughtBy(
                "CandidateTest.picksValueOfHighestBallotInAnyOrder",
                "assertThat(accepted(subject))"),
        mutant("does not re-propose reported values")
            .patch(
                "engine/paxos/Leader.java",
                "entry == null ? new Value.Noop() : entry.value()",
                "new Value.Noop()")
            .caughtBy(
                "CandidateTest.picksValueOfHighestBallotInAnyOrder",
                "assertThat(accepted(subject))"),
        mutant("a candidate ignores its own accepted entries")
            .patch(
                "engine/paxos/Candidate.java",
                "own.accepted.addAll(participant.log.from(from(), participant.log.last(), "
                    + "Integer.MAX_VALUE));",
                "")
            .caughtBy("CandidateTest.reproposesEntriesFromOwnLog", "assertThat(accepted(subject))"),
        mutant("treats a partial promise as complete")
            .patch(
                "engine/paxos/Candidate.java",
                "collected.complete = promise.last() && hasNoGap;",
                "collected.complete = hasNoGap;")
            .caughtBy(
                "CandidateTest.chunkedPromiseCountsOnlyWhenComplete",
                "assertThat(subject.participant.leads()).isFalse()"),
        mutant("reads 'truncated' as 'empty'")
            .patch(
                "engine/paxos/Candidate.java",
                "if (promise.truncated() >= from()) {",
                "if (promise.truncated() < 0) {")
            .caughtBy(
                "CandidateTest.backsOffLongerWhenLogReplicaTruncatedNeededEntries",
                "IndexOutOfBoundsException"),
        mutant("does not require a quorum of a reported configuration")
            .patch(
                "engine/paxos/Candidate.java",
                "for (Configuration configuration : binding(chosen, adopted)) {",
                "for (Configuration configuration : "
                    + "List.of(participant.configurations.current())) {")
            .caughtBy(
                "CandidateTest.needsAQuorumOfAProposalThatMayBeChosen",
                "assertThat(subject.participant.leads()).isFalse()"),
        mutant("treats entries accepted by one member as chosen")
            .patch(
                "engine/paxos/Candidate.java",
                "collected.chosen = promise.chosen();",
                "List<Entry> all = promise.accepted(); collected.chosen = all.isEmpty() ? "
                    + "promise.chosen() : all.getLast().slot();")
            .caughtBy(
                "CandidateTest.needsAQuorumOfAProposalThatMayBeChosen",
                "assertThat(subject.participant.leads()).isFalse()"));
  }

  private static List<Mutant> learning() {
    return List.of(
        mutant("treats a local entry as chosen regardless of its ballot")
            .patch(
                "engine/paxos/Acceptor.java",
                "learn(Math.min(accept.chosen(), contiguous), now);",
                "learn(Math.min(accept.chosen(), log.last()), now);")
            .caughtBy(
                "AcceptorTest.keepsAnOlderEntryUnchosenUntilTheLeaderReplacesIt",
                "assertThat(subject.chosen)"),
        mutant("counts entries of an older ballot as accepted in this one")
            .patch(
                "engine/paxos/Acceptor.java",
                "sawGap = false; append(new AcceptorRecord.Promised(ballot));",
                "sawGap = false; contiguous = log.last(); append(new "
                    + "AcceptorRecord.Promised(ballot));")
            .caughtBy(
                "AcceptorTest.learnsOnlyEntriesAcceptedInTheLeadersBallot",
                "assertThat(subject.chosen).isEmpty()"),
        mutant("a base overwrites a newer state")
            .patch(
                "engine/paxos/Acceptor.java",
                "if (base.slot() > learner.chosen()) {",
                "if (base.slot() >= 0) {")
            .caughtBy(
                "AcceptorTest.ignoresBaseAtOrBelowChosenSlot",
                "assertThat(subject.events).isEmpty()"),
        mutant("a base does not update the configuration")
            .patch(
                "engine/paxos/Acceptor.java",
                "participant.configurations.based(base.slot(), base.configuration());",
                "")
            .caughtBy(
                "AcceptorTest.ignoresBaseAtOrBelowChosenSlot",
                "assertThat(subject.participant.configuration()).isEqualTo(next)"),
        mutant("a base does not invalidate the store")
            .patch(
                "engine/paxos/Participant.java",
                "restoring = true;",
                "restoring = restoring || stored < 0;")
            .caughtBy(
                "AcceptorTest.baseInvalidatesStoreOfLogReplica",
                "assertThat(subject.participant.isRestoring()).isTrue()"),
        mutant("sends a base beyond the log's truncation point")
            .patch(
                "engine/paxos/Leader.java",
                "long slot = Math.max(participant.log.truncated(), "
                    + "participant.configurations.slot()); progress.sent(slot, 0, now);",
                "long slot = participant.log.last(); progress.sent(slot, 0, now);")
            .caughtBy(
                "LeaderTest.sendsTheTruncationPointAsBase",
                "assertThat(subject.take(C, Message.Base.class))"));
  }

  private static List<Mutant> configurations() {
    return List.of(
        mutant("proposes past a configuration that is not chosen")
            .patch(
                "engine/paxos/Leader.java",
                "return barrier != 0 && gate == 0 && !transfer.isInProgress();",
                "return barrier != 0 && !transfer.isInProgress();")
            .caughtBy(
                "LawsTest.nothingIsProposedPastAConfigurationThatIsNotChosen",
                "assertThat(subject.participant.propose(new byte[1], subject.now)).isZero()"),
        mutant("sends log entries from lower ballots")
            .patch(
                "engine/paxos/Leader.java",
                "long proposed = participant.acceptor.contiguous();",
                "long proposed = participant.log.last();")
            .caughtBy(
                "LawsTest.entriesAreNotSentUntilReproposed",
                "values up to the configuration change"),
        mutant("adds a member that has not accepted the leader's ballot")
            .patch(
                "engine/paxos/Leader.java",
                "contains(node) || (progress != null && progress.responded);",
                "contains(node) || node != 0;")
            .caughtBy(
                "LeaderTest.discardsProgressOfRemovedJoiner",
                "assertThat(subject.participant.reconfigure(THREE.with(D_LOG), subject.now))"),
        mutant("re-proposes past a configuration that is not chosen")
            .patch(
                "engine/paxos/Leader.java",
                "while (gate == 0 && !reported.isEmpty()) {",
                "while (!reported.isEmpty()) {")
            .caughtBy(
                "LawsTest.nothingIsReproposedPastUnchosenConfiguration",
                "assertThat(subject.participant.last()).isEqualTo(1)"),
        mutant("proposes a configuration while slots below it are open")
            .patch(
                "engine/paxos/Leader.java",
                "if (isWaiting && change != null && participant.learner.chosen() == "
                    + "participant.log.last()) {",
                "if (isWaiting && change != null) {")
            .caughtBy(
                "LawsTest.configurationWaitsForEarlierSlotsToBeChosen",
                "assertThat(subject.participant.last()).isEqualTo(2)"),
        mutant("changes two members at once")
            .patch(
                "engine/paxos/Configuration.java",
                "removedNodes.size() <= 1 && addedNodes.size() <= 1 && removedNodes.size() "
                    + "+ addedNodes.size() > 0",
                "removedNodes.size() <= 2 && addedNodes.size() <= 2 && removedNodes.size() "
                    + "+ addedNodes.size() > 0")
            .caughtBy(
                "LeaderTest.rejectsRemovingItselfOrChangingTwoMembers",
                "assertThat(subject.participant.reconfigure(next, subject.now))"));
  }

  private static List<Mutant> replicaKinds() {
    return List.of(
        mutant("a log replica is elected")
            .patch(
                "engine/paxos/Participant.java",
                "return eligibility.mayLead() && !restoring && "
                    + "configurations.current().isStorage(self);",
                "return configurations.current().contains(self);")
            .caughtBy(
                "CandidateTest.aLogReplicaNeverCampaigns",
                "assertThat(subject.participant.isBusy(subject.now)).isFalse()"),
        mutant("adds a storage replica that needs entries log replicas discarded")
            .patch(
                "engine/paxos/Leader.java",
                "progress.stored >= maxDiscardedSlot()",
                "progress.stored >= 0")
            .caughtBy(
                "LawsTest.rejectsStorageJoinerBehindLogReplicaTruncation",
                "assertThat(subject.participant.reconfigure(next, subject.now)).isZero()"),
        mutant("log replicas discard entries that a storage replica still needs")
            .patch(
                "engine/paxos/Leader.java",
                "min = Math.min(min, storedAt(member.node()));",
                "min = Math.max(min, storedAt(member.node()));")
            .caughtBy(
                "LeaderTest.announcesStoredSlotWithoutNewProposals",
                "take(B, Message.Accept.class)).singleElement()"),
        mutant("adds a storage replica that has stored nothing")
            .patch(
                "engine/paxos/Leader.java",
                "&& progress.responded && progress.stored > 0",
                "&& progress.responded")
            .caughtBy(
                "LawsTest.rejectsStorageJoinerWithoutDurableState",
                "assertThat(subject.participant.reconfigure(next, subject.now)).isZero()"),
        mutant("a member without durable state reports its log base as stored")
            .patch(
                "engine/paxos/Participant.java",
                "this.stored = restoring ? 0 : recovered.applied();",
                "this.stored = recovered.applied();")
            .caughtBy(
                "AcceptorTest.reportsNothingStoredAfterRestartWithoutState",
                "assertThat(subject.take(B, Message.Accepted.class).getLast().stored())"),
        mutant("a member awaiting a snapshot still reports its stored slot")
            .patch(
                "engine/paxos/Participant.java",
                "restoring = true; stored = 0;",
                "restoring = true;")
            .caughtBy(
                "AcceptorTest.reportsSnapshotAsStoredOnlyAfterFlush",
                "assertThat(subject.take(B, Message.Accepted.class).getLast().stored())"));
  }

  private static List<Mutant> support() {
    return List.of(
        mutant("measures support from the latest heartbeat, not the acknowledged one")
            .patch(
                "engine/paxos/Support.java",
                "long until = supported.sent + options.heldNanos();",
                "long until = lastSent + options.heldNanos();")
            .caughtBy(
                "SupportTest.heldSupportIsMeasuredFromHeartbeatSendTime",
                "assertThat(support.isHeld(A, sent + Options.DEFAULT.heldNanos())).isFalse()"),
        mutant("leaves no margin for clock drift")
            .patch(
                "engine/paxos/Options.java",
                "return lease.toNanos() / (100 + DRIFT_PERCENT) * (100 - DRIFT_PERCENT);",
                "return lease.toNanos();")
            .caughtBy(
                "SupportTest.supportExpiresForHolderBeforeGrantor",
                "assertThat(heldForReal).isLessThanOrEqualTo(givenForReal)"),
        mutant("renews lapsed support without a new epoch")
            .patch("engine/paxos/Support.java", "peer.epoch++;", "")
            .caughtBy(
                "SupportTest.lapseIsReportedOnceEvenAfterNewEpochStarts",
                "assertThat(support.lapsed(START + LEASE + 1)).containsExactly(A)"),
        mutant("does not compare support epochs")
            .patch(
                "engine/paxos/Lease.java",
                "held.epoch() == epochs[i] && held.isHeld(now)",
                "held.isHeld(now)")
            .caughtBy(
                "LeaderTest.resumedLeaderHasNoLeaseUntilSupportIsRenewed",
                "B may have accepted another ballot in the meantime"),
        mutant("does not detect that interrupted support has resumed")
            .patch(
                "engine/paxos/Support.java",
                "return renewed || (!wasHeld && peer.held.isHeld(now));",
                "return renewed;")
            .caughtBy(
                "SupportTest.resumedSupportIsReportedAsChange",
                "assertThat(support.received(A, new Support.Supported(next, 5), late))"),
        mutant("counts a response from before a local clock stall")
            .patch("engine/paxos/Support.java", "countsFrom = lastSent + 1;", "")
            .caughtBy(
                "SupportTest.doubtIgnoresResponsesToEarlierHeartbeats",
                "assertThat(support.received(A, new Support.Supported(sent, 5), START + 101))"),
        mutant("misses a lapse of support that began after the last poll")
            .patch(
                "engine/paxos/Support.java",
                "return peer.polledActive ? epochChanged || !active : epochChanged && !active;",
                "return peer.polledActive && (epochChanged || !active);")
            .caughtBy(
                "SupportTest.lapseIsReportedForEpochStartedSinceLastPoll",
                "assertThat(support.lapsed(START + LEASE + 1)).containsExactly(A)"),
        mutant("resets epochs on every restart")
            .patch(
                "engine/paxos/Support.java",
                "peer.epoch = incarnation << INCARNATION_SHIFT;",
                "peer.epoch = 0;")
            .caughtBy(
                "SupportTest.laterIncarnationUsesHigherEpochs",
                "assertThat(next.epochFor(A)).isGreaterThan(epoch)"));
  }

  private static List<Mutant> promises() {
    return List.of(
        mutant("a restarted node promises without waiting")
            .patch(
                "engine/paxos/Support.java",
                "return !waits || now - mayPromiseFrom >= 0;",
                "return true;")
            .caughtBy(
                "SupportTest.restartWaitOutlastsGrantedSupport",
                "assertThat(restarted.mayPromise(START + waits - 1)).isFalse()"),
        mutant("a reopened replica is not bound by earlier support")
            .patch(
                "engine/paxos/Acceptor.java",
                "ownedByOtherNode ? participant.support.epochFor(promised.node()) : NO_EPOCH",
                "ownedByOtherNode ? NO_EPOCH : NO_EPOCH")
            .caughtBy(
                "LawsTest.replicaReaddedWithoutRestartStaysBound",
                "assertThat(readded.take(C, Message.Reject.class))"),
        mutant("promises another node's ballot while supporting the leader")
            .patch(
                "engine/paxos/Acceptor.java",
                "return !participant.support.mayPromise(now) || supportsOwner(now);",
                "return !participant.support.mayPromise(now);")
            .caughtBy(
                "LawsTest.supportForLeaderBlocksOtherPrepare",
                "assertThat(subject.take(C, Message.Reject.class))"),
        mutant("accepts another node's ballot while supporting the leader")
            .patch(
                "engine/paxos/Acceptor.java",
                "if (isBound(ballot.node(), null, now)) {",
                "if (isBound(ballot.node(), ballot, now) && released) {")
            .caughtBy(
                "LawsTest.supportForLeaderBlocksOtherAccept",
                "assertThat(subject.take(C, Message.Reject.class)).hasSize(1)"),
        mutant("campaigns while supporting the leader")
            .patch(
                "engine/paxos/Follower.java",
                "if (participant.acceptor.isBound(participant.self, null, now)) {",
                "if (participant.acceptor.isBound(participant.self, null, now) && lostAt < 0) {")
            .caughtBy(
                "FollowerTest.boundFollowerWithoutLeaderProbesBallotOwner",
                "campaigned while it still supports the leader"),
        mutant("a leader promises another ballot during its own lease")
            .patch(
                "engine/paxos/Acceptor.java",
                "return owner == participant.self ? participant.holdsLease(now) :",
                "return owner == participant.self ? false :")
            .caughtBy(
                "FollowerTest.respondsToProbeWithResignAfterReleasingBallot",
                "assertThat(subject.take(C, Message.LeaderProbeReply.class))"));
  }

  private static List<Mutant> leases() {
    return List.of(
        mutant("a lease outlives leadership")
            .patch("engine/paxos/Lease.java", "ended = true;", "ended = false;")
            .caughtBy(
                "LawsTest.leaseIsReevaluatedOnConfigurationChange",
                "an earlier reference to the lease is also invalid"),
        mutant("a lease outlives a configuration change")
            .patch(
                "engine/paxos/Leader.java",
                "if (reconfigured || participant.lease() == null) {",
                "if (participant.lease() == null) {")
            .caughtBy(
                "LawsTest.leaseIsReevaluatedOnConfigurationChange",
                "C no longer counts, and B gives no support"),
        mutant("keeps the lease after transferring leadership")
            .patch(
                "engine/paxos/Participant.java",
                "role = next; endLease();",
                "role = next; if (lease != null && !next.contacts().isEmpty()) { endLease(); }")
            .caughtBy(
                "LawsTest.leaseEndsWithLeadership",
                "assertThat(subject.participant.lease()).isNull()"),
        mutant("keeps leading in a ballot that it has resigned")
            .patch(
                "engine/paxos/Acceptor.java",
                "boolean holds = mine && ballot.equals(promised) && !(participant.role() "
                    + "instanceof Follower);",
                "boolean holds = false;")
            .caughtBy(
                "FollowerTest.respondsToProbeWithResignAfterReleasingBallot",
                "assertThat(subject.take(C, Message.LeaderProbeReply.class))"),
        mutant("serves before its barrier is chosen")
            .patch(
                "engine/paxos/Leader.java",
                "if (barrier == 0 || participant.learner.chosen() < barrier || "
                    + "participant.learner.hasEnded()) { return; } Configuration current",
                "Configuration current")
            .caughtBy(
                "LawsTest.leaderHasNoLeaseUntilBarrierIsChosen",
                "assertThat(subject.participant.lease()).isNull()"),
        mutant("puts the barrier below the reported entries")
            .patch("engine/paxos/Leader.java", "barrier, current.quorum(),", "0, current.quorum(),")
            .caughtBy(
                "LawsTest.leaderHasNoLeaseUntilBarrierIsChosen",
                "assertThat(lease == null ? 0 : lease.readySlot()).isEqualTo(3)"),
        mutant("resigns only once after completing its own removal")
            .patch(
                "engine/paxos/Follower.java",
                "&& !participant.isEligible()",
                "&& !participant.isEligible()"
                    + " && participant.configurations.current().contains(participant.self)")
            .caughtBy(
                "FollowerTest.removedLeaderKeepsResigning", "the messages of the removed leader"),
        mutant("announces resignation of a ballot that is not durable")
            .patch(
                "engine/paxos/Participant.java",
                "if (ballot.node() == self && acceptor.isPromiseDurable()) {",
                "if (ballot.node() == self) {")
            .caughtBy(
                "CandidateTest.sendsNoResignForBallotThatIsNotDurable",
                "assertThat(subject.take(B, Message.Resign.class)).isEmpty()"));
  }

  private static List<Mutant> campaigns() {
    return List.of(
        mutant("a candidate withdraws without notifying other members")
            .patch(
                "engine/paxos/Participant.java",
                "recipients.forEach(node -> effects.send(node, new Message.Resign(ballot, "
                    + "successor)));",
                "recipients.clear();")
            .caughtBy(
                "CandidateTest.yieldsToMemberWithMissingEntries",
                "assertThat(subject.take(B, Message.Resign.class))"),
        mutant("candidates campaign without a delay")
            .patch("engine/paxos/Follower.java", "due = now + nanos;", "due = now + nanos - nanos;")
            .caughtBy(
                "FollowerTest.staggersProbesToAvoidDuelingCandidates",
                "assertThat(nanosUntilProbe(1)).isGreaterThanOrEqualTo(3 * staggerNanos())"),
        mutant("losing candidates back off without jitter")
            .patch(
                "engine/paxos/Participant.java",
                "long pause = options.lease().toNanos() / 4 + "
                    + "random.nextLong(options.lease().toNanos() / 2);",
                "long pause = options.lease().toNanos() / 4;")
            .caughtBy("CandidateTest.backsOffRandomlyAfterEachLostElection", "the delays differ"),
        mutant("members do not stagger their campaigns")
            .patch(
                "engine/paxos/Participant.java",
                "return 3 * turn * stagger + random.nextLong(stagger);",
                "return 0;")
            .caughtBy(
                "FollowerTest.staggersProbesToAvoidDuelingCandidates",
                "assertThat(nanosUntilProbe(1)).isGreaterThanOrEqualTo(3 * staggerNanos())"),
        mutant("does not check whether other members can reach the leader")
            .patch(
                "engine/paxos/Follower.java",
                "if (ballot.node() == 0 || participant.acceptor.isReleased()",
                "if (ballot.node() >= 0 || participant.acceptor.isReleased()")
            .caughtBy(
                "FollowerTest.doesNotCampaignWithoutQuorumWhileMemberReachesLeader",
                "there is no quorum without C"));
  }

  private static List<Mutant> flowControl() {
    return List.of(
        mutant("accepts proposals beyond the limit on open entries")
            .patch(
                "engine/paxos/Participant.java",
                "return role instanceof Leader leader && !leader.hasCapacity();",
                "return false;")
            .caughtBy(
                "LeaderTest.isBackloggedAtOpenBytesLimit",
                "assertThat(subject.participant.isBacklogged()).isTrue()"),
        mutant("counts chosen entries as open")
            .patch("engine/paxos/Learner.java", "log.chosen(chosen);", "")
            .caughtBy(
                "LeaderTest.reproposedEntriesCountAsOpenUntilChosen",
                "assertThat(subject.participant.isBacklogged()).isFalse()"),
        mutant("stops proposing while one member's send window is full")
            .patch(
                "engine/paxos/Leader.java",
                "return barrier != 0 && gate == 0 && !transfer.isInProgress();",
                "return barrier != 0 && gate == 0 && !transfer.isInProgress() && "
                    + "others.values().stream().allMatch(Progress::canSend);")
            .caughtBy(
                "LeaderTest.resendsAcknowledgedSlotsAfterMemberRestart",
                "assertThat(subject.participant.propose(new byte[1], subject.now))"),
        mutant("waits for the slowest member")
            .patch(
                "engine/paxos/Leader.java",
                "matches[matches.length - participant.configurations.current().quorum()]",
                "matches[0]")
            .caughtBy(
                "LeaderTest.laggingMemberCausesNoBacklog",
                "assertThat(subject.participant.isBacklogged()).isFalse()"),
        mutant("never resends lost entries")
            .patch(
                "engine/paxos/Leader.java",
                "progress.allowResend(now); }",
                "progress.requestedAt = now; }")
            .caughtBy(
                "LeaderTest.doesNotResendEntriesThatMayStillArrive",
                "assertThat(subject.take(B, Message.Accept.class)).isNotEmpty()"));
  }
}
