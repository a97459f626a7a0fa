package dev.evenkeel.cluster.message;

import dev.evenkeel.data.codec.BinaryItem;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/// The items of a page, as a list that can only be appended to. A page may have over 100,000 tiny
/// items, and that many live objects make garbage collections pause all requests for tens of
/// milliseconds. All but the first few thousand are therefore packed into one array.
public final class PageItems extends AbstractList<BinaryItem> {
  private static final int OBJECTS_MAX = 2_048;

  private final List<BinaryItem> first = new ArrayList<>();
  private byte[] packed = new byte[0];
  private int packedItems;

  /// Where each packed item starts, followed by the end of the last.
  private int[] offsets = new int[1];

  @Override
  public boolean add(BinaryItem item) {
    if (first.size() < OBJECTS_MAX) {
      return first.add(item);
    }
    int start = offsets[packedItems++];
    int end = start + item.bytes().length;
    if (end > packed.length) {
      packed = Arrays.copyOf(packed, 2 * end);
    }
    if (packedItems == offsets.length) {
      offsets = Arrays.copyOf(offsets, 2 * packedItems);
    }
    System.arraycopy(item.bytes(), 0, packed, start, end - start);
    offsets[packedItems] = end;
    return true;
  }

  @Override
  public BinaryItem get(int index) {
    int at = Objects.checkIndex(index, size()) - first.size();
    return at < 0
        ? first.get(index)
        : BinaryItem.wrap(Arrays.copyOfRange(packed, offsets[at], offsets[at + 1]));
  }

  @Override
  public int size() {
    return first.size() + packedItems;
  }
}
