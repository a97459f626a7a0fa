package dev.evenkeel.service.globaltable;

import dev.evenkeel.cluster.catalogue.RejoinStore;
import dev.evenkeel.cluster.message.VersionPage;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.data.model.GlobalDefinition;
import dev.evenkeel.data.model.GlobalTable;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.service.globaltable.peer.PeerClient;
import dev.evenkeel.service.globaltable.peer.PeerMessage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The two ways out for a replica from an earlier epoch of its region. Methods block.
///
/// Such a replica has lost writes that its peers no longer send, and may have writes that it never
/// sent. It therefore either *rejoins* as a new, empty replica, or is *promoted* to be the table.
public final class OutdatedReplicas {
  private final RegionContext region;
  private final Exchanges exchanges;
  private final ItemReceiver items;
  private final StatusStore statuses;
  private final RejoinStore rejoins;

  /// @param listed this region's replica as the peer knows it
  private record Source(GlobalDefinition.Replica peer, GlobalTable listed) {}

  OutdatedReplicas(
      RegionContext region,
      Exchanges exchanges,
      ItemReceiver items,
      StatusStore statuses,
      RejoinStore rejoins) {
    this.region = region;
    this.exchanges = exchanges;
    this.items = items;
    this.statuses = statuses;
    this.rejoins = rejoins;
  }

  /// Returns one page of the unsent writes, or null if the peers have already replaced the replica.
  public UnsentVersions.@Nullable Keys unsent(String name, Bytes from)
      throws IOException, InterruptedException {
    @Nullable Table table = findOutdated(name);
    @Nullable Source source = table == null ? null : source(table);
    if (table == null || source == null) {
      return null;
    }
    GlobalTable global = Objects.requireNonNull(table.global());
    VersionPage own =
        new VersionReader(region, items, table, global)
            .read(global.self(), from, VersionReader.EMPTY);
    VersionPage theirs =
        new VersionReader(region, items, table, source.listed).read(source.peer, from, own.next());
    return new UnsentVersions(table.schema().keys(), global.self().number(), own, theirs).list();
  }

  /// Returns what [#rejoin] requires as evidence that the caller has listed all unsent writes. An
  /// outdated replica is read-only, so only a further epoch can give it other writes.
  public String rejoinCode(String name) {
    String replica = region.catalogue().named(name).id() + " " + region.history().epoch().id();
    return HexFormat.of().toHexDigits(replica.hashCode());
  }

  /// Replaces the replica with a new one, which the peers then fill. Can be repeated.
  ///
  /// @param code see [#rejoinCode]; not needed once the peers have replaced the replica
  public void rejoin(String name, String code) throws IOException, InterruptedException {
    @Nullable Table table = findOutdated(name);
    if (table == null) {
      return;
    }
    @Nullable Source source = source(table);
    if (source != null) {
      if (!code.equals(rejoinCode(name))) {
        throw ApiException.validation(
            "Table "
                + name
                + " may have the only copy of some writes. Save those that ListUnsentWrites returns, and pass the code of its last page as Code");
      }
      rejoins.save(table);
      PeerMessage.Link link = PeerClient.link(name, source.listed, source.peer);
      region.client().call(source.peer, new PeerMessage.Rejoin(link), PeerMessage.Done.class);
    }
    region
        .catalogue()
        .change(name, now -> now.id() == table.id() ? now.with(Table.Status.DELETING) : now);
  }

  /// Makes the replica the one that the other outdated replicas rejoin.
  ///
  /// @return the regions that are removed, because they are unreachable or have no complete replica
  public List<String> promote(String name, boolean isDryRun) {
    Table table = requireOutdated(region.catalogue().named(name));
    GlobalTable global = Objects.requireNonNull(table.global());
    List<String> lost = new ArrayList<>();
    for (Exchanges.Result result : exchanges.withAll(table, global)) {
      if (isComplete(result)) {
        throw ApiException.validation(
            "The replica in "
                + result.peer().region()
                + " is up to date; run 'evenkeel replicas rejoin' instead");
      }
      if (!result.isOutdated()) {
        lost.add(result.peer().region());
      }
    }
    if (!isDryRun) {
      statuses.delete(table.id());
      region.change(table, own -> own.isOutdated() ? own.promoted(lost) : own);
    }
    return lost;
  }

  /// Returns null if an earlier request has already deleted the outdated replica.
  private @Nullable Table findOutdated(String name) {
    region.refresher().catchUp();
    @Nullable Table table = region.catalogue().find(name);
    boolean isReplaced =
        (table == null || table.status() == Table.Status.DELETING)
            ? rejoins.has(name)
            : (table.global() != null && table.global().isCreating());
    return isReplaced ? null : requireOutdated(region.catalogue().named(name));
  }

  private static Table requireOutdated(Table table) {
    @Nullable GlobalTable global = table.global();
    if (global == null || !global.isOutdated()) {
      throw ApiException.validation("Table " + table.name() + " is not an outdated replica");
    }
    return table;
  }

  /// Returns a peer that has the whole table, or null if it has already replaced this replica. The
  /// exchange also makes every peer a witness of this epoch before it sends any item.
  private @Nullable Source source(Table table) {
    GlobalTable global = Objects.requireNonNull(table.global());
    List<Exchanges.Result> results = exchanges.withAll(table, global);
    Exchanges.Result source =
        results.stream()
            .filter(OutdatedReplicas::isComplete)
            .findFirst()
            .orElseThrow(() -> noSource(table, results));
    GlobalDefinition theirs = Objects.requireNonNull(source.state()).global().definition();
    GlobalDefinition.@Nullable Replica listed = theirs.find(global.self().region());
    if (listed == null) {
      throw ApiException.validation(
          source.peer().region()
              + " has removed this replica of table "
              + table.name()
              + ". Export the items that you need, delete the table, and add a replica from there");
    }
    // A successor is either the work of another request, or part of the abandoned history. In the
    // first case, it cannot be created before this table is deleted.
    boolean isReplaced =
        listed.number() != global.self().number()
            && ((!listed.isCreated() && rejoins.has(table.name()))
                || findOutdated(table.name()) == null);
    return isReplaced
        ? null
        : new Source(source.peer(), new GlobalTable(theirs, listed, global.phase(), 0, 0, false));
  }

  private static boolean isComplete(Exchanges.Result result) {
    return result.response() instanceof PeerMessage.State state
        && !result.isOutdated()
        && state.global().isMember()
        && state.global().phase() != GlobalTable.Phase.FILLING;
  }

  private static ApiException noSource(Table table, List<Exchanges.Result> results) {
    return ApiException.of(
        ApiException.Kind.RESOURCE_IN_USE,
        "No reachable region has an up-to-date replica of table "
            + table.name()
            + results.stream()
                .map(each ->
                    each.peer().region()
                        + ": "
                        + (each.isOutdated()
                            ? "outdated"
                            : each.problem().isEmpty() ? "incomplete" : each.problem()))
                .collect(Collectors.joining("; ", " (", ")"))
            + ". Retry, or run 'evenkeel replicas promote' in the region whose items are to stay");
  }
}
