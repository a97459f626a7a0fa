package dev.evenkeel.service.globaltable.peer;

import dev.evenkeel.cluster.catalogue.CachedRecord;
import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.cluster.catalogue.ItemFields;
import dev.evenkeel.cluster.catalogue.RegionHistory;
import dev.evenkeel.cluster.catalogue.SystemRecord;
import dev.evenkeel.cluster.catalogue.SystemRecord.Codec;
import dev.evenkeel.cluster.catalogue.SystemTable;
import dev.evenkeel.data.model.AttributeValue;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// The runs of each peer that this region has witnessed, in the system item `peer-history/<cluster
/// ID>`; see [RegionHistory]. They outlast a new pairing. Thread-safe. Methods may block.
public final class PeerHistories {
  private static final String PREFIX = "peer-history/";

  private static final Codec<List<Long>> CODEC =
      new Codec<>(
          runs -> new ItemFields().putList("runs", runs, AttributeValue.N::of),
          item -> item.list("runs", ItemFields::asNumber));

  private final SystemTable items;
  private final Catalogue catalogue;
  private final RegionHistory own;
  private final Map<String, CachedRecord<List<Long>>> records = new ConcurrentHashMap<>();

  public PeerHistories(SystemTable items, Catalogue catalogue, RegionHistory own) {
    this.items = items;
    this.catalogue = catalogue;
    this.own = own;
  }

  /// Drops a peer's runs, so that it is identified again.
  public static void forget(SystemTable items, String regionId) {
    new SystemRecord<>(items, PREFIX + regionId, CODEC).update(List.of(), _ -> List.of());
  }

  /// Returns the history of this region.
  public RegionHistory own() {
    return own;
  }

  /// Returns a peer's runs, oldest first. They are empty until it has been identified.
  public CachedRecord<List<Long>> of(String regionId) {
    return records.computeIfAbsent(
        regionId, id -> new CachedRecord<>(items, catalogue, PREFIX + id, CODEC, List.of()));
  }
}
