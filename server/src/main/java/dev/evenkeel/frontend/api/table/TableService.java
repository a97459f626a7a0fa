package dev.evenkeel.frontend.api.table;

import dev.evenkeel.cluster.catalogue.TableStatistics;
import dev.evenkeel.frontend.api.schema.EncryptionRules;
import dev.evenkeel.frontend.api.schema.InitialPartitions;
import dev.evenkeel.platform.environment.Environment;
import java.util.function.Supplier;

/// Dependencies shared by the table and backup operations.
public final class TableService {
  private final Environment environment;
  private final TableResolver tables;
  private final TableJson json;
  private final TableWaiter waiter;
  private final InitialPartitions partitions;
  private final ResourceIds ids;
  private final TableQuotas quotas;
  private final EncryptionRules encryption;
  private final StreamStarts streamStarts;

  /// Creates the service.
  ///
  /// @param partitions the minimum partition count of new tables and indexes
  public TableService(
      Environment environment,
      TableResolver tables,
      TableStatistics statistics,
      TableWaiter waiter,
      Supplier<Integer> partitions,
      TableQuotas quotas,
      EncryptionRules encryption,
      StreamStarts streamStarts) {
    this.streamStarts = streamStarts;
    this.encryption = encryption;
    this.quotas = quotas;
    this.environment = environment;
    this.tables = tables;
    this.json = new TableJson(statistics, environment.clock(), tables.arns());
    this.waiter = waiter;
    this.partitions = new InitialPartitions(partitions);
    this.ids = new ResourceIds(environment);
  }

  public Environment environment() {
    return environment;
  }

  public TableResolver tables() {
    return tables;
  }

  public ResourceIds ids() {
    return ids;
  }

  public TableJson json() {
    return json;
  }

  public TableWaiter waiter() {
    return waiter;
  }

  public InitialPartitions partitions() {
    return partitions;
  }

  public EncryptionRules encryption() {
    return encryption;
  }

  StreamStarts streamStarts() {
    return streamStarts;
  }

  public TableQuotas quotas() {
    return quotas;
  }
}
