package dev.evenkeel.testserver;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.frontend.api.Origin;
import dev.evenkeel.frontend.http.Health;
import dev.evenkeel.frontend.http.NodeState;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// The status pages of a database that a reset may close. Like [ResettableDispatcher], this ends
/// the calls that would otherwise wait for the closed database forever. Thread-safe.
final class ResettableState implements NodeState {
  private static final Health RESETTING =
      new Health(false, Map.of("reason", "the server is being reset"));

  private final NodeState state;

  /// Each fails one call.
  private final Queue<Runnable> pending = new ConcurrentLinkedQueue<>();

  private volatile boolean isRetired;

  ResettableState(NodeState state) {
    this.state = state;
  }

  /// Fails the calls in progress and all later ones.
  void retire() {
    isRetired = true;
    pending.forEach(Runnable::run);
  }

  @Override
  public Health health() {
    return start(state::health).exceptionally(_ -> RESETTING).join();
  }

  @Override
  @SuppressWarnings("FutureReturnValueIgnored") // The callback receives the result.
  public void checkReadiness(Consumer<Health> done) {
    CompletableFuture<Health> check = track();
    if (!check.isDone()) {
      state.checkReadiness(check::complete);
    }
    check.exceptionally(_ -> RESETTING).thenAccept(done);
  }

  @Override
  public Health redundancy(boolean isOfNode) {
    return start(() -> state.redundancy(isOfNode)).exceptionally(_ -> RESETTING).join();
  }

  @Override
  public long commitNanos() {
    return state.commitNanos();
  }

  @Override
  public boolean isShared() {
    return state.isShared();
  }

  @Override
  public String status() {
    return await(state::status);
  }

  @Override
  public byte[] serveConsole(String name, Origin origin, byte[] body) {
    return await(() -> state.serveConsole(name, origin, body));
  }

  @Override
  public long sweep(String table) {
    return await(() -> state.sweep(table));
  }

  /// @throws ApiException ServiceUnavailable if a reset begins first
  private <T> T await(Supplier<T> call) {
    try {
      return start(call).join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }

  private <T> CompletableFuture<T> start(Supplier<T> call) {
    return this.<T>track().completeAsync(call, Thread::startVirtualThread);
  }

  @SuppressWarnings("FutureReturnValueIgnored") // Removing an element cannot fail.
  private <T> CompletableFuture<T> track() {
    CompletableFuture<T> call = new CompletableFuture<>();
    Runnable fail = () -> call.completeExceptionally(ResettableDispatcher.resetting());
    pending.add(fail);
    call.whenComplete((_, _) -> pending.remove(fail));
    if (isRetired) {
      fail.run();
    }
    return call;
  }
}
