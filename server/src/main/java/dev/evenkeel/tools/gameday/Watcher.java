package dev.evenkeel.tools.gameday;

import dev.evenkeel.tools.cluster.Alarms;
import dev.evenkeel.tools.cluster.ClusterClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Polls the cluster's health and alarms, and records them.
final class Watcher {
  /// A real cluster is not put at risk for longer while its alarms are unknown. Another node needs
  /// up to 30 seconds to take over their evaluation.
  private static final Duration BLIND_MAX = Duration.ofSeconds(45);

  private final ClusterClient cluster;
  private final Timeline timeline;
  private final String tablePrefix;
  private List<Alarms.Alarm> alarms = List.of();
  private volatile Duration alarmsSeen = Duration.ZERO;
  private volatile @Nullable String page;

  /// @param tablePrefix begins the names of the game day's tables
  Watcher(ClusterClient cluster, Timeline timeline, String tablePrefix) {
    this.cluster = cluster;
    this.timeline = timeline;
    this.tablePrefix = tablePrefix;
  }

  void poll() throws InterruptedException {
    Duration since = timeline.now();
    Optional<List<Alarms.Alarm>> current = cluster.alarms();
    if (current.isPresent()) {
      alarms = current.get();
      alarmsSeen = timeline.now();
    }
    List<Timeline.Condition> conditions = new ArrayList<>();
    for (Alarms.Alarm alarm : alarms) {
      conditions.add(
          new Timeline.Condition(
              alarm.isPage() ? Timeline.PAGE : "ticket", alarm.id(), alarm.summary()));
      if (page == null && alarm.pages() && !alarm.id().contains("/table/" + tablePrefix)) {
        page = alarm.toString();
      }
    }
    ClusterClient.Health health = cluster.health();
    conditions.add(
        new Timeline.Condition(
            Timeline.HEALTH, health.isHealthy() ? "healthy" : health.state(), health.problem()));
    timeline.observe(conditions, since);
  }

  /// Returns why customers may be affected.
  Optional<String> reasonToStop() {
    return timeline.now().minus(alarmsSeen).compareTo(BLIND_MAX) > 0
        ? Optional.of("the cluster's alarms have been unknown for " + BLIND_MAX.toSeconds() + " s")
        : Optional.ofNullable(page);
  }
}
