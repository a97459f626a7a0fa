package dev.evenkeel.cluster.memds;

import dev.evenkeel.cluster.message.MerkleRange;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/// A Patricia tree whose nodes carry Merkle hashes. Keys are byte strings in unsigned order. The
/// tree is immutable: each change returns a new tree that shares all but one path with the old one,
/// so readers see a consistent snapshot without locking.
///
/// An entry is a single array holding the key length (two bytes), the key and the value. The
/// package documentation describes the layout.
public final class PerkleTree {
  private static final int KEY_AT = 2;
  private static final int KEY_BYTES_MAX = 0xffff;

  private final ToLongFunction<byte[]> hashing;

  /// An entry (`byte[]`) or a [Node]; null if the tree is empty.
  private final @Nullable Object root;

  /// Creates an empty tree.
  ///
  /// @param hashing hashes an entry; equivalent entries must have the same hash on all servers
  public PerkleTree(ToLongFunction<byte[]> hashing) {
    this(hashing, null);
  }

  private PerkleTree(ToLongFunction<byte[]> hashing, @Nullable Object root) {
    this.hashing = hashing;
    this.root = root;
  }

  /// The immediate children of a subtree.
  ///
  /// @param own the entry whose key ends at the subtree's root, or null
  @SuppressWarnings("ArrayRecordComponent")
  public record Division(byte @Nullable [] own, List<MerkleRange> parts) {}

  /// An inner node. All keys under it share their first [#depth] bytes.
  private static final class Node {
    final int depth;
    final int size;
    final long hash;

    /// The entry whose key ends at this node.
    final byte @Nullable [] own;

    /// Child entries and nodes, ordered by their next key byte.
    final Object[] children;

    /// A 256-bit bitmap of the next key bytes that have a child.
    final long bits0;

    final long bits1;
    final long bits2;
    final long bits3;

    private Node(Node shape, int size, long hash, byte @Nullable [] own, Object[] children) {
      this.depth = shape.depth;
      this.size = size;
      this.hash = hash;
      this.own = own;
      this.children = children;
      this.bits0 = shape.bits0;
      this.bits1 = shape.bits1;
      this.bits2 = shape.bits2;
      this.bits3 = shape.bits3;
    }

    private Node(Node former, int next, int size, long hash, Object[] children) {
      this.depth = former.depth;
      this.size = size;
      this.hash = hash;
      this.own = former.own;
      this.children = children;
      long bit = 1L << next;
      this.bits0 = next >>> 6 == 0 ? former.bits0 ^ bit : former.bits0;
      this.bits1 = next >>> 6 == 1 ? former.bits1 ^ bit : former.bits1;
      this.bits2 = next >>> 6 == 2 ? former.bits2 ^ bit : former.bits2;
      this.bits3 = next >>> 6 == 3 ? former.bits3 ^ bit : former.bits3;
    }

    /// Creates an empty node.
    Node(int depth) {
      this.depth = depth;
      this.size = 0;
      this.hash = 0;
      this.own = null;
      this.children = new Object[0];
      this.bits0 = 0;
      this.bits1 = 0;
      this.bits2 = 0;
      this.bits3 = 0;
    }

    boolean has(int next) {
      long bits =
          switch (next >>> 6) {
            case 0 -> bits0;
            case 1 -> bits1;
            case 2 -> bits2;
            default -> bits3;
          };
      return (bits >>> next & 1) != 0;
    }

    /// Returns the number of children whose next key byte is less than `next`.
    int childIndex(int next) {
      long below = (1L << next) - 1;
      return switch (next >>> 6) {
        case 0 -> Long.bitCount(bits0 & below);
        case 1 -> Long.bitCount(bits0) + Long.bitCount(bits1 & below);
        case 2 -> Long.bitCount(bits0) + Long.bitCount(bits1) + Long.bitCount(bits2 & below);
        default -> children.length - Long.bitCount(bits3 & ~below);
      };
    }

    Node with(int place, Object child, int sizeDelta, long hashDelta) {
      Object[] next = children.clone();
      next[place] = child;
      return new Node(this, size + sizeDelta, hash + hashDelta, own, next);
    }

