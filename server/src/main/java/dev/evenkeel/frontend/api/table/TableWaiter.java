package dev.evenkeel.frontend.api.table;

import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.platform.environment.Tasks;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/// Delays requests while autoadmin completes a table change, which usually takes milliseconds.
///
/// The waiters in AWS's SDKs poll immediately and then sleep for 20 s, so a poll that comes
/// slightly too early causes a long, needless wait. Waiting also avoids transient errors on a table
/// that another client has just created, updated or deleted.
public interface TableWaiter {
  /// How long a request waits for its own change to complete.
  Duration AFTER_CHANGE = Duration.ofSeconds(1);

  /// How long a request waits for an earlier change before it sees the table's transitional state.
  Duration BEFORE_REQUEST = Duration.ofMillis(500);

  Duration POLL_INTERVAL = Duration.ofMillis(50);

  int ATTEMPTS_MAX = 10;

  /// Blocks until the table with this name or ARN is no longer pending, does not exist, or the
  /// timeout expires.
  ///
  /// @return false on timeout
  boolean await(String nameOrArn, Predicate<Table> pending, Duration timeout);

  /// Blocks until the table is no longer pending or is deleted, for at most [#AFTER_CHANGE].
  default void await(Table changed, Predicate<Table> pending) {
    await(changed.name(), now -> now.id() == changed.id() && pending.test(now), AFTER_CHANGE);
  }

  /// Blocks until the table leaves the transitional status that `changed` has, or is deleted.
  default void await(Table changed) {
    await(
        changed,
        now -> now.status() == changed.status() && changed.status() != Table.Status.ACTIVE);
  }

  /// Blocks while the table is being created, updated or deleted.
  ///
  /// @return false on timeout
  default boolean awaitStable(String nameOrArn) {
    return await(nameOrArn, table -> table.visibleStatus() != Table.Status.ACTIVE, BEFORE_REQUEST);
  }

  /// Waits for other changes to finish, then applies a change to the table.
  ///
  /// @param change must reject a table in a transitional state, as [TableStates#checkChangeable]
  ///   does
  /// @return the changed table
  default Table change(TableResolver tables, String nameOrArn, UnaryOperator<Table> change) {
    for (int attempt = 1; ; attempt++) {
      boolean isStable = awaitStable(nameOrArn);
      try {
        return tables.change(nameOrArn, change);
      } catch (ApiException e) {
        // If several requests were waiting, one wins and the others wait again.
        boolean again = isStable && attempt < ATTEMPTS_MAX;
        if (e.kind() != ApiException.Kind.RESOURCE_IN_USE || !again) {
          throw e;
        }
      }
    }
  }

  /// @param refresh fetches the changes of other processes, in case this one is not notified of
  ///   them; may block, and must not throw
  static TableWaiter of(Tasks tasks, Catalogue catalogue, Runnable refresh) {
    AtomicReference<CompletableFuture<Void>> change =
        new AtomicReference<>(new CompletableFuture<>());
    catalogue.onChange(() -> change.getAndSet(new CompletableFuture<>()).complete(null));
    return (nameOrArn, pending, timeout) -> {
      // Get the future before checking, so that no change is missed.
      CompletableFuture<Void> next = change.get();
      if (!isPending(catalogue, nameOrArn, pending)) {
        return true;
      }
      CompletableFuture<Void> timedOut = new CompletableFuture<>();
      Tasks.Timer timer = tasks.after(timeout, () -> timedOut.complete(null));
      try {
        do {
          CompletableFuture<Void> poll = new CompletableFuture<>();
          Tasks.Timer pollTimer = tasks.after(POLL_INTERVAL, () -> poll.complete(null));
          CompletableFuture.anyOf(next, timedOut, poll).get();
          pollTimer.cancel();
          if (poll.isDone()) {
            tasks.fork("catalogue-refresh", refresh);
          }
          next = change.get();
          if (!isPending(catalogue, nameOrArn, pending)) {
            return true;
          }
        } while (!timedOut.isDone());
        return false;
      } catch (InterruptedException e) {
        // The node is shutting down. The response is still correct.
        Thread.currentThread().interrupt();
        return false;
      } catch (ExecutionException e) {
        throw new IllegalStateException("neither a change nor a timer can fail", e);
      } finally {
        timer.cancel();
      }
    };
  }

  private static boolean isPending(
      Catalogue catalogue, String nameOrArn, Predicate<Table> pending) {
    Table now = catalogue.find(nameOrArn);
    return now != null && pending.test(now);
  }
}
