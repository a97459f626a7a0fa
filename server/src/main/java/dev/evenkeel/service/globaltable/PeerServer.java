package dev.evenkeel.service.globaltable;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.GlobalDefinition;
import dev.evenkeel.data.model.GlobalTable;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.service.globaltable.peer.PairedRegion;
import dev.evenkeel.service.globaltable.peer.Pairing;
import dev.evenkeel.service.globaltable.peer.PeerClient;
import dev.evenkeel.service.globaltable.peer.PeerCodec;
import dev.evenkeel.service.globaltable.peer.PeerMessage;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Serves the requests of other regions. Thread-safe. Methods block.
public final class PeerServer {
  private final RegionContext region;
  private final Pairing pairing;
  private final HistoryGate gate;
  private final Exchanges exchanges;
  private final Definitions definitions;
  private final ItemReceiver items;
  private final ReplicaScaling scaling;

  PeerServer(
      RegionContext region,
      HistoryGate gate,
      Exchanges exchanges,
      Definitions definitions,
      ItemReceiver items,
      ReplicaScaling scaling) {
    this.region = region;
    this.pairing = region.client().pairing();
    this.gate = gate;
    this.exchanges = exchanges;
    this.definitions = definitions;
    this.items = items;
    this.scaling = scaling;
  }

  /// Returns the response to a request. Failures are responses too.
  ///
  /// @param keyId the key whose signature the caller has verified; see [Pairing#secret]
  public byte[] serve(String keyId, byte[] body) throws InterruptedException {
    PeerMessage response;
    try {
      PeerCodec.Request request = PeerCodec.decodeRequest(body);
      if (!request.regionId().equals(region.self().id())) {
        throw ApiException.validation(
            "the request is for the cluster "
                + request.regionId()
                + ", but this is "
                + region.self().id());
      }
      response =
          request.message() instanceof PeerMessage.Pair(var offer)
              ? pairing.accept(keyId, offer)
              : admit(sender(keyId), request.message());
    } catch (IOException e) {
      response =
          new PeerMessage.Failure(ApiException.serialization(String.valueOf(e.getMessage())));
    } catch (ApiException e) {
      response = new PeerMessage.Failure(e);
    }
    return PeerCodec.encode(response);
  }

  private PairedRegion sender(String keyId) {
    @Nullable PairedRegion peer = pairing.owner(keyId);
    if (peer == null) {
      throw ApiException.of(
          ApiException.Kind.ACCESS_DENIED, "the key does not belong to a paired region");
    }
    return peer;
  }

  private PeerMessage admit(PairedRegion sender, PeerMessage message) throws InterruptedException {
    return switch (message) {
      case PeerMessage.Identify(var witnessed) -> gate.identify(sender, witnessed);
      case PeerMessage.Stamped stamped ->
          gate.admits(sender, stamped)
              ? serve(sender, stamped.request())
              : new PeerMessage.Unidentified();
      default -> throw ApiException.validation(PeerClient.tooOld(sender.region()));
    };
  }

  private PeerMessage serve(PairedRegion sender, PeerMessage message) throws InterruptedException {
    return switch (message) {
      case PeerMessage.Replicate request -> items.replicate(table(sender, request.link()), request);
      case PeerMessage.Compare request -> items.compare(table(sender, request.link()), request);
      case PeerMessage.Exchange request -> exchanges.respond(sender, request);
      case PeerMessage.Probe(var name, var regions) -> probe(name, regions);
      case PeerMessage.CallBack _ -> callBack(sender);
      case PeerMessage.Propose(var link, var next) -> {
        region.refresher().catchUp();
        definitions.commit(table(sender, link), next);
        yield new PeerMessage.Done();
      }
      case PeerMessage.Rejoin(var link) -> {
        region.refresher().catchUp();
        definitions.readmit(table(sender, link), link.sender());
        yield new PeerMessage.Done();
      }
      case PeerMessage.Rewrite(var link, var keys) -> {
        items.rewrite(table(sender, link), keys);
        yield new PeerMessage.Done();
      }
      case PeerMessage.Scale(var link, var changes) -> {
        region.refresher().catchUp();
        yield new PeerMessage.Scaled(scaling.changeLocally(table(sender, link), changes));
      }
      default -> throw ApiException.serialization("the message is a response, not a request");
    };
  }

  private PeerMessage callBack(PairedRegion sender) throws InterruptedException {
    try {
      return region
          .client()
          .call(sender, new PeerMessage.Probe("", List.of()), PeerMessage.Done.class);
    } catch (IOException e) {
      throw ApiException.internal(region.self().region() + " cannot call back: " + e.getMessage());
    }
  }

  private PeerMessage probe(String name, List<String> regions) {
    if (!name.isEmpty()) {
      region.refresher().catchUp();
      exchanges.checkCreatable(name);
      @Nullable Table existing = region.catalogue().find(name);
      if (existing != null && existing.visibleStatus() != Table.Status.DELETING) {
        throw Definitions.nameTaken(name);
      }
    }
    for (String other : regions) {
      if (pairing.find(other) == null) {
        throw ApiException.validation(
            "Region "
                + region.self().region()
                + " is not paired with "
                + other
                + "; all regions of a table must be paired");
      }
    }
    return new PeerMessage.Done();
  }

  /// Returns the replica that a request is for. A request for an earlier replica in this region
  /// must not reach its successor, which has no floor yet and would accept deleted items.
  private Table table(PairedRegion sender, PeerMessage.Link link) {
    @Nullable Table table = region.catalogue().find(link.table());
    if (table == null || !isLinked(table, sender, link)) {
      region.refresher().catchUp();
      table = region.catalogue().find(link.table());
    }
    if (table == null || !isLinked(table, sender, link)) {
      throw ApiException.of(
          ApiException.Kind.RESOURCE_IN_USE,
          region.self().region()
              + " does not replicate table "
              + link.table()
              + " with "
              + sender.region());
    }
    return table;
  }

  private static boolean isLinked(Table table, PairedRegion sender, PeerMessage.Link link) {
    @Nullable GlobalTable global = table.global();
    if (global == null
        || !table.servesItems()
        || !global.isMember()
        || global.definition().id() != link.id()
        || global.self().number() != link.receiver()) {
      return false;
    }
    GlobalDefinition.@Nullable Replica listed = global.definition().find(link.sender());
    return listed != null && listed.regionId().equals(sender.regionId());
  }
}
