package dev.evenkeel.simulation.campaign;

import dev.evenkeel.cluster.router.PageScannerTest;
import dev.evenkeel.data.codec.PartitionKeysTest;
import dev.evenkeel.replication.replica.SiblingPartitionsTest;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Injects bugs that affect multi-partition tables, one at a time, and checks that a test catches
/// each.
class PartitionBugsTest {
  static Stream<ReplicaBugsTest.BugWithTest> bugs() {
    return Stream.of(
        new ReplicaBugsTest.BugWithTest(
            new InjectedBug(
                "deletes the data of sibling partitions",
                "data/codec/PartitionKeys.java",
                "    if (partition.isWhole()) {\n      return List.of(StoredKeys.everything(",
                "    if (!partition.isWhole() || true) {\n      return List.of(StoredKeys.everything("),
            SiblingPartitionsTest.class),
        new ReplicaBugsTest.BugWithTest(
            new InjectedBug(
                "leaves locks behind when a partition is deleted",
                "data/codec/PartitionKeys.java",
                "    ranges.add(locks(partition));\n",
                ""),
            PartitionKeysTest.class),
        new ReplicaBugsTest.BugWithTest(
            new InjectedBug(
                "looks up local index entries at the wrong key offset",
                "data/codec/PartitionKeys.java",
                "? prefix + 1 : prefix;",
                "? prefix : prefix;"),
            PartitionKeysTest.class),
        new ReplicaBugsTest.BugWithTest(
            new InjectedBug(
                "ends a page at a partition boundary",
                "cluster/router/PageScanner.java",
                "if (all.last() == null) {",
                "if (all.last() == null && all.evaluated() == 0) {"),
            PageScannerTest.class),
        new ReplicaBugsTest.BugWithTest(
            new InjectedBug(
                "writes a key that belongs to another partition",
                "replication/partition/WriteEvaluator.java",
                "if (!PartitionKeys.isIn(partition, key)) {",
                "if (key.length == 0) {"),
            SiblingPartitionsTest.class),
        new ReplicaBugsTest.BugWithTest(
            new InjectedBug(
                "reads a key that belongs to another partition",
                "replication/replica/Reads.java",
                " || !PartitionKeys.isIn(replica.partition(), key)",
                ""),
            SiblingPartitionsTest.class));
  }

  @ParameterizedTest
  @MethodSource("bugs")
  @Tag("slow")
  @Tag("mutants")
  void isCaughtByATest(ReplicaBugsTest.BugWithTest mutant) throws Exception {
    BugHunt.requireCaughtByTests(mutant.bug(), mutant.test());
  }
}
