package dev.evenkeel.frontend.api.item;

import dev.evenkeel.cluster.message.ItemWrite;
import dev.evenkeel.cluster.message.WriteOutcome.Reason;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.TableSchema;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Collects a transaction's keys to detect duplicate and invalid ones. Like AWS, it reports only
/// the first invalid key as a cancellation reason.
public final class TransactionKeys {
  private record Item(long table, ItemKeys.Key key) {}

  private final Set<Item> items = new HashSet<>();
  private final List<Reason> reasons = new ArrayList<>();
  private boolean hasInvalid;
  private boolean hasDuplicate;

  /// @return null if the key does not match the table's schema
  public ItemKeys.@Nullable Key add(TableSchema table, Supplier<ItemKeys.Key> read) {
    try {
      ItemKeys.Key key = read.get();
      hasDuplicate |= !items.add(new Item(table.id(), key));
      reasons.add(Reason.None.INSTANCE);
      return key;
    } catch (ApiException error) {
      reasons.add(reason(error));
      return null;
    }
  }

  /// @return null if the write does not match its table's schema
  public @Nullable ItemWrite add(Supplier<ItemWrite> build) {
    reasons.add(Reason.None.INSTANCE);
    @Nullable ItemWrite write = validate(build);
    if (write != null) {
      hasDuplicate |=
          !items.add(
              new Item(write.table().id(), new ItemKeys.Key(write.partition(), write.sort())));
    }
    return write;
  }

  /// Continues the validation of the action that was added last. As on AWS, a fault that only the
  /// table's keys reveal is a reason of that action, and does not fail the request.
  ///
  /// @return null if the action is invalid
  public <T> @Nullable T validate(Supplier<T> check) {
    try {
      return check.get();
    } catch (ApiException error) {
      reasons.set(reasons.size() - 1, reason(error));
      return null;
    }
  }

  private Reason reason(ApiException error) {
    Reason reason = hasInvalid ? Reason.None.INSTANCE : new Reason.Rejected(error);
    hasInvalid = true;
    return reason;
  }

  /// Reports any invalid or duplicate key. Call after adding all keys.
  ///
  /// @throws ApiException a TransactionCanceledException for an invalid key, or a
  ///   ValidationException for a duplicate
  public void check() {
    if (hasInvalid) {
      throw TransactionErrors.canceled(reasons);
    }
    if (hasDuplicate) {
      throw ApiException.validation(
          "Transaction request cannot include multiple operations on one item");
    }
  }
}
