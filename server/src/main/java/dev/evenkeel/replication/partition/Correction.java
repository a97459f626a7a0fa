package dev.evenkeel.replication.partition;

import dev.evenkeel.data.model.PartitionSchema;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A change that scrub or replication makes on the partition's own node. The leader evaluates it
/// like any other write, against the applied state plus the entries in flight.
@FunctionalInterface
public interface Correction {
  /// @param schema the partition's latest schema
  Effect evaluate(Latest latest, PartitionSchema schema) throws IOException;

  /// Reads the latest value of a stored key. May block on the disk.
  @FunctionalInterface
  interface Latest {
    byte @Nullable [] get(byte[] key) throws IOException;
  }

  /// @param mutations empty if there is nothing to change
  record Effect(PartitionStats statsDelta, List<Command.Mutation> mutations) {
    public static Effect of(List<Command.Mutation> mutations) {
      return new Effect(PartitionStats.NONE, mutations);
    }
  }

  /// Returns the mutation that gives a key the value, or deletes it if the value is null.
  static Command.Mutation set(byte[] key, byte @Nullable [] value) {
    return value == null ? new Command.Mutation.Delete(key) : new Command.Mutation.Put(key, value);
  }
}
