package dev.evenkeel.memds;

import dev.evenkeel.message.MapPart;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/// A Patricia tree whose nodes carry Merkle hashes. Keys are bytes in unsigned order. Immutable: a
/// change makes another tree, which shares all but one path with the one before, so readers need no
/// lock and see one moment.
///
/// An entry is one array: the length of its key (two bytes), the key, and what it says. See the
/// package for the tree's form.
public final class PerkleTree {
  private static final int KEY_AT = 2;
  private static final int KEY_BYTES_MAX = 0xffff;

  private final ToLongFunction<byte[]> hashing;

  /// An entry (`byte[]`) or a [Node]; null for no entries.
  private final @Nullable Object root;

  /// The tree without entries.
  ///
  /// @param hashing of an entry: the same on all servers for what says the same
  public PerkleTree(ToLongFunction<byte[]> hashing) {
    this(hashing, null);
  }

  private PerkleTree(ToLongFunction<byte[]> hashing, @Nullable Object root) {
    this.hashing = hashing;
    this.root = root;
  }

  /// What a part is made of.
  ///
  /// @param own the entry whose key has no byte more; null for none
  @SuppressWarnings("ArrayRecordComponent")
  public record Division(byte @Nullable [] own, List<MapPart> parts) {}

  /// A branching of the tree. All keys below it have their first [#depth] bytes in common.
  private static final class Node {
    final int depth;
    final int size;
    final long hash;

    /// The entry whose key ends here.
    final byte @Nullable [] own;

    /// In the order of their next byte: entries and nodes.
    final Object[] children;

    /// Which next bytes there are, a bit each.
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

    /// One that has nothing yet.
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

    /// How many children have a lower next byte.
    int place(int next) {
      long below = (1L << next) - 1;
      return switch (next >>> 6) {
        case 0 -> Long.bitCount(bits0 & below);
        case 1 -> Long.bitCount(bits0) + Long.bitCount(bits1 & below);
        case 2 -> Long.bitCount(bits0) + Long.bitCount(bits1) + Long.bitCount(bits2 & below);
        default -> children.length - Long.bitCount(bits3 & ~below);
      };
    }

    Node with(int place, Object child, int more, long gain) {
      Object[] next = children.clone();
      next[place] = child;
      return new Node(this, size + more, hash + gain, own, next);
    }

    Node with(byte @Nullable [] entry, int more, long gain) {
      return new Node(this, size + more, hash + gain, entry, children);
    }

    Node plus(int next, Object child, int more, long gain) {
      int place = place(next);
      Object[] all = new Object[children.length + 1];
      System.arraycopy(children, 0, all, 0, place);
      all[place] = child;
      System.arraycopy(children, place, all, place + 1, children.length - place);
      return new Node(this, next, size + more, hash + gain, all);
    }

    /// @return an entry where only one is left
    Object minus(int next, long loss) {
      int place = place(next);
      Object[] left = new Object[children.length - 1];
      System.arraycopy(children, 0, left, 0, place);
      System.arraycopy(children, place + 1, left, place, left.length - place);
      return new Node(this, next, size - 1, hash - loss, left).shrunk();
    }

    /// What stands for it where it branches no more.
    Object shrunk() {
      if (own != null) {
        return children.length == 0 ? own : this;
      }
      return children.length == 1 ? children[0] : this;
    }
  }

  public int size() {
    return root instanceof Node node ? node.size : root == null ? 0 : 1;
  }

  /// The sum of all entries' hashes: with few exceptions the same only where all entries are.
  public long hash() {
    return root == null ? 0 : hash(root);
  }

  private long hash(Object part) {
    return part instanceof Node node ? node.hash : hashing.applyAsLong((byte[]) part);
  }

  /// The key of an entry.
  public static byte[] key(byte[] entry) {
    return Arrays.copyOfRange(entry, KEY_AT, end(entry));
  }

  /// Where the key of an entry ends, and what it says begins.
  public static int end(byte[] entry) {
    return KEY_AT + ((entry[0] & 0xff) << Byte.SIZE | (entry[1] & 0xff));
  }

