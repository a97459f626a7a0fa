package dev.evenkeel.cluster.catalogue;

import static dev.evenkeel.cluster.catalogue.ItemFields.asList;
import static dev.evenkeel.cluster.catalogue.ItemFields.asNumber;
import static dev.evenkeel.cluster.catalogue.ItemFields.asText;
import static dev.evenkeel.cluster.catalogue.ItemFields.tuple;

import dev.evenkeel.cluster.catalogue.SystemRecord.Codec;
import dev.evenkeel.cluster.catalogue.SystemRecord.Stored;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.AttributeValue.N;
import dev.evenkeel.data.model.AttributeValue.S;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// System records whose lists can grow without bound. Thread-safe, and all methods may block.
///
/// A record's item keeps only the end of each list. The rest is in immutable pages, the items
/// `page/<ID>/<ordinal>` with the attribute `elements`. The item's attribute `pages` [[list name,
/// ID, page count]…] refers to them.
///
/// A page is written before the item that refers to it, and holds only elements that were already
/// stored. One conditional write of the item therefore still changes the whole value, concurrent
/// writers agree on each page, and a crash at worst leaves unused pages for [UnusedPages]. An item
/// of cluster version 2 gets its pages with its next write.
final class PagedRecords<T> {
  static final int PAGE_ELEMENTS = 16;

  static final String PAGE_PREFIX = "page/";

  private static final String PAGES = "pages";
  private static final Codec<Long> LAST_ID = Codec.number("last");
  private static final Codec<List<AttributeValue>> PAGE =
      new Codec<>(
          elements -> new ItemFields().putList("elements", elements, each -> each),
          item -> item.list("elements"));

  /// The pages of one list.
  private record Chain(long id, int pages) {
    int elements() {
      return pages * PAGE_ELEMENTS;
    }
  }

  private final SystemTable items;
  private final PagedCodec<T> codec;

  /// The decoded elements of the pages read so far, by record key and chain ID.
  private final Map<String, Map<Long, List<?>>> cache = new ConcurrentHashMap<>();

  PagedRecords(SystemTable items, PagedCodec<T> codec) {
    this.items = items;
    this.codec = codec;
  }

  /// Returns the record, or null if it does not exist.
  @Nullable Stored<T> read(String key) {
    @Nullable BinaryItem item = items.get(key);
    if (item == null) {
      forget(key);
      return null;
    }
    return decode(item);
  }

  /// @throws ApiException if a page is missing because the record has been deleted since
  Stored<T> decode(BinaryItem item) {
    return decode(item, Map.of());
  }

  /// @param read system items by key. Pages are immutable, so those among them are not read again.
  Stored<T> decode(BinaryItem item, Map<String, BinaryItem> read) {
    ItemFields fields = ItemFields.of(item);
    String key = SystemTable.key(item);
    Map<String, Chain> chains = chains(fields);
    Map<Long, List<?>> known = cache.getOrDefault(key, Map.of());
    Map<Long, List<?>> used = new HashMap<>();
    T value =
        codec.decode(
            fields,
            new PagedCodec.Pages() {
              @Override
              public <E> List<E> read(String name, Function<AttributeValue, E> decoder) {
                @Nullable Chain chain = chains.get(name);
                if (chain == null) {
                  return List.of();
                }
                List<E> all =
                    extended(known.getOrDefault(chain.id, List.of()), chain, decoder, read);
                used.put(chain.id, all);
                return all.subList(0, chain.elements());
              }
            });
    cache.compute(key, (_, _) -> used.isEmpty() ? null : used);
    return new Stored<>(value, item);
  }

  /// @param known was decoded from the same chain, and therefore by the same decoder
  @SuppressWarnings("unchecked")
  private <E> List<E> extended(
      List<?> known,
      Chain chain,
      Function<AttributeValue, E> decoder,
      Map<String, BinaryItem> read) {
    List<E> all = new ArrayList<>((List<E>) known);
    while (all.size() < chain.elements()) {
      int ordinal = all.size() / PAGE_ELEMENTS;
      @Nullable BinaryItem item = read.get(pageKey(chain.id, ordinal));
      @Nullable List<AttributeValue> page =
          item == null ? page(chain.id, ordinal).get() : PAGE.decode(item).value();
      if (page == null) {
        throw ApiException.internal("the catalogue changed while it was read: a page is missing");
      }
      page.forEach(element -> all.add(decoder.apply(element)));
    }
    return all;
  }

  /// Releases the memory held for a record that no longer exists.
  void forget(String key) {
    cache.remove(key);
  }

