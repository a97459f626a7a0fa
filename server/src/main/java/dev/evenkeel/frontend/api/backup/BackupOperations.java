package dev.evenkeel.frontend.api.backup;

import dev.evenkeel.cluster.catalogue.BackupStore;
import dev.evenkeel.data.model.Backup;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.data.model.RecoveryWindow;
import dev.evenkeel.data.model.RetentionLimits;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.frontend.api.table.TableResolver;
import dev.evenkeel.frontend.api.table.TableService;
import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.platform.environment.Environment;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Creates the backup and point-in-time recovery operations, which run on virtual threads.
public final class BackupOperations {
  private BackupOperations() {}

  /// The archive that stores table backups.
  ///
  /// @param timeline returns the ID of the current timeline; blocks
  /// @param isFull whether any node has found the archive full
  /// @param ledger returns the partitioning of the transaction ledger
  /// @param time the regional clock that supplies commit timestamps
  /// @param windows returns the recovery window of a table with point-in-time recovery; blocks
  ///   briefly
  /// @param leaderMicros returns a commit time after those of all acknowledged writes, or 0 until
  ///   the cluster version allows a backup at one commit time; blocks
  /// @param catalogueLag returns how long a storage node may take to see a change of the catalogue
  public record Archive(
      BackupStore backups,
      Supplier<String> timeline,
      BooleanSupplier isFull,
      Supplier<Partitioning> ledger,
      Clock time,
      RetentionLimits retention,
      Function<Table, RecoveryWindow> windows,
      Latest latest,
      ToLongFunction<Table> leaderMicros,
      Supplier<Duration> catalogueLag) {
    public Backup.Moment at(long micros) {
      return Backup.Moment.of(timeline.get(), ledger.get(), micros);
    }
  }

  /// Defines the latest state of a table by log positions. Blocks.
  public interface Latest {
    /// Returns null if the archive is missing the last writes of a deleted table.
    Backup.@Nullable Moment of(Table table, RestorableTimes.Use use);
  }

  /// @param archive null if the region has no archive
  public static List<Operation> of(TableService service, @Nullable Archive archive) {
    Environment environment = service.environment();
    TableResolver tables = service.tables();
    BackupRules rules = new BackupRules(archive, tables.arns());
    RestoredTables restored = new RestoredTables(service);
    return Stream.of(
            new CreateBackup(environment, tables, rules, service.ids()),
            new DescribeBackup(rules),
            new ListBackups(tables, rules),
            new DeleteBackup(tables, rules),
            new RestoreTableFromBackup(environment.clock(), rules, restored),
            new DescribeContinuousBackups(tables, rules),
            new UpdateContinuousBackups(tables, rules),
            new RestoreTableToPointInTime(tables, rules, restored, service.ids()))
        .map(operation -> Operation.onVirtualThread(operation, environment.tasks()))
        .toList();
  }
}
