package dev.evenkeel.cluster.admission;

import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Assigns tables to global admission control servers by consistent hashing. When a server joins or
/// leaves, only its own tables are reassigned.
public final class HashRing {
  private static final int POINTS = 64;

  private final TreeMap<Long, Long> servers = new TreeMap<>();

  public HashRing(Collection<Long> servers) {
    for (long server : servers) {
      for (int point = 0; point < POINTS; point++) {
        this.servers.put(mix(mix(server) + point), server);
      }
    }
  }

  /// Returns the ID of the server responsible for a meter, or null if the ring is empty.
  ///
  /// @param meter see [dev.evenkeel.cluster.message.Usage#meter]; a table's reads and writes map to
  ///   the same server
  public @Nullable Long server(long meter) {
    Map.Entry<Long, Long> next = servers.ceilingEntry(mix(meter / 2));
    if (next == null) {
      next = servers.firstEntry();
    }
    return next == null ? null : next.getValue();
  }

  /// The MurmurHash3 finalizer: each input bit flips about half of the output bits.
  private static long mix(long number) {
    long hash = number + 0x9E3779B97F4A7C15L;
    hash = (hash ^ hash >>> 33) * 0xFF51AFD7ED558CCDL;
    hash = (hash ^ hash >>> 33) * 0xC4CEB9FE1A85EC53L;
    return hash ^ hash >>> 33;
  }
}