    Node with(byte @Nullable [] entry, int sizeDelta, long hashDelta) {
      return new Node(this, size + sizeDelta, hash + hashDelta, entry, children);
    }

    Node plus(int next, Object child, int sizeDelta, long hashDelta) {
      int place = childIndex(next);
      Object[] all = new Object[children.length + 1];
      System.arraycopy(children, 0, all, 0, place);
      all[place] = child;
      System.arraycopy(children, place, all, place + 1, children.length - place);
      return new Node(this, next, size + sizeDelta, hash + hashDelta, all);
    }

    /// @return the remaining entry itself if only one is left
    Object minus(int next, long removedHash) {
      int place = childIndex(next);
      Object[] left = new Object[children.length - 1];
      System.arraycopy(children, 0, left, 0, place);
      System.arraycopy(children, place + 1, left, place, left.length - place);
      return new Node(this, next, size - 1, hash - removedHash, left).collapse();
    }

    /// Collapses a node that no longer branches into its only entry or child.
    Object collapse() {
      if (own != null) {
        return children.length == 0 ? own : this;
      }
      return children.length == 1 ? children[0] : this;
    }
  }

  public int size() {
    return root instanceof Node node ? node.size : root == null ? 0 : 1;
  }

  /// Returns the sum of all entry hashes. Barring collisions, trees with equal hashes have equal
  /// entries.
  public long hash() {
    return root == null ? 0 : hash(root);
  }

  private long hash(Object part) {
    return part instanceof Node node ? node.hash : hashing.applyAsLong((byte[]) part);
  }

  /// Returns an entry's key.
  public static byte[] key(byte[] entry) {
    return Arrays.copyOfRange(entry, KEY_AT, end(entry));
  }

  /// Returns the offset at which an entry's key ends and its value starts.
  public static int end(byte[] entry) {
    return KEY_AT + ((entry[0] & 0xff) << Byte.SIZE | (entry[1] & 0xff));
  }

  /// Returns the entry with the given key, or null.
  public byte @Nullable [] find(byte[] key) {
    @Nullable Object at = root;
    while (at instanceof Node node) {
      if (node.depth >= key.length) {
        at = node.depth == key.length ? node.own : null;
      } else {
        int next = key[node.depth] & 0xff;
        at = node.has(next) ? node.children[node.childIndex(next)] : null;
      }
    }
    return at != null && common((byte[]) at, key) < 0 ? (byte[]) at : null;
  }

  /// Returns the last entry at or before the key, or null.
  public byte @Nullable [] floor(byte[] key) {
    return before(key, true);
  }

  /// Returns the last entry strictly before the key, or null.
  public byte @Nullable [] lower(byte[] key) {
    return before(key, false);
  }

  /// Returns the first entry at or after the key, or null.
  public byte @Nullable [] ceiling(byte[] key) {
    return after(key, true);
  }

  /// Returns the first entry strictly after the key, or null.
  public byte @Nullable [] higher(byte[] key) {
    return after(key, false);
  }

  /// First follows the branching bytes to the entry that shares the longest prefix with the key.
  /// That entry shows where the key diverges from the tree, which determines its neighbour.
  private byte @Nullable [] before(byte[] key, boolean orEqual) {
    if (root == null) {
      return null;
    }
    byte[] near = nearest(key);
    int common = common(near, key);
    if (common < 0 && orEqual) {
      return near;
    }
    // Entries that have the key as a prefix do not sort before it.
    int same = common < 0 ? key.length : common;
    boolean isBefore = same < key.length && isBelow(near, key, same);
    Object at = root;
    @Nullable Object left = null;
    while (at instanceof Node node && node.depth <= same) {
      if (node.depth == key.length) {
        return last(left);
      }
      int next = key[node.depth] & 0xff;
      int place = node.childIndex(next);
      left = place > 0 ? node.children[place - 1] : node.own != null ? node.own : left;
      if (!node.has(next)) {
        return last(left);
      }
      at = node.children[place];
    }
    return last(isBefore ? at : left);
  }

