package dev.evenkeel.frontend.api.schema;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.SharedSettings;
import dev.evenkeel.data.model.TableCapacity;
import dev.evenkeel.data.model.TableSettings;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The one action in an UpdateTable request's `ReplicaUpdates`, validated with AWS's error
/// messages.
///
/// @param details the members of the action
public record ReplicaUpdate(Action action, String region, Members details) {
  private static final String INVALID = "One or more parameter values were invalid: ";

  private static final Structure.Builder READS = Structure.of("ProvisionedThroughputOverride");
  private static final Member<Long> READ_UNITS =
      READS.optional("ReadCapacityUnits", Shape.number(1));
  private static final Structure READS_SHAPE = READS.build();

  private static final Structure.Builder MAXIMUM = Structure.of("OnDemandThroughputOverride");
  private static final Member<Long> MAXIMUM_UNITS =
      MAXIMUM.optional("MaxReadRequestUnits", Shape.number());
  private static final Structure MAXIMUM_SHAPE = MAXIMUM.build();

  private static final Structure.Builder INDEX = Structure.of("ReplicaGlobalSecondaryIndex");
  private static final Member<String> INDEX_NAME =
      INDEX.required("IndexName", TableShapes.INDEX_NAME);
  private static final ReadMembers INDEX_READS = ReadMembers.declare(INDEX);
  private static final Structure INDEX_SHAPE = INDEX.build();

  private static final Settings CREATED =
      Settings.declare(Structure.of("CreateReplicationGroupMemberAction"));
  private static final Settings UPDATED =
      Settings.declare(Structure.of("UpdateReplicationGroupMemberAction"));

  private static final Structure.Builder UPDATE = Structure.of("ReplicationGroupUpdate");
  private static final Map<Action, Member<Members>> ACTIONS = actions();

  public static final Shape<List<Members>> LIST =
      Shape.list(UPDATE.build(), 1, TableShapes.UNBOUNDED);

  public enum Action {
    CREATE,
    UPDATE,
    DELETE,
    DISASSOCIATE
  }

  private record ReadMembers(Member<Members> provisioned, Member<Members> onDemand) {
    static ReadMembers declare(Structure.Builder input) {
      return new ReadMembers(
          input.optional("ProvisionedThroughputOverride", READS_SHAPE),
          input.optional("OnDemandThroughputOverride", MAXIMUM_SHAPE));
    }

    /// An override without units, or with a maximum of −1, returns to the shared value.
    void apply(
        Members given,
        String name,
        TableCapacity capacity,
        Map<String, SharedSettings.Reads> reads) {
      @Nullable Members units = given.get(provisioned);
      @Nullable Members maximum = given.get(onDemand);
      if (capacity.onDemand()
          ? units != null && units.has(READ_UNITS)
          : maximum != null && maximum.has(MAXIMUM_UNITS)) {
        throw ApiException.validation(
            INVALID
                + (capacity.onDemand() ? provisioned : onDemand).name()
                + " cannot be specified when BillingMode is "
                + capacity.mode());
      }
      long limit = maximum == null ? -1 : maximum.get(MAXIMUM_UNITS, -1L);
      if (limit < -1
          || limit == 0
          || Math.max(limit, units == null ? 0 : units.get(READ_UNITS, 0L))
              > CapacityRules.UNITS_MAX) {
        throw ApiException.validation(
            INVALID + "Requested read units for the replica are outside of valid range");
      }
      SharedSettings.Reads before = reads.getOrDefault(name, SharedSettings.Reads.SHARED);
      reads.put(
          name,
          new SharedSettings.Reads(
              units == null ? before.provisioned() : units.get(READ_UNITS, 0L),
              maximum == null ? before.maximum() : Math.max(0, limit)));
    }
  }

  private record Settings(
      Member<String> key,
      ReadMembers reads,
      Member<List<Members>> indexes,
      Member<String> tableClass,
      Structure shape) {
    static Settings declare(Structure.Builder input) {
      return new Settings(
          withRegion(input).optional("KMSMasterKeyId", Shape.string()),
          ReadMembers.declare(input),
          input.optional(
              "GlobalSecondaryIndexes", Shape.list(INDEX_SHAPE, 1, TableShapes.UNBOUNDED)),
          input.optional("TableClassOverride", TableShapes.TABLE_CLASS),
          input.build());
    }
  }

