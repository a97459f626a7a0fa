package dev.evenkeel.frontend.api.backup;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Backup;
import dev.evenkeel.data.model.RetentionLimits;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableSettings;
import dev.evenkeel.frontend.api.Arns;
import dev.evenkeel.frontend.api.wire.Shape;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Validation and lookups shared by the backup operations.
///
/// @param archive null if the region has no archive
record BackupRules(BackupOperations.@Nullable Archive archive, Arns arns) {
  static final String NO_ARCHIVE =
      "This region has no archive for backups: start its nodes with --archive";

  static final Shape<String> ARN = Shape.string(37, 1024);
  static final Shape<String> NAME = Shape.name(3, 255);

  private static final Pattern BACKUP_ARN = Pattern.compile("arn:.+:table/[^/]+/backup/([^/]+)");

  /// @throws ApiException a ValidationException if the region has no archive
  BackupOperations.Archive requireArchive() {
    if (archive == null) {
      throw ApiException.validation(NO_ARCHIVE);
    }
    return archive;
  }

  /// Returns the table's recovery settings, or null if recovery is disabled or the region currently
  /// has no archive.
  TableSettings.@Nullable Recovery recovery(Table table) {
    return archive == null ? null : table.settings().recovery();
  }

  RetentionLimits retention() {
    return requireArchive().retention();
  }

  /// Returns all current backups, oldest first.
  List<Backup> all() {
    return archive == null ? List.of() : archive.backups().all();
  }

  /// @throws ApiException a BackupNotFoundException if the backup does not exist or has failed
  Backup byArn(String arn) {
    Matcher matcher = BACKUP_ARN.matcher(arn);
    if (!matcher.matches()) {
      throw ApiException.validation("Invalid Backup ARN");
    }
    @Nullable Backup backup = archive == null ? null : archive.backups().find(matcher.group(1));
    if (backup != null && backup.hasFailed() && backup.arn().equals(arn)) {
      // The API has no status for this. An error ends every loop that waits for the backup.
      throw ApiException.of(
          ApiException.Kind.BACKUP_NOT_FOUND, "Backup failed: " + arn + ": " + backup.problem());
    }
    if (backup == null
        || backup.moment() != null
        || backup.state() == Backup.State.DELETED
        || !backup.arn().equals(arn)) {
      throw notFound(arn);
    }
    return backup;
  }

  /// Rejects the source of a restore if it is in another region. A backup keeps its ARN if this
  /// region is renamed.
  void requireLocal(String source) {
    if (arns.isInOtherRegion(source)
        && all().stream().noneMatch(each -> each.arn().equals(source))) {
      throw ApiException.validation(
          "Restoring into another region is not supported by this version of Evenkeel; restore "
              + source
              + " in its own region, then add a replica in "
              + arns.region());
    }
  }

  static ApiException notFound(String arn) {
    return ApiException.of(ApiException.Kind.BACKUP_NOT_FOUND, "Backup not found: " + arn);
  }
}
