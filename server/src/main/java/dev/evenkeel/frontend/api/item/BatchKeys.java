package dev.evenkeel.frontend.api.item;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.TableSchema;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Detects duplicate items in a batch, whether their table is given by name or by ARN.
public final class BatchKeys {
  private record Item(long table, ItemKeys.Key key) {}

  /// A key as it is spelled in the request.
  private record Written(Item item, List<String> numbers) {}

  private final Set<Item> items = new HashSet<>();
  private final Set<Written> written = new HashSet<>();

  /// @throws ApiException a ValidationException if the batch already contains the item
  public void add(TableSchema table, ItemKeys.Key key) {
    if (!items.add(new Item(table.id(), key))) {
      throw duplicateError();
    }
  }

  /// Adds a key, rejecting it as a duplicate only if it is spelled identically. For example, `1000`
  /// and `1e3` may both appear.
  ///
  /// @param numbers the key's numbers as spelled in the request
  /// @return true if the item was not yet in the batch
  boolean add(TableSchema table, ItemKeys.Key key, List<String> numbers) {
    Item item = new Item(table.id(), key);
    if (!written.add(new Written(item, numbers))) {
      throw duplicateError();
    }
    return items.add(item);
  }

  /// Rejects identical keys of one table, which AWS does before it looks for the table.
  static void requireDistinct(List<?> keys) {
    if (new HashSet<>(keys).size() < keys.size()) {
      throw duplicateError();
    }
  }

  private static ApiException duplicateError() {
    return ApiException.validation("Provided list of item keys contains duplicates");
  }
}
