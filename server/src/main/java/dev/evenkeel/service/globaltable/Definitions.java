package dev.evenkeel.service.globaltable;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.GlobalDefinition;
import dev.evenkeel.data.model.GlobalTable;
import dev.evenkeel.data.model.SharedSettings;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.service.globaltable.peer.PairedRegion;
import dev.evenkeel.service.globaltable.peer.PeerClient;
import dev.evenkeel.service.globaltable.peer.PeerMessage;
import dev.evenkeel.service.globaltable.peer.ScalingSetting;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Changes the definition of a global table on behalf of a client or an operator. The coordinator
/// accepts one change at a time, and only while every region is reachable. Methods block.
///
/// Each method takes the table as the caller has validated it, and fails if it has changed since.
public final class Definitions {
  private final RegionContext region;
  private final Exchanges exchanges;

  private final StatusStore statuses;
  private final ReplicaScaling scaling;

  Definitions(
      RegionContext region, Exchanges exchanges, StatusStore statuses, ReplicaScaling scaling) {
    this.statuses = statuses;
    this.scaling = scaling;
    this.region = region;
    this.exchanges = exchanges;
  }

  /// Adds a replica in a paired region. A regional table becomes global, and gets a stream if it
  /// has none.
  public void add(Table table, String name, SharedSettings.Overrides overrides) {
    @Nullable PairedRegion peer = region.client().pairing().find(name);
    if (peer == null) {
      throw ApiException.validation(
          "Region "
              + name
              + " is not paired with "
              + region.self().region()
              + "; see 'evenkeel peers'");
    }
    @Nullable GlobalTable global = table.global();
    List<String> others =
        global == null
            ? List.of()
            : global.peers().stream().map(GlobalDefinition.Replica::region).toList();
    if (others.size() + 1 >= GlobalDefinition.REPLICAS_MAX) {
      throw ApiException.of(
          ApiException.Kind.LIMIT_EXCEEDED,
          "Subscriber limit exceeded: A global table can have at most "
              + GlobalDefinition.REPLICAS_MAX
              + " replicas");
    }
    if (global != null && global.isMember() && !global.isSettled()) {
      throw addingInUse();
    }
    if (others.contains(name)) {
      throw nameTaken(table.name());
    }
    if (!table.settings().capacity().onDemand()) {
      requireAutoScaling(table);
    }
    PeerClient.orFail(
        name,
        () ->
            region
                .client()
                .call(peer, new PeerMessage.Probe(table.name(), others), PeerMessage.Done.class));
    if (global != null) {
      propose(table, global, global.definition().plus(name, peer.regionId(), overrides));
      return;
    }
    statuses.delete(table.id());
    GlobalTable alone = alone(table);
    GlobalTable next =
        alone.with(alone.definition().plus(name, peer.regionId(), overrides)).withSettingsApplied();
    long now = region.time().wallMillis();
    // The partitions must have dropped the versions of an earlier membership.
    if (!table.derivedState().isConfigured()
        || !region
            .catalogue()
            .replace(
                table,
                table
                    .withDerivedState(state ->
                        ReplicaSettings.withStream(state, next.definition().settings(), now))
                    .withGlobal(next))) {
      throw addingInUse();
    }
  }

  private static ApiException addingInUse() {
    return ApiException.of(
        ApiException.Kind.RESOURCE_IN_USE,
        "The resource which you are attempting to change is in use.");
  }

  private void requireAutoScaling(Table table) {
    for (ScalingSetting setting : scaling.changeLocally(table, List.of())) {
      if (setting.writes() && (setting.target() == null || setting.target().policy() == null)) {
        throw ApiException.validation(
            (setting.index().isEmpty() ? "Table" : "GSI")
                + " write capacity should either be Pay-Per-Request or AutoScaled.");
      }
    }
  }

  /// Returns the state of a regional table as the only replica of a global table.
  private GlobalTable alone(Table table) {
    @Nullable GlobalTable former = table.derivedState().global();
    if (former == null) {
      return GlobalTable.first(
          GlobalDefinition.of(
              region.random().getAsLong(), region.self().region(), region.self().id(), table));
    }
    return former.with(
        former
            .definition()
            .with(SharedSettings.of(table), false)
            .overriding(former.self(), SharedSettings.Overrides.NONE));
  }

