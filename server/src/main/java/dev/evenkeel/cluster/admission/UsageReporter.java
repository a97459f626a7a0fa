package dev.evenkeel.cluster.admission;

import dev.evenkeel.cluster.message.Grant;
import dev.evenkeel.cluster.message.Usage;
import dev.evenkeel.platform.task.BackgroundTask;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/// Reports a router's table usage to global admission control every second, and applies the grants
/// that come back.
public final class UsageReporter {
  private static final Duration INTERVAL = Duration.ofSeconds(1);

  /// A router's connection to the global admission control servers.
  public interface Servers {
    /// Returns the server IDs. All routers see the same list, apart from brief transitions.
    List<Long> all();

    /// Sends a usage report to a server.
    ///
    /// @param onGrants called at most once, on any thread
    void report(long server, List<Usage> usages, Consumer<List<Grant>> onGrants);
  }

  private final RouterBuckets buckets;
  private final Servers servers;
  private final LongUnaryOperator ages;
  private final BackgroundTask task;

  /// The current ring and the servers it was built from. Accessed only by the reporting task.
  private HashRing ring = new HashRing(List.of());

  private List<Long> onRing = List.of();

  /// @param ages see [RouterBuckets#collectUsage]
  public UsageReporter(RouterBuckets buckets, Servers servers, LongUnaryOperator ages) {
    this.ages = ages;
    this.buckets = buckets;
    this.servers = servers;
    this.task = BackgroundTask.every("usage-reporter", INTERVAL, this::report);
  }

  public BackgroundTask task() {
    return task;
  }

  private void report() {
    List<Usage> usages = buckets.collectUsage(ages);
    if (usages.isEmpty()) {
      return;
    }
    List<Long> all = servers.all().stream().sorted().toList();
    if (!all.equals(onRing)) {
      onRing = all;
      ring = new HashRing(all);
    }
    Map<Long, List<Usage>> byServer = new LinkedHashMap<>();
    for (Usage usage : usages) {
      @Nullable Long server = ring.server(usage.meter());
      if (server != null) {
        byServer.computeIfAbsent(server, _ -> new ArrayList<>()).add(usage);
      }
    }
    byServer.forEach(
        (server, part) -> servers.report(server, part, grants -> grants.forEach(buckets::onGrant)));
  }
}
