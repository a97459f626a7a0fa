package dev.evenkeel.replication.storagenode;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.replication.replica.OnePartition;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReplicaRegistryTest {
  @Test
  void findsTheUnsplitAncestorOfEveryLaterGeneration() throws IOException {
    try (OnePartition table = new OnePartition()) {
      ReplicaRegistry registry = new ReplicaRegistry();
      registry.add(table.replica());
      Partition whole = table.replica().partition();
      List<Partition> children = whole.split(new Bytes(new byte[] {0x40}), 100);
      List<Partition> grandchildren = children.getLast().split(new Bytes(new byte[] {0x60}), 102);

      assertThat(children)
          .allMatch(registry::hasUnsplitAncestor)
          .noneMatch(registry::hasDescendant);
      assertThat(grandchildren).allMatch(registry::hasUnsplitAncestor);
      assertThat(List.of(whole, Partition.whole(whole.table() + 1)))
          .noneMatch(registry::hasUnsplitAncestor)
          .noneMatch(registry::hasDescendant);
    }
  }
}
