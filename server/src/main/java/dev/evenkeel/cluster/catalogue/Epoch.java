package dev.evenkeel.cluster.catalogue;

import dev.evenkeel.cluster.catalogue.SystemRecord.Codec;
import org.jspecify.annotations.Nullable;

/// One unbroken stretch of a cluster's history, stored in the system item `epoch`.
///
/// A recovery or a copy of the data directories forgets things that the outside world has seen. The
/// cluster then continues only in a new epoch, so that nothing it once said gets a second meaning.
///
/// ```
///            evidence of a copy            `evenkeel fork`
/// running ──────────────────────▶ stopped ─────────────────▶ pending ──▶ running, in the next epoch
///    ▲                               │                          ▲
///    └─── `evenkeel fork --moved` ───┘       `evenkeel recover` ┘
/// ```
///
/// @param number counts the epochs before this one
/// @param id random, because two copies may fork from the same epoch. Empty for the first epoch.
/// @param parent the ID of the previous epoch
/// @param sinceMillis when the epoch began. It also labels the streams that it has replaced.
/// @param isPending whether the catalogue may still lack the epoch's changes
/// @param evidence why the cluster is stopped, or null if it may run
public record Epoch(
    long number,
    String id,
    String parent,
    Reason reason,
    long sinceMillis,
    boolean isPending,
    @Nullable Evidence evidence) {
  public static final String KEY = "epoch";
  public static final Epoch FIRST = new Epoch(0, "", "", Reason.BOOTSTRAP, 0, false, null);

  private static final Codec<Epoch> CODEC = new Codec<>(Epoch::encode, Epoch::decode);

  /// Why an epoch began. Stored by name.
  public enum Reason {
    BOOTSTRAP,
    /// `evenkeel recover` has formed the cluster from some of its nodes.
    RECOVERY,
    /// An earlier copy has taken the place of the cluster.
    PUT_BACK,
    /// A copy runs beside the cluster.
    CLONE,
    /// A single process was copied together with its archive and any regions that it replicates to.
    SELF_CONTAINED_COPY
  }

  /// What shows that a cluster is a copy. Stored by name.
  public enum Evidence {
    /// The directories are not those of the last start.
    FILES,
    /// The archive has history that the cluster did not write.
    ARCHIVE,
    /// A paired region has seen history that the cluster does not have.
    PEER
  }

  public static SystemRecord<Epoch> in(SystemTable items) {
    return new SystemRecord<>(items, KEY, CODEC);
  }

  /// Returns the epoch that follows this one.
  public Epoch next(String nextId, Reason why, long millis) {
    return new Epoch(number + 1, nextId, id, why, millis, true, null);
  }

  public Epoch begun() {
    return new Epoch(number, id, parent, reason, sinceMillis, false, evidence);
  }

  /// @param next null lets the cluster continue in this epoch
  public Epoch with(@Nullable Evidence next) {
    return new Epoch(number, id, parent, reason, sinceMillis, isPending, next);
  }

  private ItemFields encode() {
    return new ItemFields()
        .put("number", number)
        .put("id", id)
        .put("parent", parent)
        .put("reason", reason.name())
        .put("since", sinceMillis)
        .put("pending", isPending)
        .put("evidence", evidence == null ? null : evidence.name());
  }

  private static Epoch decode(ItemFields item) {
    return new Epoch(
        item.number("number"),
        item.text("id"),
        item.text("parent"),
        Reason.valueOf(item.text("reason")),
        item.number("since"),
        item.bool("pending"),
        item.optional("evidence", it -> Evidence.valueOf(ItemFields.asText(it))));
  }
}
