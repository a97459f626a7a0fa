package dev.evenkeel.service.scrub;

import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.cluster.catalogue.ReservedGroups;
import dev.evenkeel.cluster.catalogue.ScrubFinding;
import dev.evenkeel.cluster.catalogue.ScrubRun;
import dev.evenkeel.cluster.catalogue.ScrubRun.Check;
import dev.evenkeel.cluster.catalogue.SystemPartition;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.data.model.Split;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableIndex;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Lists the checks of a run, and finds the partitions that a check stands for by now.
record ScrubPlan(Catalogue catalogue) {
  /// Returns the checks that the run has not tried yet, in order.
  List<Check> remaining(ScrubRun run) {
    ScrubRun.Scope scope = run.scope();
    if (scope.group() != 0) {
      return Stream.of(new Check(scope.table(), false, scope.group()))
          .filter(check -> check.compareTo(run.next()) >= 0)
          .toList();
    }
    List<Long> tables =
        scope.isAll()
            ? Stream.concat(
                    Stream.of(SystemPartition.ID, ReservedGroups.LEDGER),
                    catalogue.tables().stream().map(Table::id))
                .toList()
            : List.of(scope.table());
    List<Check> checks = new ArrayList<>();
    for (long table : tables) {
      List<Partitioning> parts = partitionings(table);
      for (Partitioning part : parts) {
        for (long group : part.groups()) {
          checks.add(new Check(table, false, group));
          if (parts.size() > 1) {
            checks.add(new Check(table, true, group));
          }
        }
      }
    }
    return checks.stream().filter(check -> check.compareTo(run.next()) >= 0).sorted().toList();
  }

  /// Whether the scope is one table, and that table has been deleted or is being deleted.
  boolean isDeleted(ScrubRun.Scope scope) {
    return !scope.isAll() && partitionings(scope.table()).isEmpty();
  }

  /// Returns the partitions of a table that is in use, followed by those of its active indexes.
  private List<Partitioning> partitionings(long id) {
    if (ReservedGroups.has(id)) {
      return List.of(id == SystemPartition.ID ? new Partitioning(id, 1) : catalogue.ledger());
    }
    @Nullable Table table = catalogue.owner(id);
    if (table == null || !table.servesItems()) {
      return List.of();
    }
    return Stream.concat(
            Stream.of(table.schema().partitioning()),
            table.derivedState().globalIndexes().stream()
                .filter(TableIndex::serves)
                .map(index -> index.definition().partitioning()))
        .toList();
  }

  /// Returns the check's partition, or its descendants if it has been split. There are none if its
  /// table or index has been deleted.
  List<Partition> partitions(Check check) {
    return partitionings(check.table()).stream()
        .flatMap(part -> descendants(part, check.group()))
        .toList();
  }

  /// Returns the groups of the open findings that concern the partition. While there are any, only
  /// the operator may choose among its copies.
  List<Long> openGroups(List<ScrubFinding> findings, Partition partition) {
    return findings.stream()
        .filter(each -> each.state() == ScrubFinding.State.OPEN && concerns(each, partition))
        .map(ScrubFinding::group)
        .toList();
  }

  /// Whether the finding was made in the partition, or in a partition that it was split from.
  private boolean concerns(ScrubFinding finding, Partition partition) {
    return finding.group() == partition.group()
        || partitions(new Check(finding.table(), false, finding.group())).stream()
            .anyMatch(each -> each.group() == partition.group());
  }

  private static Stream<Partition> descendants(Partitioning partitioning, long group) {
    @Nullable Partition active = partitioning.find(group);
    @Nullable Split split = partitioning.end(group);
    return active != null || split == null
        ? Stream.ofNullable(active)
        : split.children().stream().flatMap(child -> descendants(partitioning, child));
  }
}