  private byte @Nullable [] after(byte[] key, boolean orEqual) {
    if (root == null) {
      return null;
    }
    byte[] near = nearest(key);
    int common = common(near, key);
    if (common < 0 && orEqual) {
      return near;
    }
    int same = common < 0 ? key.length : common;
    boolean isAfter = common >= 0 && (same == key.length || !isBelow(near, key, same));
    Object at = root;
    @Nullable Object right = null;
    while (at instanceof Node node && node.depth <= same) {
      if (node.depth == key.length) {
        return first(node.children[0]);
      }
      int next = key[node.depth] & 0xff;
      int place = node.childIndex(next);
      int above = node.has(next) ? place + 1 : place;
      right = above < node.children.length ? node.children[above] : right;
      if (!node.has(next)) {
        return first(right);
      }
      at = node.children[place];
    }
    return first(isAfter ? at : right);
  }

  /// Returns an entry that shares the longest prefix with the key.
  private byte[] nearest(byte[] key) {
    @Nullable Object at = root;
    while (at instanceof Node node) {
      if (node.depth >= key.length) {
        at = node.own != null ? node.own : node.children[0];
      } else {
        int next = key[node.depth] & 0xff;
        int place = node.childIndex(next);
        if (node.has(next)) {
          at = node.children[place];
        } else {
          // This is usually the neighbour that the caller is looking for.
          @Nullable Object left = place > 0 ? node.children[place - 1] : node.own;
          return left == null ? requireEntry(first(node.children[0])) : requireEntry(last(left));
        }
      }
    }
    return requireEntry((byte[]) at);
  }

  private static byte[] requireEntry(byte @Nullable [] entry) {
    if (entry == null) {
      throw new IllegalStateException("subtree has no entries");
    }
    return entry;
  }

  /// Returns the length of the common prefix of an entry's key and `key`, or −1 if they are equal.
  private static int common(byte[] entry, byte[] key) {
    return Arrays.mismatch(entry, KEY_AT, end(entry), key, 0, key.length);
  }

  /// @param at the index of the first differing byte
  private static boolean isBelow(byte[] entry, byte[] key, int at) {
    return KEY_AT + at == end(entry) || (entry[KEY_AT + at] & 0xff) < (key[at] & 0xff);
  }

  private static byte @Nullable [] first(@Nullable Object part) {
    @Nullable Object at = part;
    while (at instanceof Node node) {
      at = node.own != null ? node.own : node.children[0];
    }
    return (byte[]) at;
  }

  private static byte @Nullable [] last(@Nullable Object part) {
    @Nullable Object at = part;
    while (at instanceof Node node) {
      at = node.children[node.children.length - 1];
    }
    return (byte[]) at;
  }

  /// Returns a tree with the entry added, replacing any entry with the same key.
  public PerkleTree with(byte[] key, byte[] value) {
    if (key.length > KEY_BYTES_MAX) {
      throw new IllegalArgumentException("key too long: " + key.length + " bytes");
    }
    byte[] entry = new byte[KEY_AT + key.length + value.length];
    entry[0] = (byte) (key.length >>> Byte.SIZE);
    entry[1] = (byte) key.length;
    System.arraycopy(key, 0, entry, KEY_AT, key.length);
    System.arraycopy(value, 0, entry, KEY_AT + key.length, value.length);
    if (root == null) {
      return new PerkleTree(hashing, entry);
    }
    byte[] near = nearest(key);
    int common = common(near, key);
    long hashDelta = hash(entry) - (common < 0 ? hash(near) : 0);
    int same = common < 0 ? Integer.MAX_VALUE : common;
    return new PerkleTree(hashing, put(root, key, entry, same, hashDelta));
  }

  /// @param same the length of the longest prefix shared with an existing key, or
  ///   `Integer.MAX_VALUE` if the key already exists
  private Object put(Object at, byte[] key, byte[] entry, int same, long hashDelta) {
    int sizeDelta = same == Integer.MAX_VALUE ? 0 : 1;
    if (at instanceof Node node && node.depth <= same) {
      if (node.depth == key.length) {
        return node.with(entry, sizeDelta, hashDelta);
      }
      int next = key[node.depth] & 0xff;
      if (!node.has(next)) {
        return node.plus(next, entry, sizeDelta, hashDelta);
      }
      int place = node.childIndex(next);
      return node.with(
          place, put(node.children[place], key, entry, same, hashDelta), sizeDelta, hashDelta);
    }
    return sizeDelta == 0 ? entry : branch(at, key, entry, same, hashDelta);
  }

