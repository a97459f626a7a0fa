package dev.evenkeel.api.item;

import dev.evenkeel.api.capacity.TableAdmission;
import dev.evenkeel.message.Page;
import dev.evenkeel.message.PageRead;
import dev.evenkeel.model.ApiException;
import dev.evenkeel.model.AttributeValue;
import dev.evenkeel.model.Capacity;
import dev.evenkeel.model.Table;
import dev.evenkeel.router.RequestRouter;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// A page read that has passed admission control. It is read once, either from memory or with a
/// blocking call.
///
/// @param table null if the table has just been deleted
/// @param partition the table partition key shared by the whole range, or null if there is none
public record AdmittedPage(
    RequestRouter router,
    TableAdmission admission,
    @Nullable Table table,
    SearchRange range,
    @Nullable AttributeValue partition,
    boolean consistent) {
  /// See [RequestRouter#pageFromMemory].
  @Nullable Page fromMemory(PageRead read) {
    @Nullable Page page = router.pageFromMemory(range.partitioning(), read, consistent);
    if (page != null) {
      settle(page);
      met(false);
    }
    return page;
  }

  /// See [RequestRouter#page]. Blocks.
  ///
  /// @throws ApiException if the read fails or a partition throttles it
  public Page read(PageRead read, BooleanSupplier abandoned) {
    try {
      Page page = router.page(range.partitioning(), read, consistent, abandoned);
      settle(page);
      met(false);
      return page;
    } catch (ApiException error) {
      settle(null);
      met(error.isBusyPartition());
      if (table != null && error.isBusyPartition()) {
        admission.throttledRequest();
        throw admission.readWasThrottled(table, range.partitioning().table());
      }
      throw error;
    }
  }

  void met(boolean isThrottled) {
    if (table != null && partition != null) {
      admission.hot().met(table.id(), partition, isThrottled);
    }
  }

  private void settle(@Nullable Page page) {
    if (table != null) {
      long consumed =
          page == null ? 0 : range.consumed(table.name(), page, consistent).totalHalves();
      admission.hasRead(
          table, range.partitioning().table(), Capacity.readHalves(0, consistent), consumed);
    }
  }
}
