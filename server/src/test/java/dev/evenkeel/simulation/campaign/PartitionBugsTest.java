package dev.evenkeel.simulation.campaign;

import dev.evenkeel.codec.PartitionKeysTest;
import dev.evenkeel.replica.DividedReplicaTest;
import dev.evenkeel.router.PagesTest;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Injects bugs that affect multi-partition tables, one at a time, and checks that a test catches
/// each.
class PartitionBugsTest {
  static Stream<ReplicaBugsTest.Met> bugs() {
    return Stream.of(
        new ReplicaBugsTest.Met(
            new PlantedBug(
                "deletes what the other partitions of a table have",
                "codec/PartitionKeys.java",
                "    if (partition.isWhole()) {\n      return List.of(StoredKeys.everything(",
                "    if (!partition.isWhole() || true) {\n      return List.of(StoredKeys.everything("),
            DividedReplicaTest.class),
        new ReplicaBugsTest.Met(
            new PlantedBug(
                "leaves locks behind where a partition goes",
                "codec/PartitionKeys.java",
                "    ranges.add(locks(partition));\n",
                ""),
            PartitionKeysTest.class),
        new ReplicaBugsTest.Met(
            new PlantedBug(
                "seeks entries of local indexes by the wrong bytes",
                "codec/PartitionKeys.java",
                "? prefix + 1 : prefix;",
                "? prefix : prefix;"),
            PartitionKeysTest.class),
        new ReplicaBugsTest.Met(
            new PlantedBug(
                "ends a page where a partition ends",
                "router/Pages.java",
                "if (all.last() == null) {",
                "if (all.last() == null && all.evaluated() == 0) {"),
            PagesTest.class),
        new ReplicaBugsTest.Met(
            new PlantedBug(
                "writes what another partition keeps",
                "partition/Judge.java",
                "if (!PartitionKeys.isIn(partition, key)) {",
                "if (key.length == 0) {"),
            DividedReplicaTest.class),
        new ReplicaBugsTest.Met(
            new PlantedBug(
                "reads what another partition keeps",
                "replica/Reads.java",
                " || !PartitionKeys.isIn(replica.partition(), key)",
                ""),
            DividedReplicaTest.class));
  }

  @ParameterizedTest
  @MethodSource("bugs")
  @Tag("slow")
  @Tag("mutants")
  void isCaughtByATest(ReplicaBugsTest.Met met) throws Exception {
    BugHunt.requireCaughtByTests(met.bug(), met.test());
  }
}
