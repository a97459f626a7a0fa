package dev.evenkeel.control.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.engine.rpc.Hello;
import dev.evenkeel.engine.storage.MemoryItemStore;
import dev.evenkeel.engine.wal.Log;
import dev.evenkeel.engine.wal.LogOptions;
import dev.evenkeel.platform.runtime.RealEnvironment;
import dev.evenkeel.replication.storagenode.KnownStarts;
import dev.evenkeel.replication.storagenode.NodeFile;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StaleSurvivorTest {
  @ParameterizedTest
  @CsvSource({"1,false,true", "2,false,false", "1,true,false"})
  void anOldCopyDoesNotCountTowardsAQuorum(long seenStarts, boolean isMarked, boolean counts)
      throws IOException {
    try (RealEnvironment one = RealEnvironment.inMemory(64 << 20, _ -> {});
        RealEnvironment two = RealEnvironment.inMemory(64 << 20, _ -> {})) {
      long copy = NodeFile.open(two, "local", 2, false).identity();
      if (isMarked) {
        new KnownStarts(two.disk()).markStale(copy);
      }
      NodeFile.open(one, "local", 1, false);
      new KnownStarts(one.disk())
          .write(List.of(new Hello.Sender("local", copy, seenStarts, 7, false)));
      ByteArrayOutputStream file = new ByteArrayOutputStream();
      report(one, 1).write(file);
      Reports all = report(two, 2);
      all.add(new ByteArrayInputStream(file.toByteArray()));

      var _ = new Survivors(all);

      assertThat(all.sources().getFirst().voter).isNotZero();
      assertThat(all.sources().getLast().voter).isEqualTo(counts ? copy : 0);
      assertThat(all.sources().getLast().problem.contains("old copy")).isNotEqualTo(counts);
    }
  }

  private static Reports report(RealEnvironment node, int number) throws IOException {
    Log.open(node, LogOptions.DEFAULT.inMemory(), (_, _, _, _, _) -> {}).close();
    Remains remains =
        new Remains(
            "node",
            "1f",
            NodeFile.identity(node.disk()),
            false,
            node.disk(),
            MemoryItemStore.create());
    return new Reports(MemoryItemStore.create(), number, List.of(remains));
  }
}
