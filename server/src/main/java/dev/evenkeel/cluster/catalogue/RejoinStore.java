package dev.evenkeel.cluster.catalogue;

import dev.evenkeel.cluster.catalogue.SystemRecord.Codec;
import dev.evenkeel.cluster.catalogue.SystemRecord.Stored;
import dev.evenkeel.data.model.ResourceMetadata;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableSettings;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Keeps the local settings of an outdated replica until its successor has been created, in the
/// system item `replica-rejoin/<table name>`. Methods block.
public record RejoinStore(SystemTable items) {
  private static final String PREFIX = "replica-rejoin/";
  private static final Codec<Kept> CODEC = new Codec<>(Kept::encode, Kept::decode);

  /// @param id the ID of the global table
  /// @param recoveryDays 0 without point-in-time recovery
  private record Kept(
      long id, ResourceMetadata metadata, boolean isDeletionProtected, int recoveryDays) {
    ItemFields encode() {
      return new ItemFields()
          .put("id", id)
          .putTexts("tags", metadata.tags())
          .put("policy", metadata.policy(), TableItem::policy)
          .put("protected", isDeletionProtected)
          .put("recovery", recoveryDays);
    }

    static Kept decode(ItemFields item) {
      return new Kept(
          item.number("id"),
          new ResourceMetadata(item.texts("tags"), item.optional("policy", TableItem::policy)),
          item.bool("protected"),
          (int) item.number("recovery"));
    }
  }

  public void save(Table outdated) {
    TableSettings.@Nullable Recovery recovery = outdated.settings().recovery();
    Kept kept =
        new Kept(
            id(outdated),
            new ResourceMetadata(outdated.tags(), outdated.policy()),
            outdated.settings().deletionProtected(),
            recovery == null ? 0 : recovery.days());
    if (record(outdated.name()).replace(record(outdated.name()).read(), kept) == null) {
      save(outdated);
    }
  }

  public boolean has(String table) {
    return record(table).get() != null;
  }

  /// Returns a new replica with the settings of its predecessor, if it had one.
  public Table applyTo(Table created) {
    @Nullable Kept kept = record(created.name()).get();
    if (kept == null || kept.id != id(created)) {
      return created;
    }
    TableSettings.@Nullable Recovery recovery =
        kept.recoveryDays == 0
            ? null
            : new TableSettings.Recovery(kept.recoveryDays, created.identity().createdMillis());
    return created
        .withTags(kept.metadata.tags())
        .withPolicy(kept.metadata.policy())
        .withSettings(
            it -> it.withDeletionProtected(kept.isDeletionProtected).withRecovery(recovery));
  }

  public void remove(String table) {
    @Nullable Stored<Kept> seen = record(table).read();
    if (seen != null) {
      record(table).delete(seen);
    }
  }

  private static long id(Table replica) {
    return Objects.requireNonNull(replica.derivedState().global()).definition().id();
  }

  private SystemRecord<Kept> record(String table) {
    return new SystemRecord<>(items, PREFIX + table, CODEC);
  }
}