  static ApiException nameTaken(String table) {
    return ApiException.validation(
        "Failed to create a the new replica of table with name: ‘"
            + table
            + "’ because one or more replicas already existed as tables.");
  }

  /// Makes the next generation take effect, at the coordinator and then here.
  public void propose(Table table, GlobalTable global, GlobalDefinition next) {
    if (!global.isMember()) {
      throw ApiException.validation(
          "Table "
              + table.name()
              + (global.isOutdated()
                  ? " is outdated; run 'evenkeel replicas rejoin'"
                  : " has been removed from its global table; delete it or disassociate it"));
    }
    if (!global.isSettled()) {
      throw inUse(table);
    }
    if (global.isCoordinator()) {
      commit(table, next);
    } else {
      GlobalDefinition.Replica coordinator = global.definition().coordinator();
      PeerMessage request =
          new PeerMessage.Propose(PeerClient.link(table.name(), global, coordinator), next);
      PeerClient.orFail(
          coordinator.region(),
          () -> region.client().call(coordinator, request, PeerMessage.Done.class));
      region.change(table, own -> own.with(next));
    }
  }

  /// Issues a generation as the coordinator. The proposer has seen that the previous one is
  /// settled.
  void commit(Table table, GlobalDefinition next) {
    GlobalTable global = Objects.requireNonNull(table.derivedState().global());
    if (global.definition().equals(next)) {
      return;
    }
    checkNotProtected(global.self(), table.settings().deletionProtected(), next);
    List<Exchanges.Result> results = exchanges.withAll(table, global);
    for (Exchanges.Result result : results) {
      if (!(result.response() instanceof PeerMessage.State state)) {
        throw unreachable(result);
      }
      checkNotProtected(result.peer(), state.isDeletionProtected(), next);
    }
    requireUpToDate(results);
    region.change(
        table,
        own -> {
          if (!own.isCoordinator()
              || own.definition().id() != next.id()
              || own.definition().generation() + 1 != next.generation()) {
            throw inUse(table);
          }
          return own.with(next);
        });
  }

  /// @throws ApiException unless every region responds and has the settled definition
  void requireComplete(Table table, GlobalTable global) {
    List<Exchanges.Result> results = exchanges.withAll(table, global);
    results.forEach(Definitions::require);
    requireUpToDate(results);
    if (!global.isSettled()
        || results.stream()
            .anyMatch(result -> !require(result).definition().equals(global.definition()))) {
      throw inUse(table);
    }
  }

  private static void requireUpToDate(List<Exchanges.Result> results) {
    for (Exchanges.Result result : results) {
      if (result.isOutdated()) {
        throw ApiException.of(
            ApiException.Kind.RESOURCE_IN_USE,
            "The global table cannot be changed: " + result.problem());
      }
    }
  }

  private static void checkNotProtected(
      GlobalDefinition.Replica replica, boolean isProtected, GlobalDefinition next) {
    GlobalDefinition.@Nullable Replica after = next.find(replica.number());
    if (isProtected && after != null && after.departure() == GlobalDefinition.Departure.DELETE) {
      throw ApiException.validation(
          "Cannot delete the replica in "
              + replica.region()
              + " as it is currently protected against deletion. Disable deletion protection first.");
    }
  }

  /// Removes the replicas of regions that will not return. Every other region must be reachable.
  ///
  /// @return false if no complete replica remains. This replica is then removed instead, which
  ///   keeps its items readable without presenting them as the whole table.
  public boolean removeLost(Table table, List<String> lost) {
    @Nullable GlobalTable seen = table.global();
    if (seen == null || !seen.isMember()) {
      throw ApiException.validation(
          "Table " + table.name() + " is not a replica of a global table");
    }
    for (String name : lost) {
      if (seen.peers().stream().noneMatch(peer -> peer.region().equals(name))) {
        throw ApiException.validation("Table " + table.name() + " has no other replica in " + name);
      }
    }
    Survivors survivors = survey(table, seen, lost);
    GlobalDefinition latest = survivors.latest;
    if (!survivors.isComplete) {
      GlobalTable removed =
          seen.with(latest.withoutLost(List.of(seen.self().region())))
              .with(GlobalTable.Phase.ACTIVE);
      if (!region.catalogue().replace(table, table.withGlobal(removed))) {
        throw inUse(table);
      }
      return false;
    }
    boolean isRemoved = latest.replicas().stream().noneMatch(each -> lost.contains(each.region()));
    install(table, seen.with(isRemoved ? latest : latest.withoutLost(lost)), survivors.outdated);
    return true;
  }

