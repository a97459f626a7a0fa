package dev.evenkeel.control.availability;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.data.monitoring.Series;
import dev.evenkeel.data.monitoring.Source;
import dev.evenkeel.platform.telemetry.Tally;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class TableMetricsTest {
  private final TableMetrics metrics = new TableMetrics(2);

  private void request(String table) {
    metrics.add(new Series(table, Source.SERVER, true), Tally.of(1, "", false, 1));
  }

  private List<String> requests() {
    return metrics.collect(new TreeMap<>()).stream()
        .filter(metric -> metric.name().equals("evenkeel_table_requests"))
        .flatMap(metric -> metric.points().stream())
        .map(point -> point.labels().get(1) + "=" + (long) point.value())
        .toList();
  }

  @Test
  void furtherTablesShareALabelUntilOneIsFreed() {
    List.of("aaa", "bbb", "ccc", "ddd", "aaa").forEach(this::request);
    assertThat(requests()).containsExactly("(other)=2", "aaa=2", "bbb=1");

    metrics.retain(table -> !table.equals("aaa"));
    request("ddd");

    assertThat(requests()).containsExactly("(other)=2", "bbb=1", "ddd=1");
  }
}
