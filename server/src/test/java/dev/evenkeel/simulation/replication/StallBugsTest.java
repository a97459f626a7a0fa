package dev.evenkeel.simulation.replication;

import dev.evenkeel.simulation.mutant.Mutant;
import dev.evenkeel.simulation.mutant.MutantSuite;
import java.util.List;
import org.junit.jupiter.api.Tag;

/// Bugs that delay requests, or let memory grow, without making a result wrong.
@Tag("slow")
@Tag("mutants")
class StallBugsTest extends MutantSuite {
  @Override
  protected List<Mutant> mutants() {
    return List.of(
        mutant("closes a partition for a split that cannot succeed")
            .patch(
                "replication/replica/SplitProposer.java",
                "isQuiet && replica.participant().areAllCaughtUp(slot)",
                "true")
            .caughtBy("PendingSplitTest.thePartitionStaysOpenUntilTheNodeIsBack", "virtual time"),
        mutant("closes a connection while a large frame arrives")
            .patch("engine/rpc/Lane.java", "current.takeProgress()", "false")
            .caughtBy("SlowElectionTest.lastWriteIsReadableAfterAPowerFailure", "but was: null"),
        mutant("waits for a lost chunk of a promise")
            .patch("engine/paxos/Candidate.java", "if (isNotice)", "if (false)")
            .caughtBy("SlowElectionTest.aLostChunkOfAPromiseIsSoonReplaced", "but was: null"),
        mutant("announces a shutdown before the handover arrives")
            .patch(
                "replication/storagenode/LeadershipDrain.java", "return isUnconfirmed ||", "return")
            .caughtBy(
                "HandoverOrderTest.aHandoverBehindALargeResponseIsNotOvertaken", "to start with"),
        mutant("collects entries for a store that rejects them")
            .patch(
                "replication/replica/StorageReplica.java",
                "applyScheduler.limit(message)",
                "message")
            .caughtBy(
                "LargeItemsTest.aFollowerWhoseStoreRejectsWritesStopsCollectingEntries",
                "to be between"));
  }
}
