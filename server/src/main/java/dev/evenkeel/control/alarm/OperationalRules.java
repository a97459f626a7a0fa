package dev.evenkeel.control.alarm;

import dev.evenkeel.cluster.message.HealthVerdict;
import dev.evenkeel.cluster.message.HealthVerdict.Problem;
import dev.evenkeel.control.membership.RegionView;
import dev.evenkeel.data.monitoring.AlarmKind;
import dev.evenkeel.data.monitoring.Symptom;
import dev.evenkeel.engine.paxos.PeerDisks;
import dev.evenkeel.engine.rpc.ClusterId;
import dev.evenkeel.engine.rpc.NodeIdentity;
import dev.evenkeel.replication.storagenode.Peers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The rules that turn the cluster's health into symptoms. Performs no I/O.
///
/// @param scrub returns the unresolved findings of scrub
/// @param archive returns the problems of the archive
/// @param features each returns the symptoms of a feature, such as global tables
public record OperationalRules(
    RegionView region,
    Supplier<List<Problem>> scrub,
    Supplier<List<Problem>> archive,
    List<Supplier<List<Symptom>>> features) {
  /// The clock offset above which a problem is reported.
  public static final Duration CLOCK_OFFSET_MAX = Duration.ofSeconds(10);

  /// @param isKnown whether the region's health could be determined
  /// @param outage describes an outage; null if all partitions are available
  public record Findings(List<Symptom> symptoms, boolean isKnown, @Nullable String outage) {}

  public Findings evaluate(HealthVerdict verdict) {
    List<Symptom> symptoms = new ArrayList<>();
    boolean isKnown = verdict.state() != HealthVerdict.State.UNKNOWN;
    @Nullable String outage = null;
    if (!isKnown || verdict.state() == HealthVerdict.State.FAILING) {
      String observer =
          isKnown ? "" : "on node " + NodeIdentity.node(region.localNodes().self()) + ", ";
      outage = causeOfLoss("no quorum can be formed; check 'evenkeel status'");
      symptoms.add(
          new Symptom(
              AlarmKind.REGION_UNAVAILABLE,
              Symptom.REGION,
              observer + first(verdict.problems()),
              outage));
    } else if (!verdict.problems().isEmpty()) {
      symptoms.add(
          new Symptom(
              AlarmKind.UNDER_REPLICATED,
              Symptom.REGION,
              first(verdict.problems()),
              causeOfLoss("replicas are being rebuilt; check 'evenkeel jobs'")));
    }
    add(
        AlarmKind.SCRUB_FINDING,
        scrub.get(),
        "a faulty disk or a bug; check 'evenkeel scrub --status'",
        symptoms);
    add(
        AlarmKind.ARCHIVE_PROBLEM,
        archive.get(),
        "the archive is full, unreachable or damaged, or a clock was set back; check 'evenkeel status'",
        symptoms);
    @Nullable ClusterId rival = region.localNodes().messenger().rival();
    if (rival != null) {
      symptoms.add(
          new Symptom(
              AlarmKind.RECOVERED_TWICE,
              Symptom.REGION,
              rival.asRival(),
              "the survivors confirmed different plans"));
    }
    region.peers().stable().forEach((node, status) -> addOfNode(node, status, symptoms));
    features.forEach(feature -> symptoms.addAll(feature.get()));
    return new Findings(symptoms, isKnown, outage);
  }

  private String causeOfLoss(String otherwise) {
    SortedSet<Integer> missing = new TreeSet<>(region.zones().zones().keySet());
    region.connected().stream()
        .filter(node ->
            node == region.localNodes().self() || region.localNodes().first().isReachable(node))
        .forEach(node -> missing.remove(NodeIdentity.node(node)));
    SortedSet<Integer> full = new TreeSet<>();
    region
        .peers()
        .stable()
        .forEach((node, status) -> {
          if (status.disks().full()
              || status.disks().stalled()
              || status.report().hasReachedReserve()) {
            full.add(NodeIdentity.node(node));
          }
        });
    List<String> causes = new ArrayList<>();
    if (!missing.isEmpty()) {
      causes.add(nodes(missing, "is unreachable", "are unreachable"));
    }
    if (!full.isEmpty()) {
      causes.add(nodes(full, "has a full or failed disk", "have full or failed disks"));
    }
    return causes.isEmpty() ? otherwise : String.join("; ", causes);
  }

  private static String nodes(SortedSet<Integer> nodes, String singular, String plural) {
    String numbers = nodes.stream().map(String::valueOf).collect(Collectors.joining(", "));
    return nodes.size() == 1
        ? "node " + numbers + " " + singular
        : "nodes " + numbers + " " + plural;
  }

  private static void add(
      AlarmKind kind, List<Problem> problems, String cause, List<Symptom> symptoms) {
    if (!problems.isEmpty()) {
      symptoms.add(new Symptom(kind, Symptom.REGION, first(problems), cause));
    }
  }

  private static String first(List<Problem> problems) {
    return problems.getFirst().message();
  }

  private void addOfNode(long identity, Peers.NodeStatus status, List<Symptom> symptoms) {
    PeerDisks.State disks = status.disks();
    String node = "node " + NodeIdentity.node(identity);
    if (disks.full() || disks.stalled()) {
      symptoms.add(
          new Symptom(
              AlarmKind.DISK_FULL,
              node,
              node + " rejects writes",
              disks.full() ? "its disk is full" : "its disk is full or has failed"));
    } else if (status.report().hasReachedReserve()) {
      symptoms.add(
          new Symptom(
              AlarmKind.DISK_FULL,
              node,
              node + " has no space for more data",
              "its disk has only its reserve left"));
    }
    Duration offset = region.peers().clockAhead(identity).abs();
    if (offset.compareTo(CLOCK_OFFSET_MAX) > 0) {
      symptoms.add(
          new Symptom(
              AlarmKind.CLOCK_SKEW,
              node,
              "the clock of "
                  + node
                  + " differs from the other nodes by "
                  + offset.toSeconds()
                  + " s",
              "its time synchronization is not running"));
    }
  }
}
