package dev.evenkeel.testserver;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.control.testing.TestOperations;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.frontend.api.Caller;
import dev.evenkeel.frontend.api.Dispatcher;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.auth.Authenticator;
import dev.evenkeel.frontend.auth.RequestHead;
import dev.evenkeel.frontend.http.Backend;
import dev.evenkeel.frontend.http.Regions;
import dev.evenkeel.platform.memory.Heap;
import dev.evenkeel.platform.memory.HeapShare;
import dev.evenkeel.platform.runtime.RealEnvironment;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Gives each access key and region its own database, which opens at its first request.
///
/// A suite may use a new key for each test, so a further database replaces the least recently used
/// one. A test that still needs the released data must not silently get an empty database. The
/// requests of that key are therefore rejected until it is reset.
///
/// The server's first database still authenticates every request, so a rejected one opens nothing.
/// It also serves the requests that have no key of their own: unsigned ones, the console's, IAM's,
/// and those with the credentials of IAM, whose policies belong to that database. Thread-safe.
@SuppressWarnings("UndefinedEquals") // Each future stands for one opening, and equals only itself.
final class IsolatedDatabases implements AutoCloseable {
  /// Names a database as `KEY/REGION` in an unsigned request. The launchers cannot sign.
  private static final String HEADER = "x-evenkeel-database";

  private static final Pattern NAME = Pattern.compile("[^/]{1,128}/([a-z0-9][a-z0-9-]{0,62})");

  /// An empty database, with the stacks of its virtual threads.
  private static final long DATABASE_BYTES = 3L << 19;

  private static final int RELEASED_MAX = 10_000;

  @FunctionalInterface
  interface Opener {
    ResettableServer open(String region, Consumer<Runnable> stoppable) throws CommandException;
  }

  private final ReentrantLock lock = new ReentrantLock();
  private final ResettableServer first;
  private final int databasesMax;
  private final Opener opener;

  /// The least recently used comes first.
  private final SequencedMap<String, CompletableFuture<ResettableServer>> databases =
      new LinkedHashMap<>();

  private final Map<CompletableFuture<ResettableServer>, Runnable> stops = new HashMap<>();
  private final SequencedSet<String> released = new LinkedHashSet<>();
  private final Heap heap = RealEnvironment.heap();
  private final AtomicInteger count = new AtomicInteger();
  private final HeapShare.Holder memory = heap.tables().track(() -> count.get() * DATABASE_BYTES);
  private boolean isClosed;

  IsolatedDatabases(ResettableServer first, int databasesMax, Opener opener) {
    this.first = first;
    this.databasesMax = databasesMax;
    this.opener = opener;
  }

  Regions around(Regions peers) {
    return new Regions() {
      @Override
      public byte[] servePeer(RequestHead head, byte[] body) throws InterruptedException {
        return peers.servePeer(head, body);
      }

      @Override
      public Backend select(Backend own, RequestHead head) {
        @Nullable String name = name(head);
        return name == null ? own : own.with(new Forwarder(name, own.dispatcher()));
      }
    };
  }

  private static @Nullable String name(RequestHead head) {
    @Nullable String region = Authenticator.claimedRegion(head);
    if (region == null) {
      return head.header(HEADER);
    }
    @Nullable String key = Authenticator.claimedRootKey(head);
    return key == null ? null : key + "/" + region;
  }

  private CompletableFuture<ResettableServer> database(String name, boolean isReset) {
    lock.lock();
    try {
      @Nullable CompletableFuture<ResettableServer> known = databases.get(name);
      if (known != null) {
        databases.putLast(name, known);
        return known;
      }
      Matcher parts = NAME.matcher(name);
      if (!parts.matches()) {
        return CompletableFuture.failedFuture(
            ApiException.validation(
                "With --isolated-databases, an access key has at most 128 characters and no slash, and a region has only lowercase letters, digits and dashes"));
      }
      if (released.contains(name) && !isReset) {
        return CompletableFuture.failedFuture(
            ApiException.validation(
                "The database "
                    + name
                    + " was released to make room for a newer one; reset it, or raise --isolated-databases and --memory"));
      }
      if (!hasRoom() && databases.isEmpty()) {
        return CompletableFuture.failedFuture(
            ApiException.validation("The server has no memory for a database; raise --memory"));
      }
      if (!hasRoom() || databases.size() >= databasesMax) {
        releaseOldest();
      }
      released.remove(name);
      CompletableFuture<ResettableServer> opened = new CompletableFuture<>();
      databases.put(name, opened);
      onCountChanged();
      warnOfOtherRegions(name);
      Thread.ofVirtual().name("isolated-database").start(() -> run(name, parts.group(1), opened));
      return opened;
    } finally {
      lock.unlock();
    }
  }

