package dev.evenkeel.cluster.catalogue;

import dev.evenkeel.cluster.catalogue.SystemRecord.Codec;
import dev.evenkeel.data.codec.BinaryItem;
import java.util.HexFormat;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/// The region's unique ID, which is independent of its name and stored in the system item `region`.
/// The region's archive objects are stored under this ID. After a recovery, the item holds a longer
/// [dev.evenkeel.engine.rpc.ClusterId].
public final class RegionId {
  private static final Codec<String> CODEC = Codec.text("id", id -> id);

  private static final String KEY = "region";

  private RegionId() {}

  /// Returns the key under which a replica of the system partition stores the item.
  public static byte[] storedKey() {
    return SystemPartition.storedKey(KEY);
  }

  /// Returns the ID in a stored item.
  public static String decode(byte[] item) {
    return CODEC.decode(BinaryItem.wrap(item)).value();
  }

  public static String random(RandomGenerator random) {
    return HexFormat.of().toHexDigits(random.nextLong());
  }

  /// Returns the region's ID, storing a new one if necessary. Blocks.
  ///
  /// @param generator generates an ID if the region has none yet
  public static String of(SystemTable items, Supplier<String> generator) {
    return in(items).createIfAbsent(generator);
  }

  public static SystemRecord<String> in(SystemTable items) {
    return new SystemRecord<>(items, KEY, CODEC);
  }
}