  /// The entry of that key, or null.
  public byte @Nullable [] find(byte[] key) {
    @Nullable Object at = root;
    while (at instanceof Node node) {
      if (node.depth >= key.length) {
        at = node.depth == key.length ? node.own : null;
      } else {
        int next = key[node.depth] & 0xff;
        at = node.has(next) ? node.children[node.place(next)] : null;
      }
    }
    return at != null && common((byte[]) at, key) < 0 ? (byte[]) at : null;
  }

  /// The last entry that is not behind the key, or null.
  public byte @Nullable [] floor(byte[] key) {
    return before(key, true);
  }

  /// The last entry before the key, or null.
  public byte @Nullable [] lower(byte[] key) {
    return before(key, false);
  }

  /// The first entry that is not before the key, or null.
  public byte @Nullable [] ceiling(byte[] key) {
    return behind(key, true);
  }

  /// The first entry behind the key, or null.
  public byte @Nullable [] higher(byte[] key) {
    return behind(key, false);
  }

  /// First looks for the entry that has most in common with the key, by the bytes at which the tree
  /// branches; that one tells where the key leaves the tree, and so which neighbour is next to it.
  private byte @Nullable [] before(byte[] key, boolean orEqual) {
    if (root == null) {
      return null;
    }
    byte[] near = near(key);
    int common = common(near, key);
    if (common < 0 && orEqual) {
      return near;
    }
    // Whatever begins with the whole key is not before it.
    int same = common < 0 ? key.length : common;
    boolean isBefore = same < key.length && isBelow(near, key, same);
    Object at = root;
    @Nullable Object left = null;
    while (at instanceof Node node && node.depth <= same) {
      if (node.depth == key.length) {
        return last(left);
      }
      int next = key[node.depth] & 0xff;
      int place = node.place(next);
      left = place > 0 ? node.children[place - 1] : node.own != null ? node.own : left;
      if (!node.has(next)) {
        return last(left);
      }
      at = node.children[place];
    }
    return last(isBefore ? at : left);
  }

  private byte @Nullable [] behind(byte[] key, boolean orEqual) {
    if (root == null) {
      return null;
    }
    byte[] near = near(key);
    int common = common(near, key);
    if (common < 0 && orEqual) {
      return near;
    }
    int same = common < 0 ? key.length : common;
    boolean isBehind = common >= 0 && (same == key.length || !isBelow(near, key, same));
    Object at = root;
    @Nullable Object right = null;
    while (at instanceof Node node && node.depth <= same) {
      if (node.depth == key.length) {
        return first(node.children[0]);
      }
      int next = key[node.depth] & 0xff;
      int place = node.place(next);
      int above = node.has(next) ? place + 1 : place;
      right = above < node.children.length ? node.children[above] : right;
      if (!node.has(next)) {
        return first(right);
      }
      at = node.children[place];
    }
    return first(isBehind ? at : right);
  }

  /// An entry with which the key has as many first bytes in common as with any.
  private byte[] near(byte[] key) {
    @Nullable Object at = root;
    while (at instanceof Node node) {
      if (node.depth >= key.length) {
        at = node.own != null ? node.own : node.children[0];
      } else {
        int next = key[node.depth] & 0xff;
        int place = node.place(next);
        if (node.has(next)) {
          at = node.children[place];
        } else {
          // Mostly the neighbour that is looked for.
          @Nullable Object left = place > 0 ? node.children[place - 1] : node.own;
          return left == null ? some(first(node.children[0])) : some(last(left));
        }
      }
    }
    return some((byte[]) at);
  }

  private static byte[] some(byte @Nullable [] entry) {
    if (entry == null) {
      throw new IllegalStateException("a part of the tree has no entry");
    }
    return entry;
  }

  /// How many first bytes the key of an entry and that key have in common; −1 where they are the
  /// same.
  private static int common(byte[] entry, byte[] key) {
    return Arrays.mismatch(entry, KEY_AT, end(entry), key, 0, key.length);
  }

  /// @param at the first byte in which they differ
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

