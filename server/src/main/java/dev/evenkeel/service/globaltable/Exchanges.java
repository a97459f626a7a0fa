package dev.evenkeel.service.globaltable;

import dev.evenkeel.cluster.catalogue.RejoinStore;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.GlobalDefinition;
import dev.evenkeel.data.model.GlobalTable;
import dev.evenkeel.data.model.InternalTable;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableSchema;
import dev.evenkeel.service.globaltable.peer.PairedRegion;
import dev.evenkeel.service.globaltable.peer.PeerClient;
import dev.evenkeel.service.globaltable.peer.PeerMessage;
import dev.evenkeel.service.globaltable.peer.RegionReport;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// Spreads definitions and reports between regions. Both sides of an exchange adopt the higher
/// generation, but only from a region that they count as a replica. Methods block.
final class Exchanges {
  private final RegionContext region;
  private final StatusStore statuses;
  private final RejoinStore rejoins;

  /// The result of an exchange with one peer.
  ///
  /// @param response `State` or `Absent`; null if the exchange has failed
  /// @param problem why there is no state, or that the peer is outdated; otherwise empty
  /// @param clockAheadMicros the least by which the peer's clock is ahead; negative if it is behind
  record Result(
      GlobalDefinition.Replica peer,
      @Nullable PeerMessage response,
      String problem,
      long clockAheadMicros) {
    PeerMessage.@Nullable State state() {
      return response instanceof PeerMessage.State state ? state : null;
    }

    boolean isOutdated() {
      return response instanceof PeerMessage.State state && state.report().isOutdated();
    }

    boolean isAbsent() {
      return response instanceof PeerMessage.Absent;
    }
  }

  Exchanges(RegionContext region, StatusStore statuses, RejoinStore rejoins) {
    this.region = region;
    this.statuses = statuses;
    this.rejoins = rejoins;
  }

  /// Exchanges with all peers at once, and adopts what they return.
  List<Result> withAll(Table table, GlobalTable global) {
    List<CompletableFuture<Result>> pending = new ArrayList<>();
    for (GlobalDefinition.Replica peer : global.peers()) {
      CompletableFuture<Result> result = new CompletableFuture<>();
      region
          .environment()
          .tasks()
          .fork("global-exchange", () -> result.complete(with(peer, table, global)));
      pending.add(result);
    }
    List<Result> results = pending.stream().map(CompletableFuture::join).toList();
    if (global.isMember() && isOvertaken(table, global, results)) {
      throw region.stopAsCopy();
    }
    for (Result result : results) {
      if (result.response instanceof PeerMessage.State state) {
        adopt(table, result.peer.number(), state.global());
      }
    }
    return results;
  }

  /// Whether a peer's floor rests on a report that this region has lost. That reveals a copy of
  /// running nodes, which has all the runs of its original.
  private boolean isOvertaken(Table table, GlobalTable global, List<Result> results) {
    RegionReport own = statuses.read(table).report();
    return results.stream()
        .anyMatch(result ->
            result.response instanceof PeerMessage.State state
                && state.global().definition().find(global.self().number()) != null
                && !state.report().isOutdated()
                && own.isOvertakenBy(state.report()));
  }

  static String outdatedProblem(String region) {
    return "the replica in "
        + region
        + " is outdated, because that region was recovered or put back; run 'evenkeel replicas rejoin' there";
  }

