package dev.evenkeel.simulation.campaign;

import dev.evenkeel.engine.wal.LogFormatTest;
import dev.evenkeel.platform.telemetry.Telemetry;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Shows that the simulation can fail by injecting well-known storage bugs one at a time. Each must
/// be caught within a limited number of seeds.
@ExtendWith(Silence.class)
@Tag("extended")
class InjectedBugsTest {
  private static final int SEEDS_MAX = 400;
  private static final Set<String> QUICK =
      Set.of(
          "acknowledges before the sync completes",
          "applies before the log is durable",
          "ignores in-flight writes during evaluation",
          "skips the newest entry at recovery");

  /// Returns the bugs that are caught within the first few seeds.
  static Stream<InjectedBug> quickBugs() {
    return bugs().filter(bug -> QUICK.contains(bug.name()));
  }

  static Stream<InjectedBug> bugs() {
    return Stream.of(
        new InjectedBug(
            "acknowledges before the sync completes",
            "engine/wal/GroupCommit.java",
            "segment.file().sync(failed -> synced(segment, failed));",
            "segment.file().sync(failed -> {}); synced(segment, null);"),
        new InjectedBug(
            "treats a failed sync as successful",
            "engine/wal/GroupCommit.java",
            "    syncing = false;\n    if (failed != null) {",
            "    syncing = false;\n    if (failed != null && options == null) {"),
        new InjectedBug(
            "mistakes corruption for a torn tail",
            "engine/wal/LogRecovery.java",
            "if (ordinal > end.batches()) {",
            "if (ordinal < 0) {"),
        new InjectedBug(
            "does not verify record checksums",
            "engine/wal/SegmentReader.java",
            "return segment.records().verifies(window, at, position);",
            "return at >= 0;"),
        new InjectedBug(
            "serves data that may be only in the page cache",
            "engine/wal/Log.java",
            "      repair(recovered, tail);",
            "      commit.begin(null);\n      if (tail.end() < 0) {\n        throw new IOException();\n      }"),
        new InjectedBug(
            "does not make renamed segments durable",
            "engine/wal/SegmentDirectory.java",
            "    disk.syncDirectory(path);\n",
            ""),
        new InjectedBug(
            "releases the log before the store is flushed",
            "replication/storagenode/Checkpointer.java",
            "      store.flush();",
            "      store.gauges();\n      if (log == null) {\n        throw new IOException();\n      }"),
        new InjectedBug(
            "applies before the log is durable",
            "engine/paxos/Leader.java",
            "      return participant.acceptor.contiguousDurable();",
            "      return participant.log.last();"),
        new InjectedBug(
            "does not persist the applied slot",
            "replication/replica/Applier.java",
            "      }\n      batch.put(stateKey, next.encode());",
            "      }\n      batch.changes();"),
        new InjectedBug(
            "ignores in-flight writes during evaluation",
            "replication/partition/SpeculativeState.java",
            "    if (newest != null) {",
            "    if (newest != null && newest.value == null) {"),
        new InjectedBug(
            "reports a failed condition before the write it depends on is durable",
            "replication/replica/Writes.java",
            "    if (dependsOn != null) {",
            "    if (dependsOn != null && dependsOn.slot < 0) {"),
        new InjectedBug(
            "reports an unknown outcome as a failure",
            "replication/replica/Writes.java",
            "new WriteOutcome.Unknown(reason)",
            "new WriteOutcome.Unavailable(reason)"),
        new InjectedBug(
            "skips the newest entry at recovery",
            "replication/replica/GroupRecovery.java",
            "    if (entry.slot() > group.chosen) {",
            "    if (entry.slot() > group.chosen + 1) {"));
  }

  /// Returns bugs that omit a field from the record checksum. Stale or misplaced bytes pass the
  /// other checks only once in 65,536 times, which is too rare for the simulation to hit.
  static Stream<InjectedBug> bugsOfChecksums() {
    return Stream.of(
        new InjectedBug(
            "leaves the segment's salt out of a record's checksum",
            "engine/wal/RecordFormat.java",
            "    prefix.putLong(0, segment.salt());\n",
            ""),
        new InjectedBug(
            "leaves a record's position out of its checksum",
            "engine/wal/RecordFormat.java",
            "prefix.putLong(8, position).putInt(16, length);",
            "prefix.putInt(16, length);"),
        new InjectedBug(
            "leaves the group out of a record's checksum",
            "engine/wal/RecordFormat.java",
            "    crc.update(buffer.slice(at + BATCH_AT, HEADER_BYTES - BATCH_AT + length));",
            "    crc.update(buffer.slice(at + BATCH_AT, GROUP_AT - BATCH_AT));\n"
                + "    crc.update(buffer.slice(at + BALLOT_AT, HEADER_BYTES - BALLOT_AT + length));"),
        new InjectedBug(
            "leaves the slot out of a record's checksum",
            "engine/wal/RecordFormat.java",
            "    crc.update(buffer.slice(at + BATCH_AT, HEADER_BYTES - BATCH_AT + length));",
            "    crc.update(buffer.slice(at + BATCH_AT, SLOT_AT - BATCH_AT));\n"
                + "    crc.update(buffer.slice(at + KIND_AT, HEADER_BYTES - KIND_AT + length));"));
  }

  /// Runs the scenario for one seed. Invoked through the class loader that contains the injected
  /// bug.
  ///
  /// @return the failure message, or an empty string if the run passed
  static String verdict(long seed) {
    try {
      Scenario.run(seed, new Telemetry());
      return "";
    } catch (AssertionError e) {
      return String.valueOf(e.getMessage());
    }
  }

  @ParameterizedTest
  @MethodSource("quickBugs")
  void isCaughtAtOnce(InjectedBug bug) throws Exception {
    isCaught(bug);
  }

  @ParameterizedTest
  @MethodSource("bugs")
  @Tag("slow")
  @Tag("mutants")
  void isCaughtWithinSomeSeeds(InjectedBug bug) throws Exception {
    isCaught(bug);
  }

  @ParameterizedTest
  @MethodSource("bugsOfChecksums")
  @Tag("slow")
  @Tag("mutants")
  void isCaughtByTheLogFormatTests(InjectedBug bug) throws Exception {
    BugHunt.requireCaughtByTests(bug, LogFormatTest.class);
  }

  private static void isCaught(InjectedBug bug) throws Exception {
    BugHunt.requireCaught(bug, InjectedBugsTest.class, SEEDS_MAX);
  }
}
