package dev.evenkeel.simulation.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.simulation.control.ControlPlaneScenario;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Reverts the fix of each past control-plane bug and checks that the control-plane scenario
/// catches it.
@Tag("slow")
@Tag("mutants")
@ExtendWith(Silence.class)
class ControlPlaneBugsTest {
  private static final int SEEDS_MAX = 40;

  private static final String PROCESS_ENDS = "does not fit into a frame";
  private static final String WRONG_TABLE = "no order of the requests";
  private static final String NOT_HEALTHY = "the region was reported healthy";

  /// The first seed that starts at the oldest cluster version.
  private static final long UPGRADE_SEED = 1;

  private static final InjectedBug FATAL_MESSAGE =
      new InjectedBug(
          "throws on an oversized message",
          "engine/rpc/Lane.java",
          "return body.size() > Network.FRAME_BYTES_MAX - RelayFrame.OVERHEAD_BYTES_MAX;",
          "if (body.size() > Network.FRAME_BYTES_MAX) { throw new IllegalArgumentException(\"a message does not fit into a frame\"); } return false;");

  private static final InjectedBug STALE_VIEW =
      new InjectedBug(
          "changes tables based on a stale catalogue view",
          "frontend/api/StaleCatalogueRetry.java",
          "catalogue, !isReadOnly)",
          "catalogue, false)");

  /// @param symptom text that the failure message must contain, so that unrelated failures do not
  ///   count
  /// @param bugs the bugs to inject together; the first one names the fault
  record Fault(long firstSeed, String symptom, List<InjectedBug> bugs) {
    Fault(long firstSeed, String symptom, InjectedBug... bugs) {
      this(firstSeed, symptom, List.of(bugs));
    }

    @Override
    public String toString() {
      return bugs.getFirst().name();
    }
  }

