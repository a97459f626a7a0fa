package dev.evenkeel.tools.gameday;

import static dev.evenkeel.tools.client.JsonText.object;

import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.Transport;
import dev.evenkeel.tools.cluster.Member;
import dev.evenkeel.tools.cluster.OwnTables;
import dev.evenkeel.tools.workload.BankWorkload;
import dev.evenkeel.tools.workload.Outcome;
import dev.evenkeel.tools.workload.RegisterWorkload;
import dev.evenkeel.tools.workload.StreamWorkload;
import dev.evenkeel.tools.workload.Traffic;
import dev.evenkeel.tools.workload.Violation;
import dev.evenkeel.tools.workload.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.stream.Stream;

/// The workloads of a game day, and their tables.
final class CheckedTraffic {
  /// The share of the requests that each workload sends.
  private static final double REGISTER_SHARE = 0.75;

  private static final double BANK_SHARE = 0.07;
  private static final double STREAM_SHARE = 0.18;

  private final Transport transport;
  private final List<String> urls;
  private final Scenario scenario;
  private final List<String> tables;
  private final SequencedMap<String, Workload> workloads = new LinkedHashMap<>();

  /// @param prefix begins the name of each table
  CheckedTraffic(
      Transport transport,
      List<Member> members,
      Scenario scenario,
      String prefix,
      Timeline timeline) {
    this.transport = transport;
    this.urls = members.stream().map(Member::url).toList();
    this.scenario = scenario;
    this.tables =
        Stream.of("items", "bank-1", "bank-2", "stream").map(name -> prefix + name).toList();
    Outcome.Listener counter = (outcome, _, latency) -> timeline.record(outcome, latency);
    Outcome.Listener stallDetector =
        (outcome, owner, latency) -> {
          timeline.record(outcome, latency);
          if (outcome == Outcome.WRITTEN) {
            timeline.recordWrite(owner);
          }
        };
    workloads.put(
        "Reads and writes",
        new RegisterWorkload(
            traffic(stallDetector, RegisterWorkload.CLIENTS, REGISTER_SHARE), tables.get(0)));
    workloads.put(
        "Transactions",
        new BankWorkload(traffic(counter, BankWorkload.CLIENTS, BANK_SHARE), tables.subList(1, 3)));
    workloads.put(
        "Stream and index",
        new StreamWorkload(traffic(counter, StreamWorkload.WRITERS, STREAM_SHARE), tables.get(3)));
  }

  private Traffic traffic(Outcome.Listener listener, int clients, double share) {
    return new Traffic(
        transport,
        urls,
        listener,
        scenario.seed(),
        Duration.ofNanos((long) (1e9 * clients / (share * scenario.rate()))));
  }

  List<String> tables() {
    return tables;
  }

  void prepare(OwnTables own) throws ClientException, InterruptedException {
    for (Workload workload : workloads.values()) {
      workload.prepare(own);
    }
    try {
      // Only a table with point-in-time recovery is archived.
      own.cluster()
          .call(
              "UpdateContinuousBackups",
              object(
                  "TableName",
                  tables.getFirst(),
                  "PointInTimeRecoverySpecification",
                  object("PointInTimeRecoveryEnabled", true)));
    } catch (ClientException e) {
      // A cluster without an archive rejects this.
      if (scenario.faults().contains(Fault.Kind.LOSE_ARCHIVE)) {
        throw e;
      }
    }
  }

  void start() {
    workloads.values().forEach(Workload::start);
  }

  /// Whether a client has already found a violation.
  boolean hasViolation() {
    try {
      workloads.values().forEach(workload -> workload.clients().check());
      return false;
    } catch (Violation _) {
      return true;
    }
  }

  /// Stops the clients. Waits for their last requests if the cluster is available.
  void stop(boolean isAvailable) throws InterruptedException {
    for (Workload workload : workloads.values()) {
      try {
        if (isAvailable) {
          workload.clients().stop();
        } else {
          workload.clients().abandon();
        }
      } catch (Violation _) {
        // `verify` reports it.
      }
    }
  }

  /// @param isAvailable as for [#stop]; if false, only what the clients have found is reported
  List<Result.Check> verify(boolean isAvailable) throws InterruptedException {
    List<Result.Check> checks = new ArrayList<>();
    for (Map.Entry<String, Workload> each : workloads.entrySet()) {
      try {
        each.getValue().clients().check();
        checks.add(
            isAvailable
                ? new Result.Check(each.getKey(), Result.Verdict.PASSED, each.getValue().verify())
                : new Result.Check(
                    each.getKey(), Result.Verdict.INCOMPLETE, "the stored data was not verified"));
      } catch (Violation e) {
        checks.add(
            new Result.Check(each.getKey(), Result.Verdict.FAILED, String.valueOf(e.getMessage())));
      }
    }
    return checks;
  }
}
