package dev.evenkeel.simulation.replication;

import dev.evenkeel.simulation.mutant.Mutant;
import dev.evenkeel.simulation.mutant.MutantSuite;
import java.util.List;
import org.junit.jupiter.api.Tag;

/// Bugs that affect tables with several partitions.
@Tag("slow")
@Tag("mutants")
class PartitionBugsTest extends MutantSuite {
  @Override
  protected List<Mutant> mutants() {
    return List.of(
        mutant("deletes the data of sibling partitions")
            .patch(
                "data/codec/PartitionKeys.java",
                "if (partition.isWhole()) { return List.of(StoredKeys.everything(",
                "if (!partition.isWhole() || true) { return List.of(StoredKeys.everything(")
            .caughtBy(
                "SiblingPartitionsTest.droppingAPartitionLeavesItsSiblingIntact",
                "assertThat(read.items()).containsExactly(OnePartition.item(HIGH, \"value\"))"),
        mutant("leaves locks behind when a partition is deleted")
            .patch("data/codec/PartitionKeys.java", "ranges.add(locks(partition));", "")
            .caughtBy(
                "PartitionKeysTest.allKeysOfAnItemAreInOnePartition",
                "assertThat(stored).as(\"seed %d\", seed).isEqualTo(in)"),
        mutant("looks up local index entries at the wrong key offset")
            .patch("data/codec/PartitionKeys.java", "? prefix + 1 : prefix;", "? prefix : prefix;")
            .caughtBy(
                "PartitionKeysTest.allKeysOfAnItemAreInOnePartition",
                "assertThat(in).as(\"seed %d\", seed).containsExactly(group)"),
        mutant("ends a page at a partition boundary")
            .patch(
                "cluster/router/PageScanner.java",
                "if (all.last() == null) {",
                "if (all.last() == null && all.evaluated() == 0) {")
            .caughtBy(
                "PageScannerTest.pageContinuesInNextPartition",
                "assertThat(page.items()).isEqualTo(expected.subList(0, found))"),
        mutant("writes a key that belongs to another partition")
            .patch(
                "replication/partition/WriteEvaluator.java",
                "if (!PartitionKeys.isIn(partition, key)) {",
                "if (key.length == 0) {")
            .caughtBy(
                "SiblingPartitionsTest.redirectsRequestsForAnotherPartitionsKeys",
                "assertThat(send(node, low, request))"),
        mutant("reads a key that belongs to another partition")
            .patch(
                "replication/replica/Reads.java",
                "|| !PartitionKeys.isIn(replica.partition(), key)",
                "")
            .caughtBy(
                "SiblingPartitionsTest.redirectsRequestsForAnotherPartitionsKeys",
                "assertThat(send(node, low, request))"));
  }
}
