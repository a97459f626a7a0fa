package dev.evenkeel.frontend.api.item;

import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.cluster.catalogue.ClusterVersion;
import dev.evenkeel.cluster.message.ItemWrite;
import dev.evenkeel.cluster.router.RequestRouter;
import dev.evenkeel.data.expression.Expressions;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.GlobalIndex;
import dev.evenkeel.data.model.LocalIndex;
import dev.evenkeel.data.model.ServiceArn;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableIndex;
import dev.evenkeel.data.model.TableSchema;
import dev.evenkeel.frontend.api.Attempt;
import dev.evenkeel.frontend.api.Caller;
import dev.evenkeel.frontend.api.Reply;
import dev.evenkeel.frontend.api.capacity.TableAdmission;
import dev.evenkeel.frontend.api.wire.TableArn;
import dev.evenkeel.platform.memory.HeapCache;
import dev.evenkeel.platform.telemetry.MeteredRequest;
import dev.evenkeel.platform.telemetry.RequestMeters;
import dev.evenkeel.service.transaction.Coordinator;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// Dependencies shared by the item operations: the catalogue, the router and the parsed
/// expressions.
public final class ItemService {
  private final Catalogue catalogue;
  private final TableAdmission admission;
  private final AdmittedRouter router;
  private final IndexWait indexWait;
  private final Expressions expressions;
  private final ClusterVersion version;
  private final Interference interference;

  /// @param ties the order of index entries that have the same key
  public ItemService(
      Catalogue catalogue,
      RequestRouter router,
      TableAdmission admission,
      IndexWait indexWait,
      ClusterVersion version,
      HeapCache cache,
      TieOrder ties) {
    this.version = version;
    this.catalogue = catalogue;
    this.admission = admission;
    this.router = new AdmittedRouter(router, catalogue, admission, Interference.NONE, ties);
    this.interference = Interference.NONE;
    this.indexWait = indexWait;
    this.expressions = new Expressions(cache);
  }

  private ItemService(ItemService other, Interference interference) {
    this.version = other.version;
    this.catalogue = other.catalogue;
    this.admission = other.admission.observed(interference::throttles, interference::onConsumed);
    this.router = other.router.with(admission, interference);
    this.interference = interference;
    this.indexWait = other.indexWait;
    this.expressions = other.expressions;
  }

  /// Returns the service for one request with faults.
  public ItemService with(Interference faults) {
    return new ItemService(this, faults);
  }

  public AdmittedRouter router() {
    return router;
  }

  public IndexWait indexWait() {
    return indexWait;
  }

  /// Wraps a transaction coordinator with admission control.
  public AdmittedTransactions admitted(Coordinator coordinator) {
    return new AdmittedTransactions(coordinator, catalogue, admission, interference, version);
  }

  Interference interference() {
    return interference;
  }

  Expressions expressions() {
    return expressions;
  }

  /// Returns the named local index, or null if `name` is null.
  ///
  /// @throws ApiException a ValidationException if the table has no such index
  @Nullable LocalIndex index(TableSchema table, @Nullable String name) {
    if (name == null) {
      return null;
    }
    for (LocalIndex index : table.localIndexes()) {
      if (index.name().equals(name)) {
        return index;
      }
    }
    throw ApiException.validation("The table does not have the specified index: " + name);
  }

  /// Returns the named global index, or null if `name` is null or the table has no such index.
  ///
  /// @throws ApiException a ValidationException if the index is backfilling or the read is
  ///   consistent
  /// @param onVector the message of the ValidationException for a vector index
  public @Nullable GlobalIndex globalIndex(
      Table table, @Nullable String name, boolean consistent, String onVector) {
    TableIndex index = name == null ? null : table.derivedState().index(name);
    if (index == null || index.isAllocating() || index.status() == TableIndex.Status.DELETING) {
      return null;
    }
    if (index.isVector()) {
      throw ApiException.validation(onVector);
    }
    if (consistent) {
      throw ApiException.validation(
          "Consistent reads are not supported on global secondary indexes");
    }
    if (!index.serves()) {
      throw ApiException.validation("Cannot read from backfilling global secondary index: " + name);
    }
    return index.definition();
  }

  /// Returns the future that a new read must wait for (see [IndexWait]), or null if it need not
  /// wait. Only reads of global indexes wait.
  @Nullable CompletableFuture<Void> whenCaughtUp(TableSchema table, SearchRange read) {
    return read instanceof GlobalRange(var index) ? indexWait.whenCaughtUp(table, index) : null;
  }

  /// Blocks until a new read may begin.
  public void awaitCaughtUp(TableSchema table, SearchRange read) {
    await(whenCaughtUp(table, read));
  }

  /// Blocks until the future, if any, completes.
  static void await(@Nullable CompletableFuture<Void> caughtUp) {
    if (caughtUp != null) {
      caughtUp.join();
    }
  }

  /// Returns the full catalogue entry of the table with this name or ARN.
  ///
  /// @throws ApiException a ResourceNotFoundException if the table does not exist or cannot serve
  ///   items
  public Table tableEntry(String nameOrArn) {
    if (!TableArn.account(nameOrArn).equals(ServiceArn.ACCOUNT)) {
      throw ApiException.otherAccount();
    }
    Attempt.onLookup();
    return catalogue.table(nameOrArn);
  }

  /// Checks the tables of a batch or a transaction. Call before looking up any of them.
  ///
  /// @throws ApiException a ValidationException if the tables belong to several accounts
  static void requireOneAccount(Iterable<String> namesOrArns) {
    @Nullable String first = null;
    for (String table : namesOrArns) {
      String account = TableArn.account(table);
      if (first != null && !first.equals(account)) {
        throw ApiException.validation(
            "Invalid request! All tables in the request must be from a single account.");
      }
      first = account;
    }
  }

  /// Returns the schema of the table with this name or ARN.
  ///
  /// @throws ApiException a ResourceNotFoundException if the table does not exist or cannot serve
  ///   items
  TableSchema table(String nameOrArn) {
    return tableEntry(nameOrArn).schema();
  }

  /// Counts the request for a table that it names, if that table exists.
  public void count(Caller caller, String nameOrArn, boolean isWrite) {
    @Nullable MeteredRequest request = caller.metered();
    @Nullable Table table = catalogue.find(nameOrArn);
    if (request != null && table != null) {
      RequestMeters meters = admission.meters();
      // Canaries report their own requests.
      request.setRegion(table.isInternal() ? null : meters.region(isWrite));
      if (table.isInternal()) {
        request.setTrace(null);
      } else {
        request.nameTable(table.name());
        request.addTable(meters.of(table.name(), isWrite));
      }
    }
  }

  /// Sends a write to the leader and returns the response to the caller.
  void write(ItemWrite write, WriteResponse response, Reply reply) {
    router.write(
        write,
        outcome ->
            reply.completeWithItems(response.itemBytes(outcome), () -> response.of(outcome)));
  }
}