  /// The tree with that entry, in the place of one of the same key.
  public PerkleTree with(byte[] key, byte[] says) {
    if (key.length > KEY_BYTES_MAX) {
      throw new IllegalArgumentException("a key of " + key.length + " bytes");
    }
    byte[] entry = new byte[KEY_AT + key.length + says.length];
    entry[0] = (byte) (key.length >>> Byte.SIZE);
    entry[1] = (byte) key.length;
    System.arraycopy(key, 0, entry, KEY_AT, key.length);
    System.arraycopy(says, 0, entry, KEY_AT + key.length, says.length);
    if (root == null) {
      return new PerkleTree(hashing, entry);
    }
    byte[] near = near(key);
    int common = common(near, key);
    long gain = hash(entry) - (common < 0 ? hash(near) : 0);
    int same = common < 0 ? Integer.MAX_VALUE : common;
    return new PerkleTree(hashing, put(root, key, entry, same, gain));
  }

  /// @param same how many first bytes of the key others have; all of them where it is there
  private Object put(Object at, byte[] key, byte[] entry, int same, long gain) {
    int more = same == Integer.MAX_VALUE ? 0 : 1;
    if (at instanceof Node node && node.depth <= same) {
      if (node.depth == key.length) {
        return node.with(entry, more, gain);
      }
      int next = key[node.depth] & 0xff;
      if (!node.has(next)) {
        return node.plus(next, entry, more, gain);
      }
      int place = node.place(next);
      return node.with(place, put(node.children[place], key, entry, same, gain), more, gain);
    }
    return more == 0 ? entry : parted(at, key, entry, same, gain);
  }

  /// A new branching above a part of the tree.
  private Node parted(Object part, byte[] key, byte[] entry, int depth, long gain) {
    byte[] former = some(first(part));
    int size = part instanceof Node node ? node.size : 1;
    Node branching = new Node(depth);
    branching =
        KEY_AT + depth == end(former)
            ? branching.with(former, 1, hash(former))
            : branching.plus(former[KEY_AT + depth] & 0xff, part, size, hash(part));
    return depth == key.length
        ? branching.with(entry, 1, gain)
        : branching.plus(key[depth] & 0xff, entry, 1, gain);
  }

  /// The tree without the entry of that key.
  public PerkleTree without(byte[] key) {
    byte[] entry = find(key);
    return entry == null || root == null
        ? this
        : new PerkleTree(hashing, cut(root, key, hash(entry)));
  }

  private static @Nullable Object cut(Object at, byte[] key, long loss) {
    if (!(at instanceof Node node)) {
      return null;
    }
    if (node.depth == key.length) {
      return node.with((byte[]) null, -1, -loss).shrunk();
    }
    int next = key[node.depth] & 0xff;
    int place = node.place(next);
    @Nullable Object left = cut(node.children[place], key, loss);
    return left == null ? node.minus(next, loss) : node.with(place, left, -1, -loss);
  }

  /// All entries whose keys begin so, in their order.
  public void forEach(byte[] prefix, Consumer<byte[]> action) {
    @Nullable Object part = below(prefix);
    if (part != null) {
      forEach(part, action);
    }
  }

  /// All entries whose keys are in `[from, to)`, in their order.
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

  /// All entries whose keys begin so, together.
  public MapPart part(byte[] prefix) {
    @Nullable Object part = below(prefix);
    return part == null ? new MapPart(prefix, 0, 0) : part(prefix, part);
  }

  private MapPart part(byte[] prefix, Object part) {
    return new MapPart(prefix, part instanceof Node node ? node.size : 1, hash(part));
  }

  /// How the entries whose keys begin so are divided at the next byte in which they differ.
  public Division divide(byte[] prefix) {
    @Nullable Object below = below(prefix);
    if (!(below instanceof Node node)) {
      return new Division((byte[]) below, List.of());
    }
    List<MapPart> parts = new ArrayList<>();
    for (Object child : node.children) {
      byte[] some = some(first(child));
      parts.add(part(Arrays.copyOfRange(some, KEY_AT, KEY_AT + node.depth + 1), child));
    }
    return new Division(node.own, parts);
  }

  private @Nullable Object below(byte[] prefix) {
    @Nullable Object at = root;
    while (at instanceof Node node && node.depth < prefix.length) {
      int next = prefix[node.depth] & 0xff;
      at = node.has(next) ? node.children[node.place(next)] : null;
    }
    byte[] some = first(at);
    int common = some == null ? 0 : common(some, prefix);
    return common < 0 || common == prefix.length ? at : null;
  }
}
