package dev.evenkeel.service.archive;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.engine.rpc.ClusterId;
import dev.evenkeel.engine.rpc.ClusterIdentity;
import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.platform.environment.ObjectStore;
import dev.evenkeel.platform.environment.StoreFullException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// An archive that rejects the changes of a cluster that a recovery has replaced. The former
/// members may form a quorum among themselves, and would then delete backups that the new cluster
/// still lists.
///
/// The object `recoveries/<region ID>` holds the ID of the region's current cluster.
public final class FencedArchive implements ObjectStore {
  private static final String PREFIX = "recoveries/";

  /// How long a check is valid for new objects, which the recovered cluster does not depend on.
  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(10);

  private final ObjectStore objects;
  private final Supplier<ClusterIdentity> identity;
  private final Clock clock;
  private final Runnable onReplaced;

  /// On the monotonic clock.
  private volatile long checkedUntil;

  public FencedArchive(
      ObjectStore objects, Supplier<ClusterIdentity> identity, Clock clock, Runnable onReplaced) {
    this.objects = objects;
    this.identity = identity;
    this.clock = clock;
    this.onReplaced = onReplaced;
    this.checkedUntil = clock.monotonicNanos();
  }

  /// Records that a cluster replaces all others of its region.
  public static void fence(ObjectStore objects, ClusterId cluster) throws IOException {
    objects.put(PREFIX + cluster.region(), cluster.toString().getBytes(UTF_8));
  }

  /// Fails, and names the way out, if a recovery could not read the fence.
  public static void requireAvailable(ObjectStore objects) throws IOException {
    try {
      var _ = objects.get(PREFIX + "probe");
    } catch (IOException e) {
      throw new IOException(
          "the archive is unavailable ("
              + e.getMessage()
              + "); wait for it, or pass --without-archive",
          e);
    }
  }

  /// Returns the ID that a recovery must have, so that the fence never moves back.
  ///
  /// @param planned the ID as far as the survivors know
  /// @param mayReplace whether the recovery may replace a cluster that another plan has started
  /// @throws IOException if it would do that without permission
  public static ClusterId following(ObjectStore objects, ClusterId planned, boolean mayReplace)
      throws IOException {
    ClusterId current = current(objects, planned);
    if (current.plan().equals(planned.plan())) {
      return current;
    }
    if (!excludes(current, planned)) {
      return planned;
    }
    if (!mayReplace && ArchivedCopies.isClaimed(objects, current.plan())) {
      throw new IOException(
          "the archive shows that the cluster has already been recovered, with plan "
              + current.plan()
              + "; pass the same reports as for that plan, or let this node join with an empty directory."
              + " If that recovery was a mistake, start this node once, so that it stops as a former member, and repeat the command");
    }
    return current.recoveredBy(planned.plan(), 0);
  }

  /// Returns a test for the clusters whose recovery release 0.6.0 has undone by moving the fence
  /// back.
  static Predicate<ClusterId> givenUp(ObjectStore objects, String region) throws IOException {
    @Nullable ClusterId current = recorded(objects, region);
    return cluster -> current != null && (cluster.replaces(current) || cluster.rivals(current));
  }

  /// Whether the archive shows that a recovery has replaced the cluster.
  public static boolean excludes(ObjectStore objects, ClusterId own) throws IOException {
    return excludes(current(objects, own), own);
  }

  private static boolean excludes(ClusterId current, ClusterId own) {
    return current.region().equals(own.region()) && !current.equals(own) && !own.replaces(current);
  }

  private static ClusterId current(ObjectStore objects, ClusterId own) throws IOException {
    return Objects.requireNonNullElse(
        recorded(objects, own.region()), ClusterId.parse(own.region()));
  }

  private static @Nullable ClusterId recorded(ObjectStore objects, String region)
      throws IOException {
    byte @Nullable [] stored = objects.get(PREFIX + region);
    return stored == null ? null : ClusterId.parse(new String(stored, UTF_8));
  }

  /// Checks the fence when a process starts. Blocks, and does not fail.
  public void checkAtStart() {
    try {
      check();
    } catch (IOException _) {
      // The process must start without its archive. The first write repeats the check.
    }
  }

  /// Fails if this process's cluster has been replaced. Also records a recovery that could not
  /// reach the archive.
  private void check() throws IOException {
    if (!identity.get().hasId()) {
      return;
    }
    long now = clock.monotonicNanos();
    ClusterId own = ClusterId.parse(identity.get().id());
    ClusterId current = current(objects, own);
    if (excludes(current, own)) {
      checkedUntil = now;
      onReplaced.run();
      throw new IOException("cluster " + current + " has replaced this cluster");
    }
    if (!current.equals(own)) {
      try {
        fence(objects, own);
      } catch (StoreFullException _) {
        // Deletions must continue, so that a later check finds space.
        return;
      }
    }
    checkedUntil = now + CHECK_INTERVAL.toNanos();
  }

  @Override
  public void put(String name, byte[] content) throws IOException {
    if (clock.monotonicNanos() - checkedUntil >= 0) {
      check();
    }
    objects.put(name, content);
  }

  @Override
  public byte @Nullable [] get(String name) throws IOException {
    return objects.get(name);
  }

  @Override
  public List<String> list(String prefix, String after) throws IOException {
    return objects.list(prefix, after);
  }

  @Override
  public void delete(List<String> names) throws IOException {
    if (!names.isEmpty()) {
      check();
    }
    objects.delete(names);
  }

  @Override
  public void deleteAll(String prefix) throws IOException {
    check();
    objects.deleteAll(prefix);
  }
}