  private boolean hasRoom() {
    return heap.tables().reservedBytes() + DATABASE_BYTES <= heap.tables().capacity()
        && heap.freeForItems() >= DATABASE_BYTES;
  }

  private void releaseOldest() {
    Map.Entry<String, CompletableFuture<ResettableServer>> oldest = databases.pollFirstEntry();
    released.add(oldest.getKey());
    if (released.size() > RELEASED_MAX) {
      released.removeFirst();
    }
    var _ = oldest.getValue().thenAcceptAsync(ResettableServer::close, Thread::startVirtualThread);
  }

  /// All databases, including the first, divide one share of the heap among their request logs.
  private void onCountChanged() {
    count.set(databases.size());
    first.limitRequestLog(databases.size() + 1);
    for (CompletableFuture<ResettableServer> each : databases.values()) {
      var _ = each.thenAccept(server -> server.limitRequestLog(count.get() + 1));
    }
  }

  /// A client with another region than its test's plugin would silently miss its tables, resets and
  /// assertions on requests. This warns in each database of an access key that has several.
  private void warnOfOtherRegions(String name) {
    String key = name.substring(0, name.indexOf('/') + 1);
    List<String> all =
        databases.keySet().stream().filter(it -> it.startsWith(key)).sorted().toList();
    String warning =
        "with --isolated-databases, "
            + String.join(" and ", all)
            + " are separate databases; give all clients of a test the same region";
    for (String each : all.size() > 1 ? all : List.<String>of()) {
      var _ =
          Objects.requireNonNull(databases.get(each))
              .thenAccept(server -> server.session(each.substring(key.length())).warn(warning));
    }
  }

  /// Opens a database, and waits until it stops.
  private void run(String name, String region, CompletableFuture<ResettableServer> opened) {
    try (ResettableServer server = opener.open(region, stop -> onOpening(opened, stop))) {
      opened.complete(server);
      // Another database under this name would hide that the data is gone.
      onStopped(name, opened, server.await().orElse("the server is shutting down"));
    } catch (CommandException | RuntimeException e) {
      forget(name, opened);
      opened.completeExceptionally(
          ApiException.validation(
              "Cannot open the database of this access key: " + e.getMessage()));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private void onOpening(CompletableFuture<ResettableServer> opened, Runnable stop) {
    lock.lock();
    try {
      if (isClosed) {
        throw new IllegalStateException("the server is shutting down");
      }
      stops.put(opened, stop);
    } finally {
      lock.unlock();
    }
  }

  private void onStopped(String name, CompletableFuture<ResettableServer> opened, String reason) {
    lock.lock();
    try {
      stops.remove(opened);
      databases.replace(
          name,
          opened,
          CompletableFuture.failedFuture(
              ApiException.internal("The database of this access key has stopped: " + reason)));
    } finally {
      lock.unlock();
    }
  }

  private void forget(String name, CompletableFuture<ResettableServer> opened) {
    lock.lock();
    try {
      databases.remove(name, opened);
      stops.remove(opened);
      onCountChanged();
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void close() {
    List<Runnable> all;
    lock.lock();
    try {
      isClosed = true;
      memory.close();
      all = List.copyOf(stops.values());
    } finally {
      lock.unlock();
    }
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      all.forEach(threads::execute);
    }
  }

  /// Passes a request on to its database, once that is open.
  private final class Forwarder implements Dispatcher {
    private final String name;
    private final Dispatcher first;

    Forwarder(String name, Dispatcher first) {
      this.name = name;
      this.first = first;
    }

    @Override
    public String operation(String target) {
      return first.operation(target);
    }

    @Override
    public void dispatch(String operation, byte[] body, Caller reply) {
      var _ =
          database(name, operation.equals(TestOperations.RESET))
              .whenComplete((server, failure) -> {
                if (failure instanceof ApiException error) {
                  reply.accept(error(error));
                } else {
                  server.dispatcher().dispatch(operation, body, reply);
                }
              });
    }

    @Override
    public void deny(String operation, ApiException error, Caller reply) {
      first.deny(operation, error, reply);
    }

    @Override
    public Response error(ApiException error) {
      return first.error(error);
    }
  }
}