  /// See [SystemRecord#replace].
  @Nullable Stored<T> replace(String key, @Nullable Stored<T> seen, T next) {
    Map<String, Chain> before = seen == null ? Map.of() : chains(ItemFields.of(seen.item()));
    Set<String> kept = new HashSet<>();
    codec.prefixes(next).forEach(prefix -> kept.add(prefix.name()));
    SortedMap<String, Chain> after = new TreeMap<>();
    for (PagedCodec.Prefix<?> prefix : codec.prefixes(seen == null ? next : seen.value())) {
      @Nullable Chain chain =
          kept.contains(prefix.name()) ? extend(before.get(prefix.name()), prefix) : null;
      if (chain != null) {
        after.put(prefix.name(), chain);
      }
    }
    after.forEach((name, chain) -> {
      // To UnusedPages, a writer that has stalled for a day looks like one that has crashed.
      if (!before.containsKey(name) && items.get(pageKey(chain.id, 0)) == null) {
        throw ApiException.internal(
            "the catalogue changed while it was written: a page is missing");
      }
    });
    @Nullable Stored<T> stored =
        record(key, after, !before.isEmpty() || !after.isEmpty()).replace(seen, next);
    if (stored == null) {
      deleteUnused(after, before);
    } else {
      deleteUnused(before, after);
    }
    return stored;
  }

  /// Writes the full pages of a prefix that the chain does not have yet.
  private @Nullable Chain extend(@Nullable Chain chain, PagedCodec.Prefix<?> prefix) {
    int pages = prefix.elements().size() / PAGE_ELEMENTS;
    int from = chain == null ? 0 : chain.pages;
    if (pages <= from) {
      return chain;
    }
    long id =
        chain != null
            ? chain.id
            : new SystemRecord<>(items, "last-page-id", LAST_ID).update(0L, last -> last + 1);
    for (int page = from; page < pages; page++) {
      page(id, page).create(prefix.encode(page * PAGE_ELEMENTS, (page + 1) * PAGE_ELEMENTS));
    }
    return new Chain(id, pages);
  }

  /// See [SystemRecord#delete].
  boolean delete(Stored<T> seen) {
    if (!items.deleteIf(seen.item())) {
      return false;
    }
    forget(seen.key());
    deleteUnused(chains(ItemFields.of(seen.item())), Map.of());
    return true;
  }

  /// The record has already been written, so a failure here must not fail the change.
  private void deleteUnused(Map<String, Chain> chains, Map<String, Chain> used) {
    try {
      chains.forEach((name, chain) -> {
        for (int page = 0; page < chain.pages && !used.containsKey(name); page++) {
          SystemRecord<List<AttributeValue>> record = page(chain.id, page);
          @Nullable Stored<List<AttributeValue>> stored = record.read();
          if (stored != null) {
            record.delete(stored);
          }
        }
      });
    } catch (ApiException _) {
      // Nothing refers to the remaining pages.
    }
  }

  private SystemRecord<T> record(String key, Map<String, Chain> chains, boolean isPaged) {
    Function<T, ItemFields> encoder =
        value -> {
          ItemFields item =
              codec.encode(
                  value, name -> chains.containsKey(name) ? chains.get(name).elements() : 0);
          return isPaged ? item.putList(PAGES, chains.entrySet(), PagedRecords::encode) : item;
        };
    return new SystemRecord<>(
        items, key, new Codec<>(encoder, item -> decode(item.toItem()).value()));
  }

  private SystemRecord<List<AttributeValue>> page(long id, int ordinal) {
    return new SystemRecord<>(items, pageKey(id, ordinal), PAGE);
  }

  private static String pageKey(long id, int ordinal) {
    return PAGE_PREFIX + id + "/" + ordinal;
  }

  /// Returns the ID of the chain that a page belongs to.
  static long chainOf(String pageKey) {
    return Long.parseLong(pageKey.substring(PAGE_PREFIX.length(), pageKey.lastIndexOf('/')));
  }

  /// Returns the IDs of the chains that any system item refers to.
  static List<Long> chainsUsedBy(BinaryItem item) {
    return item.get(PAGES) == null
        ? List.of()
        : chains(ItemFields.of(item)).values().stream().map(Chain::id).toList();
  }

  private static AttributeValue encode(Map.Entry<String, Chain> chain) {
    return tuple(new S(chain.getKey()), N.of(chain.getValue().id), N.of(chain.getValue().pages));
  }

  private static Map<String, Chain> chains(ItemFields item) {
    Map<String, Chain> chains = new TreeMap<>();
    for (AttributeValue each : item.has(PAGES) ? item.list(PAGES) : List.<AttributeValue>of()) {
      List<AttributeValue> chain = asList(each);
      chains.put(
          asText(chain.get(0)), new Chain(asNumber(chain.get(1)), (int) asNumber(chain.get(2))));
    }
    return chains;
  }
}
