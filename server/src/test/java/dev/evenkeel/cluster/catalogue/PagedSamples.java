package dev.evenkeel.cluster.catalogue;

import dev.evenkeel.cluster.catalogue.SystemRecord.Codec;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.AttributeValue;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Lets the golden-file tests decode and encode the records of a [PagedCodec].
public final class PagedSamples {
  static final PagedCodec.Pages NO_PAGES =
      new PagedCodec.Pages() {
        @Override
        public <E> List<E> read(String name, Function<AttributeValue, E> decoder) {
          return List.of();
        }
      };

  private PagedSamples() {}

  /// Returns a codec for one item.
  ///
  /// @param pages returns the page items that a record may refer to
  public static Codec<?> codec(Object codec, BinaryItem item, Supplier<List<BinaryItem>> pages) {
    return codec instanceof PagedCodec<?> paged ? of(paged, item, pages) : (Codec<?>) codec;
  }

  private static <T> Codec<T> of(
      PagedCodec<T> codec, BinaryItem item, Supplier<List<BinaryItem>> pages) {
    @Nullable AttributeValue chains = item.get("pages");
    if (chains == null) {
      return new Codec<>(
          value -> codec.encode(value, _ -> 0), fields -> codec.decode(fields, NO_PAGES));
    }
    Map<String, Integer> paged = new HashMap<>();
    for (AttributeValue each : ItemFields.asList(chains)) {
      List<AttributeValue> chain = ItemFields.asList(each);
      paged.put(
          ItemFields.asText(chain.getFirst()),
          (int) ItemFields.asNumber(chain.getLast()) * PagedRecords.PAGE_ELEMENTS);
    }
    return new Codec<>(
        value -> codec.encode(value, name -> paged.getOrDefault(name, 0)).put("pages", chains),
        _ -> new PagedRecords<>(new SystemTableSnapshot(pages.get()), codec).decode(item).value());
  }
}