  static Stream<Fault> faults() {
    return Stream.of(
        new Fault(
            ControlPlaneScenario.LARGE_TRANSACTIONS_SEED,
            PROCESS_ENDS,
            new InjectedBug(
                "returns all items of a read transaction",
                "replication/replica/MultiReads.java",
                "} bytes += BinaryItem.weightOf(items.getLast());\n      if (bytes > Limits",
                "} if (bytes > Limits"),
            FATAL_MESSAGE),
        new Fault(
            ControlPlaneScenario.LARGE_TRANSACTIONS_SEED,
            PROCESS_ENDS,
            new InjectedBug(
                "returns all items of a cancelled transaction",
                "replication/partition/Transactions.java",
                "new WriteOutcome.Canceled(reasons).itemBytes() >",
                "0 >"),
            FATAL_MESSAGE),
        new Fault(
            ControlPlaneScenario.LARGE_CATALOGUE_SEED,
            PROCESS_ENDS,
            new InjectedBug(
                "reads the catalogue in one message",
                "cluster/catalogue/SystemPartition.java",
                "Limits.PAGE_BYTES_MAX",
                "Long.MAX_VALUE"),
            FATAL_MESSAGE),
        new Fault(
            ControlPlaneScenario.LARGE_CATALOGUE_SEED,
            PROCESS_ENDS,
            new InjectedBug(
                "reads the catalogue's changes in one message",
                "replication/replica/MultiReads.java",
                "bytes >= MultiReadOutcome.Updates.PAGE_BYTES",
                "bytes < 0"),
            FATAL_MESSAGE),
        new Fault(
            1,
            WRONG_TABLE,
            new InjectedBug(
                "compares only the version of a system record",
                "cluster/catalogue/SystemPartition.java",
                "expected.toMap().forEach((name, value) -> terms.add(isEqual(name, value)));",
                "List.of(KEY, VERSION).forEach(name -> terms.add(isEqual(name, expected.get(name))));"),
            STALE_VIEW),
        new Fault(1, WRONG_TABLE, STALE_VIEW),
        new Fault(
            2,
            NOT_HEALTHY,
            new InjectedBug(
                "omits split parents from the survey",
                "control/membership/Surveyor.java",
                "partitioning.retained()",
                "List.<Partition>of()"),
            new InjectedBug(
                "copies a split parent only for members that have failed",
                "replication/storagenode/Healer.java",
                ".filter(to -> to != node.self())",
                ".limit(configuration.members().stream().filter(each -> failureDetector.hasFailed(each.node(), now)).count())")),
        new Fault(
            1,
            NOT_HEALTHY,
            new InjectedBug(
                "a router reports healthy whenever it reaches a node",
                "control/health/VerdictService.java",
                "long node = likelyLeader.get();",
                "long node = likelyLeader.get(); if (region.zones().of(self.self()).isEmpty()) { return new HealthVerdict(HealthVerdict.State.HEALTHY, HealthVerdict.FailureDomain.ZONE, List.of(), new java.util.TreeMap<>()); }")),
        new Fault(
            1,
            NOT_HEALTHY,
            new InjectedBug(
                "counts replicas on a full disk",
                "cluster/message/Inventory.java",
                "return acceptsEntries() && !disks.stalled();",
                "return true;"),
            new InjectedBug(
                "counts replicas that lag",
                "control/health/HealthAssessment.java",
                "return !lags;",
                "return true;")),
        ungated(
            "message kind 43",
            "requests inventories from an older node",
            "control/membership/Surveyor.java",
            "self.messenger().supports(node, Feature.HEALTH_SURVEYS)",
            "self.messenger().supports(self.self(), Feature.HEALTH_SURVEYS)"),
        ungated(
            "Frame.Kind.RELAY",
            "relays through an older node",
            "engine/rpc/Link.java",
            "hello.versionMax()",
            "Feature.NEWEST"),
        ungated(
            "system key cluster-version",
            "stores the cluster version before finalization",
            "cluster/catalogue/ClusterVersion.java",
            "record.getOrElse(State.NEVER_FINALIZED)",
            "record.createIfAbsent(() -> State.NEVER_FINALIZED)"),
        ungated(
            "system key partition/*",
            "stores a record per partition",
            "control/autoadmin/table/Placement.java",
            "return record(table, items).createIfAbsent(",
            "new SystemRecord<>(items, \"partition/\" + table.table(), Codec.number(\"n\")).create(1L); return record(table, items).createIfAbsent("),
        ungated(
            "attribute TableItem.replicas",
            "adds an attribute to the catalogue",
            "cluster/catalogue/TableItem.java",
            "item.put(\"id\", table.id());",
            "item.put(\"id\", table.id()).put(\"replicas\", 1);"),
        ungated(
            "command version 4",
            "writes a new version of log commands",
            "replication/partition/Command.java",
            "VERSION = 0x03;",
            "VERSION = 0x04;"),
        ungated(
            "key kind 99",
            "stores a new kind of key",
            "replication/partition/SplitEntry.java",
            "long group = parent.group();",
            "long group = parent.group(); batch.put(ByteBuffer.allocate(9).putLong(group).put((byte) 99).array(), new byte[1]);"),
        ungated(
            "object regions/#/progress-v2/#",
            "writes a new archive object",
            "service/archive/ArchiveLayout.java",
            "directory(\"progress\")",
            "directory(\"progress-v2\")"));
  }

  /// Returns a fault that uses a format of a later cluster version without a gate.
  private static Fault ungated(String term, String name, String file, String right, String wrong) {
    return new Fault(UPGRADE_SEED, term, new InjectedBug(name, file, right, wrong));
  }

  /// Runs the scenario for one seed. Invoked through the class loader that contains the injected
  /// bug.
  ///
  /// @return the failure message, or an empty string if the run passed
  static String verdict(long seed) {
    try {
      ControlPlaneScenario.run(seed);
      return "";
    } catch (AssertionError e) {
      return String.valueOf(e.getMessage());
    }
  }

  @ParameterizedTest
  @MethodSource("faults")
  void isFoundWithinSomeSeeds(Fault fault) throws Exception {
    int first = Math.toIntExact(fault.firstSeed);
    assertThat(
            BugHunt.requireCaught(fault.bugs, ControlPlaneBugsTest.class, first, first + SEEDS_MAX))
        .contains(fault.symptom);
  }
}
