package dev.evenkeel.frontend.api.table;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.cluster.router.InMemorySystemTable;
import dev.evenkeel.cluster.router.Tables;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.platform.environment.Tasks;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
final class TableWaiterTest {
  private final Catalogue catalogue = Catalogue.open(new InMemorySystemTable());

  /// Completed with the timeout task once a request starts waiting.
  private final CompletableFuture<Runnable> waiting = new CompletableFuture<>();

  private final TableWaiter waiter = TableWaiter.of(new Timers(), catalogue, () -> {});

  private CompletableFuture<Void> request() {
    return CompletableFuture.runAsync(() -> waiter.awaitStable("abc"));
  }

  @Test
  void doesNotWaitForStableTable() {
    waiter.awaitStable("abc");
    catalogue.create(Tables.rich(2, "abc", Table.Status.ACTIVE));
    waiter.awaitStable("abc");
    assertThat(waiting).isNotDone();
  }

  @Test
  void waitsUntilTableIsCreated() throws Exception {
    catalogue.create(Tables.rich(2, "abc", Table.Status.CREATING));
    CompletableFuture<Void> request = request();
    waiting.get(20, TimeUnit.SECONDS);
    catalogue.create(Tables.rich(3, "other", Table.Status.ACTIVE));
    assertThat(request).isNotDone();
    catalogue.change("abc", table -> table.with(Table.Status.ACTIVE));
    request.get(20, TimeUnit.SECONDS);
  }

  @Test
  void waitsUntilTableIsDeleted() throws Exception {
    catalogue.create(Tables.rich(2, "abc", Table.Status.DELETING));
    CompletableFuture<Void> request = request();
    waiting.get(20, TimeUnit.SECONDS);
    catalogue.remove(catalogue.named("abc"));
    request.get(20, TimeUnit.SECONDS);
  }

  @Test
  void stopsWaitingOnTimeout() throws Exception {
    catalogue.create(Tables.rich(2, "abc", Table.Status.UPDATING));
    CompletableFuture<Void> request = request();
    waiting.get(20, TimeUnit.SECONDS).run();
    request.get(20, TimeUnit.SECONDS);
  }

  /// Timers that the test fires manually.
  private final class Timers implements Tasks {
    @Override
    public Timer after(Duration delay, Runnable task) {
      waiting.complete(task);
      return () -> {};
    }

    @Override
    public Executor serial(String name) {
      throw new UnsupportedOperationException();
    }

    @Override
    public Executor dedicated(String name) {
      throw new UnsupportedOperationException();
    }

    @Override
    public Executor reads() {
      throw new UnsupportedOperationException();
    }

    @Override
    public void fork(String name, Runnable body) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void pause(Duration time) {
      throw new UnsupportedOperationException();
    }
  }
}