  /// Sends a state to one peer. Adopts nothing.
  Result with(GlobalDefinition.Replica peer, Table table, GlobalTable global) {
    PeerMessage.Exchange request =
        new PeerMessage.Exchange(
            PeerClient.link(table.name(), global, peer),
            global,
            table.schema().partitioning().count());
    try {
      long before = region.time().wallMicros();
      PeerMessage response = region.client().call(peer, request, PeerMessage.class);
      // A table that a late request has created again is not the replica.
      if (response instanceof PeerMessage.State state
          && (!peer.isCreated() || peer.table() == state.global().self().table())) {
        long nearest =
            Math.clamp(state.wallMicros(), before, Math.max(before, region.time().wallMicros()));
        String problem = state.report().isOutdated() ? outdatedProblem(peer.region()) : "";
        return new Result(peer, state, problem, state.wallMicros() - nearest);
      }
      return new Result(
          peer,
          response instanceof PeerMessage.Absent ? response : new PeerMessage.Absent(false),
          peer.region()
              + " does not have the replica; if it was recovered or put back, run 'evenkeel replicas rejoin' there",
          0);
    } catch (IOException | ApiException e) {
      return new Result(peer, null, String.valueOf(e.getMessage()), 0);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return new Result(peer, null, "the node is shutting down", 0);
    }
  }

  private Table adopt(Table table, int sender, GlobalTable theirs) {
    return region.change(
        table,
        own -> {
          if (own.definition().find(sender) == null
              || own.definition().id() != theirs.definition().id()) {
            return own;
          }
          GlobalTable next = own.with(theirs.definition());
          return next.definition().equals(theirs.definition()) && next.applied() >= theirs.settled()
              ? next.withSettled(theirs.settled())
              : next;
        });
  }

  /// Serves an exchange that a peer has started.
  PeerMessage respond(PairedRegion sender, PeerMessage.Exchange request) {
    PeerMessage.Link link = request.link();
    GlobalDefinition definition = request.sender().definition();
    if (!request.sender().self().regionId().equals(sender.regionId())
        || definition.id() != link.id()) {
      throw ApiException.validation("the exchange does not come from a replica of " + link.table());
    }
    region.refresher().catchUp();
    @Nullable Table table = region.catalogue().find(link.table());
    if (table == null) {
      create(request);
      table = region.catalogue().find(link.table());
    }
    @Nullable GlobalTable own = table == null ? null : table.derivedState().global();
    if (table == null || table.status() == Table.Status.DELETING) {
      return new PeerMessage.Absent(false);
    }
    if (own == null
        || own.definition().id() != link.id()
        || own.self().number() != link.receiver()) {
      // An empty replica from an earlier generation deletes itself, and an outdated one rejoins.
      return new PeerMessage.Absent(
          own == null
              || own.definition().id() != link.id()
              || (own.phase() != GlobalTable.Phase.FILLING && !own.isOutdated()));
    }
    GlobalDefinition.@Nullable Replica listed = own.definition().find(link.sender());
    Table adopted =
        listed != null && listed.regionId().equals(sender.regionId())
            ? adopt(table, link.sender(), request.sender())
            : table;
    return state(
        adopted, own.isOutdated() ? RegionReport.OUTDATED : statuses.read(adopted).report());
  }

  PeerMessage.State state(Table table, RegionReport report) {
    return new PeerMessage.State(
        Objects.requireNonNull(table.derivedState().global()),
        table.status() == Table.Status.ACTIVE && table.derivedState().isConfigured(),
        table.settings().deletionProtected(),
        report,
        region.time().wallMicros());
  }

  private void create(PeerMessage.Exchange request) {
    GlobalDefinition definition = request.sender().definition();
    GlobalDefinition.@Nullable Replica self = definition.find(request.link().receiver());
    if (self != null && !self.isCreated() && self.regionId().equals(region.self().id())) {
      checkCreatable(request.link().table());
      Table table =
          new ReplicaSettings(region)
              .create(request.link().table(), definition, self, request.partitions());
      if (region.catalogue().create(rejoins.applyTo(table))) {
        rejoins.remove(table.name());
      }
    }
  }

  /// @throws ApiException if this region cannot create a replica with the name
  void checkCreatable(String name) {
    if (!TableSchema.isName(name) || InternalTable.isName(name)) {
      throw ApiException.validation("The table name is invalid or reserved: " + name);
    }
    region.newTables().checkQuota();
  }
}