  /// Creates a new inner node above a subtree.
  private Node branch(Object part, byte[] key, byte[] entry, int depth, long hashDelta) {
    byte[] former = requireEntry(first(part));
    int size = part instanceof Node node ? node.size : 1;
    Node branching = new Node(depth);
    branching =
        KEY_AT + depth == end(former)
            ? branching.with(former, 1, hash(former))
            : branching.plus(former[KEY_AT + depth] & 0xff, part, size, hash(part));
    return depth == key.length
        ? branching.with(entry, 1, hashDelta)
        : branching.plus(key[depth] & 0xff, entry, 1, hashDelta);
  }

  /// Returns a tree without the entry for the key.
  public PerkleTree without(byte[] key) {
    byte[] entry = find(key);
    return entry == null || root == null
        ? this
        : new PerkleTree(hashing, remove(root, key, hash(entry)));
  }

  private static @Nullable Object remove(Object at, byte[] key, long removedHash) {
    if (!(at instanceof Node node)) {
      return null;
    }
    if (node.depth == key.length) {
      return node.with((byte[]) null, -1, -removedHash).collapse();
    }
    int next = key[node.depth] & 0xff;
    int place = node.childIndex(next);
    @Nullable Object left = remove(node.children[place], key, removedHash);
    return left == null ? node.minus(next, removedHash) : node.with(place, left, -1, -removedHash);
  }

  /// Visits all entries whose keys start with `prefix`, in key order.
  public void forEach(byte[] prefix, Consumer<byte[]> action) {
    @Nullable Object part = below(prefix);
    if (part != null) {
      forEach(part, action);
    }
  }

  /// Visits all entries whose keys are in `[from, to)`, in key order.
  public void forEach(byte[] from, byte[] to, Consumer<byte[]> action) {
    byte[] entry = ceiling(from);
    while (entry != null && Arrays.compareUnsigned(key(entry), to) < 0) {
      action.accept(entry);
      entry = higher(key(entry));
    }
  }

  private static void forEach(Object part, Consumer<byte[]> action) {
    if (part instanceof Node node) {
      if (node.own != null) {
        action.accept(node.own);
      }
      for (Object child : node.children) {
        forEach(child, action);
      }
    } else {
      action.accept((byte[]) part);
    }
  }

  /// Returns the count and combined hash of all entries whose keys start with `prefix`.
  public MerkleRange part(byte[] prefix) {
    @Nullable Object part = below(prefix);
    return part == null ? new MerkleRange(prefix, 0, 0) : part(prefix, part);
  }

  private MerkleRange part(byte[] prefix, Object part) {
    return new MerkleRange(prefix, part instanceof Node node ? node.size : 1, hash(part));
  }

  /// Groups the entries whose keys start with `prefix` by the first byte in which they differ.
  public Division divide(byte[] prefix) {
    @Nullable Object below = below(prefix);
    if (!(below instanceof Node node)) {
      return new Division((byte[]) below, List.of());
    }
    List<MerkleRange> parts = new ArrayList<>();
    for (Object child : node.children) {
      byte[] some = requireEntry(first(child));
      parts.add(part(Arrays.copyOfRange(some, KEY_AT, KEY_AT + node.depth + 1), child));
    }
    return new Division(node.own, parts);
  }

  private @Nullable Object below(byte[] prefix) {
    @Nullable Object at = root;
    while (at instanceof Node node && node.depth < prefix.length) {
      int next = prefix[node.depth] & 0xff;
      at = node.has(next) ? node.children[node.childIndex(next)] : null;
    }
    byte[] some = first(at);
    int common = some == null ? 0 : common(some, prefix);
    return common < 0 || common == prefix.length ? at : null;
  }
}
