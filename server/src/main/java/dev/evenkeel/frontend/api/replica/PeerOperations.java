package dev.evenkeel.frontend.api.replica;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.GlobalTable;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.frontend.api.admin.JsonOperation;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import dev.evenkeel.service.globaltable.GlobalTables;
import dev.evenkeel.service.globaltable.peer.PairedRegion;
import dev.evenkeel.service.globaltable.peer.Pairing;
import dev.evenkeel.service.globaltable.peer.PeerClient;
import dev.evenkeel.service.globaltable.peer.PeerMessage;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// The admin operations that pair regions, and that inject faults between the regions of one
/// process.
///
/// @param faults null unless the process runs several regions
public record PeerOperations(GlobalTables tables, @Nullable LinkFaults faults) {
  private static final int DELAY_MILLIS_MAX = 5_000;
  private static final Shape<String> REGION = Shape.string(1, 63);

  private static final Structure.Builder INVITE = Structure.of("InvitePeerInput");
  private static final Endpoint INVITED = Endpoint.declare(INVITE);

  private static final Structure.Builder ADD = Structure.of("AddPeerInput");
  private static final Endpoint ADDED = Endpoint.declare(ADD);
  private static final Member<String> TOKEN =
      ADD.required("Token", Shape.string(1, 2 * Pairing.AUTHORITY_CHARS_MAX)).sensitive();

  private static final Structure.Builder REMOVE = Structure.of("RemovePeerInput");
  private static final Member<String> REMOVED = REMOVE.required("Region", REGION);

  private static final Structure.Builder SET = Structure.of("SetLinkInput");
  private static final Member<List<String>> REGIONS =
      SET.optional("Regions", Shape.list(REGION, 1, 2));
  private static final Member<Integer> DELAY =
      SET.optional("DelayMillis", Shape.integer(0, DELAY_MILLIS_MAX));
  private static final Member<Boolean> CUT = SET.optional("Cut", Shape.bool());

  private static final List<Structure> INPUTS =
      List.of(INVITE.build(), ADD.build(), REMOVE.build(), SET.build());

  /// How the other region reaches this one.
  private record Endpoint(Member<String> url, Member<String> authority) {
    static Endpoint declare(Structure.Builder input) {
      return new Endpoint(
          input.required("Url", Shape.string(1, 300)),
          input.optional("Authority", Shape.string(0, Pairing.AUTHORITY_CHARS_MAX)));
    }
  }

  public List<JsonOperation> all() {
    return List.of(
        new JsonOperation("InvitePeer", INPUTS.get(0), this::invite),
        new JsonOperation("AddPeer", INPUTS.get(1), this::add),
        new JsonOperation("RemovePeer", INPUTS.get(2), this::remove),
        new JsonOperation("SetLink", INPUTS.get(3), this::setLink),
        new JsonOperation("ListPeers", Structure.of("ListPeersInput").build(), _ -> list()));
  }

  private PeerClient client() {
    return tables.region().client();
  }

  private JsonOut invite(Members request) {
    return JsonOut.start()
        .string(
            "token",
            client()
                .pairing()
                .invite(request.need(INVITED.url), request.get(INVITED.authority, "")));
  }

  private JsonOut add(Members request) {
    PairedRegion peer =
        PeerClient.orFail(
            "of the token",
            () -> {
              try {
                return client()
                    .pairing()
                    .redeem(
                        request.need(TOKEN),
                        request.need(ADDED.url),
                        request.get(ADDED.authority, ""),
                        client());
              } catch (IOException e) {
                throw ApiException.validation(
                    "cannot pair with the region of the token: " + e.getMessage());
              }
            });
    return JsonOut.start().string("region", peer.region()).string("problem", problem(peer));
  }

  private JsonOut remove(Members request) {
    String region = request.need(REMOVED);
    @Nullable PairedRegion peer = client().pairing().find(region);
    if (peer == null) {
      throw ApiException.validation("no peer has the name '" + region + "'; see 'evenkeel peers'");
    }
    List<String> names = tablesWith(region);
    if (!names.isEmpty()) {
      throw ApiException.validation(
          "table "
              + names.getFirst()
              + " has a replica in "
              + region
              + "; remove its replicas first, see 'evenkeel replicas'");
    }
    client().histories().of(peer.regionId()).update(_ -> List.of());
    client().pairing().remove(region);
    return JsonOut.start();
  }

  private List<String> tablesWith(String region) {
    return tables.tables().stream()
        .filter(table -> {
          GlobalTable global = Objects.requireNonNull(table.global());
          return global.isMember() && global.definition().find(region) != null;
        })
        .map(Table::name)
        .toList();
  }

  /// Probes all peers at once.
  private JsonOut list() {
    Map<PairedRegion, CompletableFuture<String>> problems = new LinkedHashMap<>();
    for (PairedRegion peer : client().pairing().peers()) {
      CompletableFuture<String> problem = new CompletableFuture<>();
      tables
          .region()
          .environment()
          .tasks()
          .fork("peer-probe", () -> problem.complete(problem(peer)));
      problems.put(peer, problem);
    }
    JsonOut out =
        JsonOut.start().string("region", client().pairing().self().region()).array("peers");
    problems.forEach((peer, problem) ->
        out.object()
            .string("region", peer.region())
            .string("cluster", peer.regionId())
            .string("url", peer.address().url())
            .number("tables", tablesWith(peer.region()).size())
            .string("problem", problem.join())
            .end());
    return out.endArray();
  }

  /// Returns why requests to a peer, or from it to this region, fail; empty if both directions
  /// work.
  private String problem(PairedRegion peer) {
    try {
      PeerClient.orFail(
          peer.region(),
          () -> client().call(peer, new PeerMessage.CallBack(), PeerMessage.Done.class));
      return "";
    } catch (ApiException e) {
      return JsonOut.singleLine(String.valueOf(e.getMessage()));
    }
  }

  /// Changes the link between two regions, or isolates one. Returns the state of all links.
  private JsonOut setLink(Members request) {
    if (faults == null) {
      throw ApiException.validation(
          "faults between regions need a server that was started with --regions");
    }
    List<String> names = request.get(REGIONS, List.of());
    List<String> all = faults.regions();
    if (!all.containsAll(names) || names.stream().distinct().count() < names.size()) {
      throw ApiException.validation(
          "invalid regions "
              + String.join(", ", names)
              + "; choose different ones from "
              + String.join(", ", all));
    }
    if (names.size() == 2) {
      LinkFaults.Link before = faults.link(names.getFirst(), names.getLast());
      faults.set(
          new LinkFaults.Link(
              before.one(),
              before.other(),
              request.has(DELAY) ? Duration.ofMillis(request.need(DELAY)) : before.delay(),
              request.get(CUT, before.isCut())));
    } else if (names.size() == 1) {
      faults.setIsolated(names.getFirst(), request.get(CUT, true));
    }
    JsonOut out =
        JsonOut.start()
            .strings("isolated", all.stream().filter(faults::isIsolated).toList())
            .array("links");
    for (int i = 0; i < all.size(); i++) {
      for (String other : all.subList(i + 1, all.size())) {
        LinkFaults.Link link = faults.link(all.get(i), other);
        out.object()
            .strings("regions", List.of(all.get(i), other))
            .number("delayMillis", link.delay().toMillis())
            .bool("cut", link.isCut())
            .end();
      }
    }
    return out.endArray();
  }
}