  /// Replaces a peer's outdated replica with a new one in the same region. Both happen in one
  /// generation, so that only a region that is still listed can add itself.
  void readmit(Table table, int number) {
    GlobalTable seen = Objects.requireNonNull(table.global());
    String name = Objects.requireNonNull(seen.definition().find(number)).region();
    Survivors survivors = survey(table, seen, List.of(name));
    GlobalDefinition.@Nullable Replica former = survivors.latest.find(number);
    if (former == null || !survivors.isComplete) {
      throw inUse(table);
    }
    GlobalDefinition next =
        survivors
            .latest
            .withoutLost(List.of(name))
            .plus(name, former.regionId(), former.overrides());
    install(
        table,
        seen.with(next),
        Stream.concat(survivors.outdated.stream(), Stream.of(name)).toList());
  }

  /// @param latest the highest generation that any survivor has
  /// @param isComplete whether any survivor has been filled
  /// @param outdated the regions that are listed, but cannot adopt a definition until they rejoin
  private record Survivors(GlobalDefinition latest, boolean isComplete, List<String> outdated) {}

  /// Collects the latest definition, so that a removal follows everything that the survivors have.
  private Survivors survey(Table table, GlobalTable seen, List<String> lost) {
    boolean isComplete = seen.phase() != GlobalTable.Phase.FILLING;
    GlobalDefinition latest = seen.definition();
    List<String> outdated = new ArrayList<>();
    for (GlobalDefinition.Replica peer : seen.peers()) {
      if (!lost.contains(peer.region())) {
        Exchanges.Result result = exchanges.with(peer, table, seen);
        if (result.isOutdated()) {
          outdated.add(peer.region());
        } else {
          GlobalTable theirs = require(result);
          isComplete |= theirs.phase() != GlobalTable.Phase.FILLING;
          latest =
              theirs.definition().generation() > latest.generation() ? theirs.definition() : latest;
        }
      }
    }
    return new Survivors(latest, isComplete, outdated);
  }

  /// Sends a definition to its replicas in order, and adopts it last. Of two concurrent removals,
  /// only the first to reach a common survivor can complete.
  private void install(Table table, GlobalTable next, List<String> skipped) {
    for (GlobalDefinition.Replica peer : next.peers()) {
      if (skipped.contains(peer.region())) {
        continue;
      }
      GlobalDefinition theirs = require(exchanges.with(peer, table, next)).definition();
      boolean isLater =
          theirs.generation() > next.definition().generation()
              && theirs.find(next.self().number()) != null;
      if (!theirs.equals(next.definition()) && !isLater) {
        throw inUse(table);
      }
    }
    region.change(table, own -> own.with(next.definition()));
  }

  private static GlobalTable require(Exchanges.Result result) {
    if (result.response() instanceof PeerMessage.State state) {
      return state.global();
    }
    throw unreachable(result);
  }

  private static ApiException unreachable(Exchanges.Result result) {
    return ApiException.of(
        ApiException.Kind.RESOURCE_IN_USE,
        "A global table cannot be changed while its replica in "
            + result.peer().region()
            + " is unreachable: "
            + result.problem()
            + ". If the region is lost, see 'evenkeel replicas remove-lost --help'");
  }

  private static ApiException inUse(Table table) {
    return ApiException.of(
        ApiException.Kind.RESOURCE_IN_USE,
        "Attempt to change a resource which is still in use: Table is being updated: "
            + table.name());
  }
}
