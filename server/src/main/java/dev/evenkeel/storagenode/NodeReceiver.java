package dev.evenkeel.storagenode;

import dev.evenkeel.message.NodeMessage;
import dev.evenkeel.message.NotLeader;
import dev.evenkeel.message.Request;
import dev.evenkeel.paxos.Disks;
import dev.evenkeel.paxos.Message;
import dev.evenkeel.replica.NodeParts;
import dev.evenkeel.replica.SnapshotPieces;
import dev.evenkeel.replica.StorageReplica;
import dev.evenkeel.routing.RouteMap;
import dev.evenkeel.routing.Zones;
import dev.evenkeel.rpc.PeerListener;
import dev.evenkeel.rpc.Receiver;
import java.io.IOException;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Dispatches the messages and requests that this node receives from its peers.
final class NodeReceiver implements Receiver<NodeMessage>, PeerListener {
  private static final System.Logger LOGGER = System.getLogger(NodeReceiver.class.getName());

  private final StorageNode node;
  private final NodeParts parts;
  private final RouteMap routes;
  private final Zones zones;

  NodeReceiver(StorageNode node, NodeParts parts, RouteMap routes, Zones zones) {
    this.node = node;
    this.parts = parts;
    this.routes = routes;
    this.zones = zones;
  }

  @Override
  public void connected(long identity) {
    if (zones.said().version() > 0) {
      parts.messenger().send(identity, new NodeMessage.Nodes(zones.said()));
    }
    joinKeys(identity, "");
    parts.messenger().send(identity, parts.beat());
  }

  @Override
  public void disconnected(long identity) {
    node.whereabouts().announcements().gone(identity);
  }

  @Override
  public void message(long from, NodeMessage message) {
    switch (message) {
      case NodeMessage.Beat(var heartbeat, long wallMicros, var disks, var about) -> {
        node.healing().presence().heard(from, about);
        node.whereabouts().announcements().heard(from, about);
        parts.clocks().heard(from, wallMicros);
        parts.support().disks().heard(from, disks);
        // A peer with a failing disk must not throttle anyone, because its groups continue without
        // it.
        parts.limits().heard(from, disks.equals(Disks.State.FINE) ? about.shed() : Map.of());
        parts
            .messenger()
            .send(from, new NodeMessage.Supports(parts.support().heard(from, heartbeat, now())));
        parts.watch().heard();
      }
      case NodeMessage.Supports(var supported) -> {
        if (parts.support().received(from, supported, now())) {
          supportChanged(from);
        }
        if (!zones.of(from).isEmpty()) {
          node.peers().packetLoss().record(from, parts.messenger().packets(from), now());
        }
      }
      case NodeMessage.WriteOut _ -> node.writeOut();
      case NodeMessage.Nodes(var roster) -> zones.learn(roster);
      case NodeMessage.Keys(var ring) -> joinKeys(from, ring);
      case NodeMessage.Move move -> node.healing().asked(move);
      case NodeMessage.Farewell _ -> {
        parts.support().withdraw(from);
        parts.watch().heard();
      }
      case NodeMessage.Protocol(var group, var inner) -> protocol(from, group, inner);
      case NodeMessage.NoSuchReplica(var group) -> {
        StorageReplica replica = node.replica(group);
        if (replica != null) {
          node.healing().missing(replica, from);
        }
      }
      case NodeMessage.NotMember notMember -> node.departures().notMember(notMember);
      case NodeMessage.Leads(var route) -> routes.learn(route);
      default -> throw new IllegalArgumentException("not a one-way message: " + message);
    }
  }

  /// Merges a peer's access keys with ours, and sends the result back if the peer is missing any.
  private void joinKeys(long peer, String known) {
    Peers.@Nullable KeyExchange keys = node.peers().keys();
    if (keys != null) {
      blocking(() -> {
        try {
          String all = keys.join(known);
          if (!all.equals(known)) {
            parts.messenger().send(peer, new NodeMessage.Keys(all));
          }
        } catch (IOException e) {
          LOGGER.log(System.Logger.Level.WARNING, "cannot merge access keys from a peer: " + e.getMessage());
        }
      });
    }
  }

  private void supportChanged(long from) {
    for (StorageReplica replica : node.replicas()) {
      if (replica.leader() == parts.self()) {
        replica.step(now -> replica.participant().supportChanged(from, now));
      }
    }
  }

