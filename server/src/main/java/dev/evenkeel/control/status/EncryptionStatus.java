package dev.evenkeel.control.status;

import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.cluster.catalogue.TableSelection;
import dev.evenkeel.data.admin.StatusReport;
import dev.evenkeel.platform.encryption.EncryptedStore;
import dev.evenkeel.platform.encryption.EncryptionKey;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Reports what this process encrypts, and warns if tables claim more.
public final class EncryptionStatus {
  private final Options options;
  private final BooleanSupplier hasAccessKeys;
  private final TableSelection claiming;

  /// Where a cluster keeps its items.
  public enum Storage {
    MEMORY,
    /// The archive is inside the data directory too.
    DATA_DIRECTORY,
    DATA_DIRECTORY_AND_ARCHIVE
  }

  /// @param archive null if the process has no archive
  /// @param hasEncryptedVolumes what the operator has declared
  public record Options(
      @Nullable EncryptedStore archive, boolean hasEncryptedVolumes, Storage storage) {
    /// Describes where items are stored in plain form, or returns an empty string.
    public String gaps() {
      if (storage == Storage.MEMORY) {
        return "";
      }
      List<String> gaps = new ArrayList<>();
      if (storage == Storage.DATA_DIRECTORY_AND_ARCHIVE && writingKey().isEmpty()) {
        gaps.add("the archive has no active key (--encryption-keys)");
      }
      if (!hasEncryptedVolumes) {
        gaps.add("the volumes are not declared as encrypted (--encrypted-volumes)");
      }
      return String.join(", and ", gaps);
    }

    /// Returns the ID of the key for new objects, or an empty string if they are plain.
    public String writingKey() {
      @Nullable EncryptionKey key = archive == null ? null : archive.writingKey();
      return key == null ? "" : key.id();
    }

    /// See [EncryptedStore#problem].
    public String problem() {
      return archive == null ? "" : archive.problem();
    }
  }

  public EncryptionStatus(Options options, Catalogue catalogue, BooleanSupplier hasAccessKeys) {
    this.options = options;
    this.hasAccessKeys = hasAccessKeys;
    this.claiming = catalogue.select(table -> table.settings().keyed());
  }

  /// Writes the status into the current object.
  StatusReport.Encryption describe() {
    String key = options.writingKey();
    return new StatusReport.Encryption(key, options.hasEncryptedVolumes, warning());
  }

  /// No request can create such a table, but a restore, another region or an earlier release can.
  private String warning() {
    String gaps = options.gaps();
    return claiming.tables().stream()
        .filter(_ -> !gaps.isEmpty() && hasAccessKeys.getAsBoolean())
        .findFirst()
        .map(table -> "table " + table.name() + " reports encryption, but " + gaps)
        .orElse("");
  }
}
