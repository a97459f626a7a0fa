package dev.evenkeel.api.table;

import dev.evenkeel.api.Arns;
import dev.evenkeel.catalogue.Catalogue;
import dev.evenkeel.catalogue.TableStatistics;
import dev.evenkeel.environment.Environment;

/// Dependencies shared by the table and backup operations.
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

  /// Creates a service whose operations respond as soon as the catalogue is updated.
  public static TableService of(
      Environment environment, Catalogue catalogue, TableStatistics statistics, Arns arns) {
    return new TableService(
        environment, new Tables(catalogue, arns), statistics, Settling.none(), 1);
  }

  /// Creates a service whose operations also wait briefly for autoadmin to complete the change.
  ///
  /// @param partitions the minimum partition count of new tables and indexes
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
