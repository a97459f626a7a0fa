package dev.evenkeel.cluster.catalogue;

import dev.evenkeel.data.model.AttributeValue;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToIntFunction;

/// Converts a value that contains long, append-only lists. [PagedRecords] moves the beginning of
/// each list out of the value's item.
interface PagedCodec<T> {
  /// The elements at the beginning of a list that will never change.
  ///
  /// @param name identifies the list within the value, and is never reused for another list
  record Prefix<E>(String name, List<E> elements, Function<E, AttributeValue> encoder) {
    List<AttributeValue> encode(int from, int to) {
      return elements.subList(from, to).stream().map(encoder).toList();
    }
  }

  /// The elements that a record keeps in pages.
  interface Pages {
    /// Returns the paged elements of a list; none if it has no pages. May block.
    <E> List<E> read(String name, Function<AttributeValue, E> decoder);
  }

  /// Returns one prefix, which may be empty, for each of the value's lists.
  List<Prefix<?>> prefixes(T value);

  /// @param paged returns how many leading elements of the named list to leave out
  ItemFields encode(T value, ToIntFunction<String> paged);

  T decode(ItemFields item, Pages pages);
}
