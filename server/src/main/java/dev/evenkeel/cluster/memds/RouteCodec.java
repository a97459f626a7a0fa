package dev.evenkeel.cluster.memds;

import dev.evenkeel.cluster.message.Route;
import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.engine.paxos.Configuration;
import dev.evenkeel.engine.paxos.Member;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Encodes routes as tree entries in the format that the package documentation describes. Node
/// identities are interned and entries refer to them by index, so a route has different bytes on
/// each server but the same hash.
///
/// Supports one writer at a time and any number of concurrent readers.
final class RouteCodec {
  /// Length of the table ID and kind that start an item's stored key.
  private static final int PREFIX_BYTES = Long.BYTES + 1;

  private static final int VARINT_BYTES_MAX = 10;
  private static final Bytes NOTHING = new Bytes(new byte[0]);

  /// Interned identities by index. Append-only; the array is replaced when it grows.
  private volatile long[] identities = new long[64];

  private final Map<Long, Integer> indexes = new HashMap<>();

  /// Returns a partition's tree key: the lowest stored key that an item in it can have.
  static byte[] key(Partition partition) {
    return partition.isWithoutItems()
        ? splitParentKey(partition.group())
        : PartitionKeys.items(partition).from();
  }

  /// Returns the tree key of a split parent, whose original key now belongs to a child. These keys
  /// sort after those of all tables.
  static byte[] splitParentKey(long group) {
    return ByteBuffer.allocate(Long.BYTES).putLong(group | Long.MIN_VALUE).array();
  }

  /// Encodes a route as an entry value.
  byte[] encode(Route route) {
    Configuration configuration = route.configuration();
    Partition partition = route.partition();
    byte[] rest =
        partition.isWithoutItems()
            ? ByteBuffer.allocate(Long.BYTES).putLong(partition.table()).array()
            : partition.to().array();
    ByteBuffer out =
        ByteBuffer.allocate((5 + configuration.members().size()) * VARINT_BYTES_MAX + rest.length);
    put(route.group(), out);
    put(intern(route.leader()), out);
    put(route.generation(), out);
    put(configuration.generation(), out);
    put(configuration.members().size(), out);
    for (Member member : configuration.members()) {
      put((long) intern(member.node()) << 1 | (member.kind() == Member.Kind.LOG ? 1 : 0), out);
    }
    out.put(rest);
    return Arrays.copyOf(out.array(), out.position());
  }

  private int intern(long identity) {
    return indexes.computeIfAbsent(
        identity,
        _ -> {
          int place = indexes.size();
          long[] all = identities;
          if (place == all.length) {
            all = Arrays.copyOf(all, 2 * place);
          }
          all[place] = identity;
          identities = all;
          return place;
        });
  }

  private static void put(long value, ByteBuffer out) {
    long rest = value;
    while ((rest & ~0x7FL) != 0) {
      out.put((byte) (rest | 0x80));
      rest >>>= 7;
    }
    out.put((byte) rest);
  }

  /// Reads the varint at offset `at`.
  private static long readVarint(byte[] entry, int at) {
    long value = 0;
    int shift = 0;
    int place = at;
    while (entry[place] < 0) {
      value |= (entry[place++] & 0x7FL) << shift;
      shift += 7;
    }
    return value | (long) entry[place] << shift;
  }

  /// Returns the offset after the varint at `at`.
  private static int skipVarint(byte[] entry, int at) {
    int place = at;
    while (entry[place] < 0) {
      place++;
    }
    return place + 1;
  }

  static long group(byte[] entry) {
    return readVarint(entry, PerkleTree.end(entry));
  }

  /// See [Route#stamp].
  long stamp(byte[] entry) {
    int leader = skipVarint(entry, PerkleTree.end(entry));
    int generation = skipVarint(entry, leader);
    int configuration = skipVarint(entry, generation);
    return Route.stamp(
        group(entry),
        identities[(int) readVarint(entry, leader)],
        readVarint(entry, generation),
        readVarint(entry, configuration));
  }

  /// Whether the stored key is in the same table as the entry's partition and before its end.
  ///
  /// @param entry an entry at or before the key
  static boolean covers(byte[] entry, byte[] key) {
    int at = lastFieldOffset(entry);
    return Arrays.equals(entry, 2, 2 + Long.BYTES, key, 0, Long.BYTES)
        && (at == entry.length
            || Arrays.compareUnsigned(key, PREFIX_BYTES, key.length, entry, at, entry.length) < 0);
  }

  /// Returns the offset of the entry's last field.
  private static int lastFieldOffset(byte[] entry) {
    int at = PerkleTree.end(entry);
    for (int i = 0; i < 4; i++) {
      at = skipVarint(entry, at);
    }
    long members = readVarint(entry, at);
    at = skipVarint(entry, at);
    for (long i = 0; i < members; i++) {
      at = skipVarint(entry, at);
    }
    return at;
  }

  Route route(byte[] entry) {
    int at = PerkleTree.end(entry);
    long group = readVarint(entry, at);
    at = skipVarint(entry, at);
    long leader = identities[(int) readVarint(entry, at)];
    at = skipVarint(entry, at);
    long generation = readVarint(entry, at);
    at = skipVarint(entry, at);
    long configuration = readVarint(entry, at);
    at = skipVarint(entry, at);
    long count = readVarint(entry, at);
    at = skipVarint(entry, at);
    List<Member> members = new ArrayList<>();
    for (long i = 0; i < count; i++) {
      long member = readVarint(entry, at);
      Member.Kind kind = (member & 1) == 0 ? Member.Kind.STORAGE : Member.Kind.LOG;
      members.add(new Member(identities[(int) (member >>> 1)], kind));
      at = skipVarint(entry, at);
    }
    return new Route(
        partition(entry, group, Arrays.copyOfRange(entry, at, entry.length)),
        leader,
        generation,
        new Configuration(configuration, members));
  }

  private static Partition partition(byte[] entry, long group, byte[] rest) {
    byte[] key = PerkleTree.key(entry);
    if (key.length == Long.BYTES) {
      long table = ByteBuffer.wrap(rest).getLong();
      return new Partition(group, table, NOTHING, NOTHING).withoutItems();
    }
    return new Partition(
        group,
        ByteBuffer.wrap(key).getLong(),
        new Bytes(Arrays.copyOfRange(key, PREFIX_BYTES, key.length)),
        new Bytes(rest));
  }
}
