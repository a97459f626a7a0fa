package dev.evenkeel.data.model;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A table's state as a replica of a global table.
///
/// The state remains after all other replicas have left. The table is then regional again, but can
/// still notify a returning region of its removal.
///
/// @param self this replica in the latest definition that contained it
/// @param applied the generation whose shared settings the table has
/// @param settled the latest generation that is known to be in effect in every region
/// @param isProtected whether disassociation is rejected
public record GlobalTable(
    GlobalDefinition definition,
    GlobalDefinition.Replica self,
    Phase phase,
    long applied,
    long settled,
    boolean isProtected) {

  /// The stages of a replica's life.
  public enum Phase {
    /// The other replicas are sending their items.
    FILLING,
    /// The replica has all items, and is backfilling its global indexes.
    INDEXING,
    ACTIVE,
    /// The replica is leaving, and the other replicas have all its writes.
    DRAINED
  }

  /// Returns the state of a regional table that is about to get its first replica.
  public static GlobalTable first(GlobalDefinition definition) {
    return new GlobalTable(definition, definition.coordinator(), Phase.ACTIVE, 0, 0, true);
  }

  /// Whether the definition contains this replica.
  public boolean isMember() {
    GlobalDefinition.@Nullable Replica listed = definition.find(self.number());
    return listed != null && (!listed.isCreated() || listed.table() == self.table());
  }

  /// Whether the replica is from an earlier epoch of its region; see [#outdated].
  public boolean isOutdated() {
    return !isMember() && definition.generation() == 0;
  }

  /// Returns this replica in a new epoch of its region.
  ///
  /// The peers count on acknowledgements that it may have lost, so it is no longer a member. They
  /// still list it until an operator decides. Its definition therefore has generation 0, which no
  /// region adopts, and `applied` remembers the last real one.
  public GlobalTable outdated() {
    long last = definition.generation();
    return !isMember() || isRegional()
        ? this
        : new GlobalTable(
            definition.at(0, peers()),
            self.with(GlobalDefinition.Departure.NONE),
            Phase.ACTIVE,
            last,
            last,
            isProtected);
  }

  /// Makes an outdated replica a member again, without the replicas of some regions.
  public GlobalTable promoted(Collection<String> lost) {
    List<GlobalDefinition.Replica> all =
        Stream.concat(Stream.of(self), peers().stream())
            .sorted(Comparator.comparingInt(GlobalDefinition.Replica::number))
            .toList();
    return new GlobalTable(
        definition.at(applied, all).withoutLost(lost), self, phase, applied, settled, isProtected);
  }

  /// Whether all other replicas have left.
  public boolean isRegional() {
    return isMember() && definition.replicas().size() == 1;
  }

  public boolean isCoordinator() {
    return isMember() && definition.coordinator().number() == self.number();
  }

  public boolean isSettled() {
    return settled >= definition.generation();
  }

  public boolean isCreating() {
    return phase == Phase.FILLING || phase == Phase.INDEXING;
  }

  /// Returns the other replicas.
  public List<GlobalDefinition.Replica> peers() {
    return definition.replicas().stream().filter(each -> each.number() != self.number()).toList();
  }

  /// Returns a replica's status in the API.
  public Table.Status status(GlobalDefinition.Replica replica) {
    if (replica.number() == self.number()
        ? isCreating()
        : replica.added() > Math.max(settled, self.added())) {
      return Table.Status.CREATING;
    }
    // A replica that was declared lost before it had drained is kept, because it has unsent writes.
    return replica.departure() == GlobalDefinition.Departure.DELETE
            && (isMember() || phase == Phase.DRAINED)
        ? Table.Status.DELETING
        : isSettled() || !isMember() ? Table.Status.ACTIVE : Table.Status.UPDATING;
  }

  /// Returns what the partitions store, or null if the table is regional.
  public @Nullable Replication replication() {
    if (isRegional()) {
      return null;
    }
    Replication.Mode mode =
        phase == Phase.FILLING
            ? Replication.Mode.FILLING
            : isMember() && !self.isLeaving()
                ? Replication.Mode.WRITABLE
                : Replication.Mode.READ_ONLY;
    return new Replication(
        definition.id(),
        self.number(),
        definition.membership(),
        isMember() ? peers().stream().map(GlobalDefinition.Replica::number).toList() : List.of(),
        mode);
  }

  /// Adopts a definition, unless it is older than the current one or this replica has been removed.
  public GlobalTable with(GlobalDefinition next) {
    if (next.generation() <= definition.generation() || !isMember()) {
      return this;
    }
    GlobalDefinition.Replica own =
        Objects.requireNonNullElse(next.find(self.number()), self).withTable(self.table());
    return new GlobalTable(
        next,
        own,
        phase == Phase.DRAINED && !own.isLeaving() ? Phase.ACTIVE : phase,
        applied,
        settled,
        isProtected);
  }

  public GlobalTable with(Phase next) {
    return new GlobalTable(definition, self, next, applied, settled, isProtected);
  }

  /// Records that the table has the shared settings of the current definition.
  public GlobalTable withSettingsApplied() {
    return new GlobalTable(definition, self, phase, definition.generation(), settled, isProtected);
  }

  public GlobalTable withSettled(long generation) {
    return new GlobalTable(
        definition, self, phase, applied, Math.max(settled, generation), isProtected);
  }

  public GlobalTable withProtected(boolean next) {
    return new GlobalTable(definition, self, phase, applied, settled, next);
  }
}