  private void protocol(long from, long group, Message message) {
    StorageReplica replica = node.replica(group);
    if (replica != null) {
      replica.receive(from, message);
    } else if (message instanceof Message.Accept
        || message instanceof Message.Prepare
        || message instanceof Message.Base) {
      parts.messenger().send(from, new NodeMessage.NoSuchReplica(group));
    } else if (message instanceof Message.Hears(var ballot)
        && ballot.node() == parts.self()
        && !node.mayLead(group)) {
      // Resign on behalf of a replica that does not exist. Either it was dropped as a candidate and
      // its resignation never arrived, or this node proposed the split that created the group and
      // was unreachable when it was chosen.
      NodeMessage.Protocol resigned =
          new NodeMessage.Protocol(group, new Message.Resign(ballot, 0));
      parts.messenger().send(from, resigned);
    }
  }

  @Override
  public void request(long from, NodeMessage request, Consumer<NodeMessage> answer) {
    switch (request) {
      case NodeMessage.Ask(var inner) -> ask(inner, answer);
      case NodeMessage.Open open when open.partition().isWithoutItems() -> {
        node.copies().make(open.group(), from);
        answer.accept(new NodeMessage.Done(""));
      }
      case NodeMessage.Open open ->
          fork("open-" + open.group(), () -> answer.accept(new NodeMessage.Done(node.open(open))));
      case NodeMessage.Drop(var group) ->
          fork("remove-" + group, () -> answer.accept(new NodeMessage.Done(node.drop(group))));
      case NodeMessage.Has(var group) ->
          answer.accept(new NodeMessage.Done(mayBeFounded(group) ? "no such replica" : ""));
      case NodeMessage.Spares(var group) -> node.departures().answer(from, group, answer);
      case NodeMessage.Fetching(var group) -> {
        StorageReplica replica = node.replica(group);
        answer.accept(new NodeMessage.Fetched(replica == null ? 0 : replica.restoredBytes()));
      }
      case NodeMessage.Preloads(var group) -> answer.accept(node.preloading().answer(group));
      case NodeMessage.Fetch fetch -> blocking(() -> answer.accept(piece(fetch)));
      case NodeMessage.Uses(var uses) ->
          answer.accept(new NodeMessage.Grants(node.admission(from, uses)));
      case NodeMessage.WhichKeys question ->
          fork("key-poll", () -> answer.accept(node.peers().keyPoll().answer(question)));
      case NodeMessage.GetInventory _ ->
          fork(
              "inventory",
              () -> answer.accept(new NodeMessage.InventoryReport(Inventories.of(node))));
      case NodeMessage.GetVerdict question ->
          fork("verdict", () -> answer.accept(node.peers().verdict(question)));
      case NodeMessage.Where(var questions) ->
          answer.accept(node.whereabouts().memds().answer(questions));
      case NodeMessage.Claims _,
          NodeMessage.Compare _,
          NodeMessage.HowSpread _,
          NodeMessage.CatalogueAt _ ->
          fork("whereabouts", () -> answer.accept(node.whereabouts().answer(request)));
      default -> throw new IllegalArgumentException("not a request: " + request);
    }
  }

  /// Whether the group may be bootstrapped as far as this node knows: it has no replica and has not
  /// lost one.
  private boolean mayBeFounded(long group) {
    return node.replica(group) == null && node.founds();
  }

  private void ask(Request request, Consumer<NodeMessage> answer) {
    StorageReplica replica = node.replica(request.group());
    if (replica == null) {
      answer.accept(new NodeMessage.Answer(new NotLeader(0)));
    } else {
      replica.ask(request, deadline(), outcome -> answer.accept(new NodeMessage.Answer(outcome)));
    }
  }

  private NodeMessage.Piece piece(NodeMessage.Fetch fetch) {
    StorageReplica replica = node.replica(fetch.group());
    if (replica == null) {
      return SnapshotPieces.problem("no such replica on this node");
    }
    try {
      return SnapshotPieces.read(parts.store(), replica, fetch.from(), fetch.bytesMax());
    } catch (IOException e) {
      return SnapshotPieces.problem(String.valueOf(e.getMessage()));
    }
  }

  private void fork(String name, Runnable work) {
    parts.environment().tasks().fork(name, work);
  }

  private void blocking(Runnable work) {
    parts.environment().tasks().reads().execute(work);
  }

  /// Returns the deadline for a request that arrives now. The sender's own deadline is no later
  /// than this.
  private long deadline() {
    return now() + Request.DEADLINE.toNanos();
  }

  private long now() {
    return parts.environment().clock().monotonicNanos();
  }
}
