package dev.evenkeel.cluster.catalogue;

import dev.evenkeel.cluster.catalogue.SystemRecord.Codec;
import java.util.function.Supplier;

/// The region's unique ID, which is independent of its name and stored in the system item `region`.
/// The region's archive objects are stored under this ID.
public final class RegionId {
  private static final Codec<String> CODEC = Codec.text("id", id -> id);

  private RegionId() {}

  /// Returns the region's ID, storing a new one if necessary. Blocks.
  ///
  /// @param generator generates an ID if the region has none yet
  public static String of(SystemTable items, Supplier<String> generator) {
    return new SystemRecord<>(items, "region", CODEC).createIfAbsent(generator);
  }
}
