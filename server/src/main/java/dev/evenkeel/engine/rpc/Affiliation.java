package dev.evenkeel.engine.rpc;

import dev.evenkeel.data.model.Feature;
import dev.evenkeel.engine.rpc.ClusterIdentity.Stage;
import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Holds this process's [ClusterIdentity] and saves it when it changes. An ID never changes once it
/// is set, and the required version never falls. Thread-safe.
public final class Affiliation {
  /// Durable storage for the identity.
  @FunctionalInterface
  public interface Store {
    /// Blocks until the identity is durable.
    void save(ClusterIdentity identity) throws IOException;
  }

  private final int versionMax;
  private final Store store;
  private final AtomicReference<ClusterIdentity> current;
  private final ReentrantLock saveLock = new ReentrantLock();

  /// Guarded by `saveLock`.
  private ClusterIdentity saved;

  private volatile Runnable changeListener = () -> {};
  private volatile Runnable claimListener = () -> {};
  private volatile Runnable replacementListener = () -> {};
  private volatile Consumer<ClusterId> rivalListener = _ -> {};
  private final AtomicReference<@Nullable ClusterId> rival = new AtomicReference<>();

  /// @param versionMax the highest cluster version that this process supports
  public Affiliation(ClusterIdentity saved, int versionMax, Store store) {
    this.versionMax = versionMax;
    this.store = store;
    this.current = new AtomicReference<>(saved);
    this.saved = saved;
  }

  /// Returns the affiliation of a process without a data directory.
  public static Affiliation inMemory() {
    return new Affiliation(ClusterIdentity.NEW, Feature.NEWEST, _ -> {});
  }

  public ClusterIdentity identity() {
    return Objects.requireNonNull(current.get());
  }

  public int versionMax() {
    return versionMax;
  }

  /// Takes on the given identity if this process is new, and returns whether it was. Does not
  /// block; call [#save] afterwards.
  public boolean join(ClusterIdentity cluster) {
    return change(now -> now.stage() == Stage.NEW ? cluster.requiring(now.versionMin()) : now);
  }

  /// Records the ID that was read from the system table. Does not block; call [#save] afterwards.
  ///
  /// @throws IOException if this process belongs to another cluster
  public void confirm(String id) throws IOException {
    change(now ->
        now.hasId() && !now.id().equals(id)
            ? now
            : new ClusterIdentity(Stage.MEMBER, id, now.versionMin()));
    if (!identity().id().equals(id)) {
      throw new IOException(
          "found data of cluster "
              + id
              + ", but the data directory belongs to cluster "
              + identity().id()
              + "; check that the right volumes are mounted");
    }
  }

  /// Rejects peers that do not support the version from now on. Does not block; once [#save] has
  /// returned, such releases also cannot open the data directory.
  ///
  /// @return whether the required version has risen
  public boolean require(int version) {
    return change(now -> now.requiring(version));
  }

  private boolean change(UnaryOperator<ClusterIdentity> change) {
    ClusterIdentity before = current.getAndUpdate(change);
    boolean isChanged = !before.equals(change.apply(before));
    if (isChanged) {
      changeListener.run();
    }
    return isChanged;
  }

  /// Makes the identity durable unless it already is. Blocks.
  public void save() throws IOException {
    saveLock.lock();
    try {
      ClusterIdentity latest = identity();
      if (!latest.equals(saved)) {
        store.save(latest);
        saved = latest;
      }
    } finally {
      saveLock.unlock();
    }
  }

  void onChange(Runnable listener) {
    changeListener = listener;
  }

  /// Sets the listener that is called whenever a node of another cluster connects to this process
  /// as one of its members. The listener must not block.
  public void onClaimed(Runnable listener) {
    claimListener = listener;
  }

  void claimed() {
    claimListener.run();
  }

  /// Sets the listener that is called whenever a peer shows that a recovery has replaced this
  /// process's cluster. The listener must not block.
  public void onReplaced(Runnable listener) {
    replacementListener = listener;
  }

  void replaced() {
    replacementListener.run();
  }

  /// Returns the first cluster that this process has met and that [ClusterId#rivals] its own, or
  /// null.
  public @Nullable ClusterId rival() {
    return rival.get();
  }

  /// Records the other cluster if it is a rival.
  public void meetRival(ClusterId other) {
    if (other.rivals(ClusterId.parse(identity().id())) && rival.compareAndSet(null, other)) {
      rivalListener.accept(other);
    }
  }

  /// The listener must not block.
  public void onRival(Consumer<ClusterId> listener) {
    rivalListener = listener;
  }
}
