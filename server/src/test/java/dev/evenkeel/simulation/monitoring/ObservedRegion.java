package dev.evenkeel.simulation.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.monitoring.Alarm;
import dev.evenkeel.node.DatabaseBuilder;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.replication.storagenode.StorageOptions;
import dev.evenkeel.service.archive.ArchiveOptions;
import dev.evenkeel.simulation.Canaries;
import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.Simulator;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.simulation.control.Calls;
import dev.evenkeel.tools.client.Responses;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// A simulated cluster with production timeouts, a router, canaries, a webhook and a client that
/// counts its own outcomes.
final class ObservedRegion {
  static final long SECOND = Calls.SECOND;
  static final long MINUTE = 60 * SECOND;
  static final String TABLE = "orders";

  final Calls calls;
  final ZonedRegion region;
  final List<ZonedNode> nodes;
  final ZonedNode router;
  final Canaries canaries;

  /// Everything that the webhook has accepted.
  final List<Alarm> delivered = new ArrayList<>();

  boolean isWebhookDown;

  /// The requests for [#TABLE] that got a response, and those that got a server error.
  long responses;

  long failures;
  boolean isLoading = true;

  ObservedRegion(long seed, int count) {
    this(new ZonedRegion(new Simulator(seed), count), false);
  }

  /// @param region has not been started
  /// @param isGrowing whether its processes discover each other
  ObservedRegion(ZonedRegion region, boolean isGrowing) {
    this.region = region;
    int count = region.nodes().size();
    calls = new Calls(region);
    @Nullable ZonedNode configured = isGrowing ? null : region.addRouter();
    nodes = List.copyOf(region.nodes()).subList(0, count);
    canaries = new Canaries(region);
    region.partitions(3);
    region.storage(StorageOptions.DEFAULT.withArchiveBacklog(region.storage().backlog()));
    region.scrubOptions(ZonedRegion.DAILY_SCRUB);
    region.archiveOptions(ArchiveOptions.DEFAULT);
    region.monitoring(DatabaseBuilder.monitoring(Duration.ofDays(35), this::receive));
    region.start();
    router = configured == null ? region.join("") : configured;
    calls.await(region::serves);
    calls.create(TABLE);
    calls.sleep(2 * MINUTE);
  }

  private void receive(List<Alarm> alarms) throws IOException {
    if (isWebhookDown) {
      throw new IOException("the webhook is down");
    }
    delivered.addAll(alarms);
  }

  /// Sends a write at each interval, to the serving processes in turn, like a load balancer.
  void load(long intervalNanos, List<ZonedNode> processes) {
    if (isLoading) {
      List<ZonedNode> serving = processes.stream().filter(ZonedNode::serves).toList();
      long turn = calls.simulator.nowNanos() / intervalNanos;
      String put =
          "{\"TableName\":\"orders\",\"Item\":{\"p\":{\"S\":\"%d\"}}}".formatted(turn % 100);
      if (!serving.isEmpty()) {
        region.call(serving.get((int) (turn % serving.size())), "PutItem", put, this::count);
      }
      calls.simulator.after(intervalNanos, "load", () -> load(intervalNanos, processes));
    }
  }

  private void count(ClientResponse response) {
    responses += response.isOk() || response.kind() == ClientResponse.Kind.ERROR ? 1 : 0;
    failures += response.isServerError() ? 1 : 0;
  }

  /// Returns the number of groups that a node leads.
  long leaders(int node) {
    return Objects.requireNonNull(nodes.get(node - 1).storage()).replicas().stream()
        .filter(StorageReplica::serves)
        .count();
  }

  /// Waits for a delivery, and returns it.
  Alarm awaitDelivery(String id, boolean isFiring, long limitNanos) {
    long start = calls.simulator.nowNanos();
    Predicate<Alarm> wanted = alarm -> alarm.id().equals(id) && alarm.isFiring() == isFiring;
    while (delivered.stream().noneMatch(wanted)) {
      assertThat(calls.simulator.nowNanos() - start)
          .as("waiting for %s; delivered: %s", id, delivered)
          .isLessThan(limitNanos);
      calls.sleep(SECOND);
    }
    System.out.printf(
        "%s, firing %s, after %d s%n", id, isFiring, (calls.simulator.nowNanos() - start) / SECOND);
    return delivered.stream().filter(wanted).findFirst().orElseThrow();
  }

  Map<String, AttributeValue> admin(ZonedNode process, String operation, String body) {
    ClientResponse response = calls.once(process, operation, body.replace('\'', '"'));
    assertThat(response.isOk()).as("%s", response).isTrue();
    return response.json();
  }

  Map<String, AttributeValue> availability(String table) {
    return admin(
        router, "DescribeAvailability", table.isEmpty() ? "{}" : "{'TableName':'" + table + "'}");
  }

  /// Returns a number of one series in a report, or 0 if the series has no requests.
  static long total(
      Map<String, AttributeValue> report, String source, String access, String member) {
    return Responses.objects(report.get("series")).stream()
        .filter(each ->
            Responses.text(each.get("source")).equals(source)
                && Responses.text(each.get("access")).equals(access))
        .mapToLong(each -> Responses.number(each.get(member)))
        .sum();
  }

  /// Reports an application's writes.
  void reportCalls(String id, long successes, long errors) {
    String each =
        "{'Kind':'call','Operation':'PutItem','Table':'orders','Micros':900,'Count':%d,'Error':'%s'}";
    String all =
        each.formatted(successes, "")
            + (errors == 0 ? "" : "," + each.formatted(errors, "Timeout"));
    admin(router, "ReportObservations", "{'Id':'%s','Observations':[%s]}".formatted(id, all));
  }
}