  private static Structure.Builder withRegion(Structure.Builder action) {
    action.required("RegionName", Shape.string());
    return action;
  }

  private static Map<Action, Member<Members>> actions() {
    Structure.Builder leave = withRegion(Structure.of("DisassociateReplicationGroupMemberAction"));
    leave.required("DisassociationMode", Shape.enumeration("WAIT_FOR_REPLICATION"));
    Map<Action, Member<Members>> actions = new EnumMap<>(Action.class);
    actions.put(Action.CREATE, UPDATE.optional("Create", CREATED.shape));
    actions.put(Action.UPDATE, UPDATE.optional("Update", UPDATED.shape));
    actions.put(
        Action.DELETE,
        UPDATE.optional(
            "Delete", withRegion(Structure.of("DeleteReplicationGroupMemberAction")).build()));
    actions.put(Action.DISASSOCIATE, UPDATE.optional("Disassociate", leave.build()));
    return actions;
  }

  /// Returns all actions, without validating them.
  public static List<ReplicaUpdate> all(List<Members> updates) {
    List<ReplicaUpdate> all = new ArrayList<>();
    for (Members update : updates) {
      ACTIONS.forEach((action, member) -> {
        @Nullable Members details = update.get(member);
        if (details != null) {
          all.add(
              new ReplicaUpdate(
                  action, Objects.requireNonNull(details.text("RegionName")), details));
        }
      });
    }
    return all;
  }

  /// @throws ApiException a ValidationException unless there is exactly one action, for a suitable
  ///   region
  public static ReplicaUpdate only(List<Members> updates, String ownRegion) {
    List<ReplicaUpdate> all = all(updates);
    if (all.isEmpty()) {
      throw ApiException.validation(
          "There are no actions specified in the Replica Update Action of the request.");
    }
    if (all.size() > 1) {
      throw ApiException.validation(
          "Update table operation with more than one create or delete replica actions not allowed");
    }
    ReplicaUpdate update = all.getFirst();
    boolean isOwn = update.region.equals(ownRegion);
    if (isOwn && (update.action == Action.CREATE || update.action == Action.DELETE)) {
      throw ApiException.validation(
          "Cannot add or delete the local region through ReplicaUpdates. Use CreateTable, DeleteTable, or UpdateTable as required.");
    }
    if (!isOwn && update.action == Action.DISASSOCIATE) {
      throw ApiException.validation(
          "Only the local replica can be disassociated; send the request to " + update.region);
    }
    return update;
  }

  /// Returns the replica's overrides after a Create or Update action.
  public SharedSettings.Overrides overrides(
      SharedSettings.Overrides before, SharedSettings shared) {
    Settings members = action == Action.CREATE ? CREATED : UPDATED;
    UnsupportedParameters.reject(details, members.key);
    if (action == Action.UPDATE
        && Stream.of(
                members.reads.provisioned,
                members.reads.onDemand,
                members.indexes,
                members.tableClass)
            .noneMatch(details::has)) {
      throw ApiException.validation(
          "There are no actions specified in the Replica Update Action of the request.");
    }
    Map<String, SharedSettings.Reads> reads = new TreeMap<>(before.reads());
    members.reads.apply(details, SharedSettings.Overrides.TABLE, shared.capacity(), reads);
    for (Members index : details.get(members.indexes, List.of())) {
      SharedSettings.@Nullable Index known = shared.index(index.need(INDEX_NAME));
      if (known == null) {
        throw ApiException.validation(
            INVALID + "The table has no global secondary index " + index.need(INDEX_NAME));
      }
      INDEX_READS.apply(index, known.name(), known.capacity(), reads);
    }
    reads.values().removeIf(SharedSettings.Reads.SHARED::equals);
    @Nullable String tableClass = details.get(members.tableClass);
    return new SharedSettings.Overrides(
        reads,
        tableClass == null ? before.tableClass() : TableSettings.TableClass.valueOf(tableClass));
  }
}
