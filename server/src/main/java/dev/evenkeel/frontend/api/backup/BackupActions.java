package dev.evenkeel.frontend.api.backup;

import dev.evenkeel.cluster.catalogue.BackupStore;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.frontend.api.table.TableService;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/// Creates backups for the server itself, by the same rules as the API. Methods block.
public final class BackupActions {
  private final BackupRules rules;
  private final CreateBackup creation;

  public BackupActions(TableService service, BackupOperations.@Nullable Archive archive) {
    this.rules = new BackupRules(archive, service.tables().arns());
    this.creation = new CreateBackup(service.environment(), service.tables(), rules, service.ids());
  }

  /// @throws dev.evenkeel.data.model.ApiException if there is no archive
  public BackupStore store() {
    return rules.requireArchive().backups();
  }

  /// @param newId returns the ID for a creation time
  public void create(Table table, String name, LongFunction<String> newId) {
    var _ = creation.create(table, name, newId);
  }
}
