package dev.evenkeel.frontend.api.item;

import dev.evenkeel.cluster.message.Page;
import dev.evenkeel.cluster.message.PageRead;
import dev.evenkeel.cluster.message.SearchOutcome;
import dev.evenkeel.cluster.message.VectorSearch;
import dev.evenkeel.cluster.router.RequestRouter;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.Capacity;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.frontend.api.capacity.TableAdmission;
import dev.evenkeel.frontend.api.wire.ResponseBudget;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A page read that has passed admission control. It is read once, either from memory or with a
/// blocking call.
///
/// @param table null if the table has just been deleted
/// @param partition the table partition key shared by the whole range, or null if there is none
/// @param past what to read instead of the current state, or null
/// @param ties the order of index entries that have the same key
public record AdmittedPage(
    RequestRouter router,
    TableAdmission admission,
    @Nullable Table table,
    SearchRange range,
    @Nullable AttributeValue partition,
    boolean consistent,
    Interference.@Nullable PastState past,
    Interference interference,
    TieOrder ties) {
  /// See [RequestRouter#pageFromMemory].
  @Nullable Page fromMemory(PageRead read) {
    @Nullable Page page =
        past != null || ties != TieOrder.STORED
            ? null
            : router.pageFromMemory(range.partitioning(), read, consistent);
    if (page != null && isShortened(read, page)) {
      page = router.pageFromMemory(range.partitioning(), read.ofFirstItem(), consistent);
    }
    if (page != null) {
      settle(page);
      recordRequest(false);
    }
    return page;
  }

  /// See [RequestRouter#page]. Blocks.
  ///
  /// @param startKey the key after which the read's range begins, or null
  /// @throws ApiException if the read fails or a partition throttles it
  public Page read(PageRead read, @Nullable BinaryItem startKey, BooleanSupplier abandoned) {
    Page page =
        call(() -> {
          Page whole = page(read, startKey, abandoned);
          return isShortened(read, whole) ? page(read.ofFirstItem(), startKey, abandoned) : whole;
        });
    boolean mayBeScan = partition == null && !read.descending();
    Page billed =
        mayBeScan && table != null && table.settings().capacity().onDemand()
            ? ScanCharge.of(page, read, range)
            : page;
    settle(billed);
    return billed;
  }

  private Page page(PageRead read, @Nullable BinaryItem startKey, BooleanSupplier abandoned) {
    return ties != TieOrder.STORED
        ? new ReorderedTies(range, read, ties, each -> storedPage(each, () -> false)).page(startKey)
        : storedPage(read, abandoned);
  }

  private Page storedPage(PageRead read, BooleanSupplier abandoned) {
    return past != null
        ? past.page(read)
        : router.page(range.partitioning(), read, consistent, abandoned);
  }

  private boolean isShortened(PageRead read, Page whole) {
    return table != null
        && read.itemsMax() > 1
        && whole.evaluated() > 0
        && interference.shortensPage(table);
  }

  /// Searches a vector index instead, which counts as the smallest read. Blocks.
  SearchOutcome.Found search(VectorSearch search, ResponseBudget budget) {
    SearchOutcome.Found found =
        call(() ->
            past != null
                ? search(past, search)
                : router
                    .vectors()
                    .search(range.partitioning(), search, bytes -> budget.require(2 * bytes)));
    settle(Page.NONE);
    interference.onRead((int) Math.min(found.compared(), Integer.MAX_VALUE));
    return found;
  }

  private static SearchOutcome.Found search(Interference.PastState past, VectorSearch search) {
    Page all =
        past.page(
            new PageRead(search.range(), false, Integer.MAX_VALUE, Long.MAX_VALUE, null, null));
    return SearchOutcome.Found.of(
        all.items().stream().filter(search::passes).map(search::match).toList(),
        search.count(),
        all.evaluated());
  }

  private <T> T call(Supplier<T> read) {
    try {
      T result = read.get();
      recordRequest(false);
      return result;
    } catch (ApiException error) {
      settle(null);
      recordRequest(error.isBusyPartition());
      if (table != null && error.isBusyPartition()) {
        admission.throttledRequest();
        throw admission.readWasThrottled(table, range.partitioning().table());
      }
      throw error;
    }
  }

  void recordRequest(boolean isThrottled) {
    if (table != null && partition != null) {
      admission.hot().recordRequest(table.id(), partition, isThrottled);
    }
  }

  private void settle(@Nullable Page page) {
    interference.onRead(page == null ? 0 : page.evaluated());
    if (table != null) {
      long consumed =
          page == null
              ? 0
              : range
                  .consumed(table.name(), BilledSize.in(table).of(page, range), consistent)
                  .totalHalves();
      admission.settleRead(
          table, range.partitioning().table(), Capacity.readHalves(0, consistent), consumed);
    }
  }
}
