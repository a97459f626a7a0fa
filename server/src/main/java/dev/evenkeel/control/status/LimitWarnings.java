package dev.evenkeel.control.status;

import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.cluster.catalogue.TableSelection;
import dev.evenkeel.cluster.message.HealthVerdict.Problem;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.data.model.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/// Reports the catalogue's limits of which at least 80 % are used.
public final class LimitWarnings {
  private final Catalogue catalogue;
  private final Supplier<Integer> tablesMax;
  private final Supplier<List<Problem>> memory;
  private final TableSelection oftenSplit;

  /// @param memory reports the shares of the heap that are as near their limit
  public LimitWarnings(
      Catalogue catalogue, Supplier<Integer> tablesMax, Supplier<List<Problem>> memory) {
    this.memory = memory;
    this.catalogue = catalogue;
    this.tablesMax = tablesMax;
    this.oftenSplit = catalogue.select(table -> isNear(splits(table), Partitioning.SPLITS_MAX));
  }

  private static boolean isNear(long used, long limit) {
    return used > 0 && 5 * used >= 4 * limit;
  }

  private static int splits(Table table) {
    return table.partitionings().stream().mapToInt(each -> each.splits().size()).max().orElse(0);
  }

  List<Problem> problems() {
    List<Problem> problems = new ArrayList<>(memory.get());
    int tables = catalogue.tableCount();
    int limit = tablesMax.get();
    if (isNear(tables, limit)) {
      problems.add(
          new Problem(
              "tables",
              "near the limit",
              "the cluster has "
                  + tables
                  + " of at most "
                  + limit
                  + " tables: delete tables, or raise tables-max with 'evenkeel config set'",
              "the number of tables is no longer near its limit"));
    }
    for (Table table : oftenSplit.tables()) {
      problems.add(
          new Problem(
              "splits of table " + table.name(),
              "near the limit",
              "table "
                  + table.name()
                  + " has had "
                  + splits(table)
                  + " of at most "
                  + Partitioning.SPLITS_MAX
                  + " splits: raise partition-max with 'evenkeel config set'",
              "table " + table.name() + " is no longer near its split limit"));
    }
    return problems;
  }
}
