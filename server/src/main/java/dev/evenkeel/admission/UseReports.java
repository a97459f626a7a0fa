package dev.evenkeel.admission;

import dev.evenkeel.environment.Routine;
import dev.evenkeel.environment.Tasks;
import dev.evenkeel.message.Grant;
import dev.evenkeel.message.Use;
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
public final class UseReports implements AutoCloseable {
  private static final Duration REST = Duration.ofSeconds(1);

  /// A router's connection to the global admission control servers.
  public interface Servers {
    /// Returns the server IDs. All routers see the same list, apart from brief transitions.
    List<Long> all();

    /// Sends a usage report to a server.
    ///
    /// @param granted called at most once, on any thread
    void tell(long server, List<Use> uses, Consumer<List<Grant>> granted);
  }

  private final RouterBuckets buckets;
  private final Servers servers;
  private final LongUnaryOperator ages;
  private final Routine routine;

  /// The current ring and the servers it was built from. Accessed only by the reporting task.
  private HashRing ring = new HashRing(List.of());

  private List<Long> onRing = List.of();

  /// @param ages see [RouterBuckets#uses]
  public UseReports(RouterBuckets buckets, Servers servers, LongUnaryOperator ages, Tasks tasks) {
    this.ages = ages;
    this.buckets = buckets;
    this.servers = servers;
    this.routine = new Routine(tasks, "reports-of-use", REST, this::report);
  }

  public void start() {
    routine.start();
  }

  @Override
  public void close() {
    routine.close();
  }

  private void report() {
    List<Use> uses = buckets.uses(ages);
    if (uses.isEmpty()) {
      return;
    }
    List<Long> all = servers.all().stream().sorted().toList();
    if (!all.equals(onRing)) {
      onRing = all;
      ring = new HashRing(all);
    }
    Map<Long, List<Use>> byServer = new LinkedHashMap<>();
    for (Use use : uses) {
      @Nullable Long server = ring.server(use.meter());
      if (server != null) {
        byServer.computeIfAbsent(server, _ -> new ArrayList<>()).add(use);
      }
    }
    byServer.forEach(
        (server, part) -> servers.tell(server, part, grants -> grants.forEach(buckets::granted)));
  }
}
