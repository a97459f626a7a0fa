package dev.evenkeel.api.table;

import dev.evenkeel.api.Arns;
import dev.evenkeel.catalogue.Catalogue;
import dev.evenkeel.catalogue.TableStatistics;
import dev.evenkeel.environment.Environment;

/// What the operations on tables, and on their backups, share.
public final class TableService {
  private final Environment environment;
  private final Tables tables;
  private final TableJson json;
  private final Settling settling;
  private final InitialPartitions partitions;
  private final ResourceIds ids;

  private TableService(
      Environment environment,
      Tables tables,
      TableStatistics statistics,
      Settling settling,
      int partitions) {
    this.environment = environment;
    this.tables = tables;
    this.json = new TableJson(statistics, environment.clock(), tables.arns());
    this.settling = settling;
    this.partitions = new InitialPartitions(partitions);
    this.ids = new ResourceIds(environment);
  }

  /// For operations that answer as soon as the catalogue has changed.
  public static TableService of(
      Environment environment, Catalogue catalogue, TableStatistics statistics, Arns arns) {
    return new TableService(
        environment, new Tables(catalogue, arns), statistics, Settling.none(), 1);
  }

  /// For operations that answer when autoadmin has taken its step too, as long as that is soon.
  ///
  /// @param partitions that new tables and indexes have at least
  public static TableService settled(
      Environment environment,
      Catalogue catalogue,
      TableStatistics statistics,
      Arns arns,
      int partitions) {
    return new TableService(
        environment,
        new Tables(catalogue, arns),
        statistics,
        Settling.of(environment.tasks(), catalogue),
        partitions);
  }

  public Environment environment() {
    return environment;
  }

  public Tables tables() {
    return tables;
  }

  public ResourceIds ids() {
    return ids;
  }

  TableJson json() {
    return json;
  }

  Settling settling() {
    return settling;
  }

  InitialPartitions partitions() {
    return partitions;
  }
}
