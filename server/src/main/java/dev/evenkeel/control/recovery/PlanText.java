package dev.evenkeel.control.recovery;

import static dev.evenkeel.control.recovery.Recovery.listed;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/// Describes to the operator what a recovery keeps and loses.
///
/// @param all starts with the catalogue
/// @param isSecond whether another recovery keeps the survivors from starting
record PlanText(Survivors survivors, List<TableSalvage.Salvaged> all, boolean isSecond) {
  private static final int NAMES_MAX = 20;

  List<String> summary(Recovery.Effects effects) {
    List<String> lines = new ArrayList<>();
    lines.add(
        "Surviving nodes: "
            + listed(survivors.nodes)
            + ". Nodes that are given up with their data: "
            + (effects.lostNodes().isEmpty() ? "none" : listed(effects.lostNodes()))
            + ".");
    if (all.stream().allMatch(table -> table.partitions().isComplete())) {
      lines.add(
          "Every group still has a quorum."
              + (isSecond ? "" : " Start the surviving nodes instead, unless that has failed."));
    } else {
      lines.add(
          "If those nodes are only cut off from this one, stop here: they may have later writes.");
    }
    add("WARNING: these tables lose whole partitions", tables(PlanText::staysEmpty), lines);
    add(
        "WARNING: these tables lose items to damage",
        tables(group -> !group.remnants().isEmpty()),
        lines);
    List<String> incomplete = tables(group -> !group.isComplete());
    add("Tables that may lose their last writes", incomplete, lines);
    if (!all.getFirst().partitions().isComplete()) {
      lines.add(
          "WARNING: the catalogue may be outdated. Tables that it does not list yet are left out; 'evenkeel dump' rescues their surviving replicas.");
    } else if (incomplete.isEmpty()) {
      lines.add("No table loses a write.");
    }
    add(
        "Indexes that reject reads until they are backfilled again",
        effects.rebuiltIndexes(),
        lines);
    add(
        "Triggers that are disabled until you enable them again",
        effects.disabledTriggers(),
        lines);
    return lines;
  }

  private static void add(String heading, List<String> names, List<String> lines) {
    if (!names.isEmpty()) {
      lines.add(
          heading
              + ": "
              + listed(names.stream().limit(NAMES_MAX).toList())
              + (names.size() > NAMES_MAX ? " and " + (names.size() - NAMES_MAX) + " more." : "."));
    }
  }

  /// Returns the names of the clients' tables that have such a partition.
  private List<String> tables(Predicate<SalvagedGroup> condition) {
    return all.stream()
        .filter(each -> each.table() != null && !each.table().isInternal())
        .filter(each -> each.partitions().active().anyMatch(condition))
        .map(TableSalvage.Salvaged::name)
        .toList();
  }

  private static boolean staysEmpty(SalvagedGroup group) {
    return group.isEmpty() && group.remnants().isEmpty();
  }

  List<String> losses() {
    List<String> notes = new ArrayList<>();
    for (TableSalvage.Salvaged table : all) {
      List<Long> empty =
          table
              .partitions()
              .active()
              .filter(PlanText::staysEmpty)
              .map(SalvagedGroup::group)
              .toList();
      if (!empty.isEmpty()) {
        notes.add(
            "WARNING: these partitions of "
                + table.name()
                + " start EMPTY, because no usable copy has survived: "
                + listed(empty)
                + ".");
      }
      if (table.table() != null) {
        table.partitions().active().forEach(group -> noteRemnants(table.name(), group, notes));
      }
    }
    return notes;
  }

  private void noteRemnants(String table, SalvagedGroup group, List<String> notes) {
    String partition = "WARNING: partition " + group.group() + " of " + table;
    for (Remnant each : survivors.remnants(group.state().partition())) {
      String items = each.items() + " readable items on " + each.source().name;
      if (!group.remnants().isEmpty()) {
        notes.add(
            partition
                + " keeps the "
                + items
                + " and their later changes, but no stream records. "
                + each.missing());
      } else if (!group.isComplete()
          && (group.isEmpty() || each.slot() > group.state().appliedSlot())) {
        notes.add(
            partition
                + " does not use "
                + items
                + ", which may be newer. Rescue them first with 'evenkeel dump'.");
      }
    }
  }

  List<List<String>> rows() {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("TABLE", "PARTITION", "BEST STATE", "SLOT", "NEW MEMBERS", "MAY BE LOST"));
    for (TableSalvage.Salvaged table : all) {
      for (SalvagedGroup group : table.partitions().groups) {
        rows.add(
            List.of(
                table.name(),
                group.group() + (group.state().isSplit() ? " (split)" : ""),
                origin(group),
                Long.toString(group.state().appliedSlot()),
                listed(group.members()),
                loss(group)));
      }
    }
    return rows;
  }

  private static String origin(SalvagedGroup group) {
    if (!group.remnants().isEmpty()) {
      return "part of " + group.remnants().getFirst().source().name;
    }
    return group.isEmpty() ? "none" : group.origin();
  }

  private static String loss(SalvagedGroup group) {
    if (group.isComplete()) {
      return "nothing";
    }
    if (!group.remnants().isEmpty()) {
      return "some items";
    }
    if (group.isEmpty()) {
      return "everything";
    }
    return group.completeMicros() == 0
        ? "any writes"
        : "writes after " + time(group.completeMicros());
  }

  static Instant time(long micros) {
    return Instant.ofEpochMilli(TimeUnit.MICROSECONDS.toMillis(micros));
  }
}
