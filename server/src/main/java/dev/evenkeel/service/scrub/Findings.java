package dev.evenkeel.service.scrub;

import dev.evenkeel.cluster.catalogue.ScrubFinding;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.platform.telemetry.Counter;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// Logs, counts and stores what scrub finds. Thread-safe.
final class Findings {
  /// The most keys that a finding describes.
  static final int KEYS_MAX = 5;

  private static final System.Logger LOGGER = System.getLogger(Findings.class.getName());
  private static final int KEY_CHARS_MAX = 120;
  private static final int MESSAGE_CHARS_MAX = 1_500;

  private final ScrubContext context;
  private final Map<ScrubFinding.Kind, Counter> counters = new EnumMap<>(ScrubFinding.Kind.class);

  Findings(ScrubContext context) {
    this.context = context;
    for (ScrubFinding.Kind kind : ScrubFinding.Kind.values()) {
      counters.put(
          kind,
          context
              .telemetry()
              .counter(
                  "scrub.findings",
                  "Faults that scrub has found in this process.",
                  "kind",
                  kind.label()));
    }
  }

  /// Reports a fault in a partition. Blocks.
  ///
  /// @param node see [ScrubFinding]
  /// @param problem continues a sentence that starts with the partition's name
  void report(
      ScrubFinding.Kind kind,
      ScrubFinding.State state,
      Partition partition,
      int node,
      String problem,
      List<String> keys) {
    store(
        kind,
        state,
        context.tableId(partition),
        partition.group(),
        node,
        context.name(partition) + " " + problem,
        keys);
  }

  /// Reports damage to a node's files. Blocks.
  void reportFiles(ScrubFinding.State state, int node, String message, List<String> keys) {
    store(ScrubFinding.Kind.FILE, state, 0, 0, node, message, keys);
  }

  /// Whether the partition has a finding of this kind that awaits the operator. Blocks.
  boolean isOpen(ScrubFinding.Kind kind, Partition partition) {
    return open(kind, partition).isPresent();
  }

  /// Whether the coordinator would now decline to check the partition without a choice. Blocks.
  boolean awaitsChoice(Partition partition) {
    return !new ScrubPlan(context.catalogue())
        .openGroups(context.store().findings().read(), partition)
        .isEmpty();
  }

  /// Returns the nodes whose replicas were discarded after the open finding about the partition's
  /// replicas was stored. Findings are stored in order. Blocks.
  List<Integer> rebuiltSinceOpen(Partition partition) {
    return context.store().findings().read().stream()
        .filter(
            each -> each.kind() == ScrubFinding.Kind.REPLICA && each.group() == partition.group())
        .dropWhile(each -> each.state() != ScrubFinding.State.OPEN)
        .filter(each -> each.state() == ScrubFinding.State.REPAIRING)
        .map(ScrubFinding::node)
        .toList();
  }

  /// Records that an open finding has been repaired, so that a later check may resolve it. Blocks.
  void markRepairing(ScrubFinding.Kind kind, Partition partition) {
    open(kind, partition)
        .ifPresent(finding -> context.store().add(finding.with(ScrubFinding.State.REPAIRING)));
  }

  /// Whether replicas of the partition have been rebuilt, and not been verified since. Blocks.
  boolean isRepairing(Partition partition) {
    return find(ScrubFinding.Kind.REPLICA, ScrubFinding.State.REPAIRING, partition).isPresent();
  }

  Optional<ScrubFinding> open(ScrubFinding.Kind kind, Partition partition) {
    return find(kind, ScrubFinding.State.OPEN, partition);
  }

  private Optional<ScrubFinding> find(
      ScrubFinding.Kind kind, ScrubFinding.State state, Partition partition) {
    return context.store().findings().read().stream()
        .filter(each -> each.state() == state)
        .filter(each -> each.kind() == kind && each.group() == partition.group())
        .findFirst();
  }

  private void store(
      ScrubFinding.Kind kind,
      ScrubFinding.State state,
      long table,
      long group,
      int node,
      String message,
      List<String> keys) {
    LOGGER.log(
        state == ScrubFinding.State.OPEN ? System.Logger.Level.ERROR : System.Logger.Level.WARNING,
        "scrub: " + message);
    context.telemetry().probes().hit("scrub.found");
    Objects.requireNonNull(counters.get(kind)).increment();
    context
        .store()
        .add(
            new ScrubFinding(
                kind,
                state,
                table,
                group,
                node,
                context.nowMillis(),
                shorten(message, MESSAGE_CHARS_MAX),
                keys.stream().limit(KEYS_MAX).map(key -> shorten(key, KEY_CHARS_MAX)).toList()));
  }

  private static String shorten(String text, int charsMax) {
    return text.codePointCount(0, text.length()) <= charsMax
        ? text
        : text.substring(0, text.offsetByCodePoints(0, charsMax)) + "…";
  }
}
