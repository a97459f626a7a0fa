package dev.evenkeel.service.globaltable.send;

import dev.evenkeel.cluster.catalogue.TableSelection;
import dev.evenkeel.data.model.GlobalDefinition;
import dev.evenkeel.data.model.GlobalTable;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.platform.task.BackgroundTask;
import dev.evenkeel.platform.task.TaskRunner;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.replication.storagenode.LocalNodes;
import dev.evenkeel.replication.storagenode.StorageNode;
import dev.evenkeel.service.globaltable.peer.PeerClient;
import dev.evenkeel.service.globaltable.peer.PeerMessage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/// Runs a [Link] for each peer of each global table's partition that this process leads.
public final class Replicator implements AutoCloseable {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

  private final SendContext context;
  private final LocalNodes nodes;
  private final TableSelection tables;
  private final BackgroundTask task = BackgroundTask.onDemand("global-replicator", this::runOnce);

  /// The links of each partition, by group. Changed only by the task.
  private final Map<Long, List<Link>> links = new ConcurrentSkipListMap<>();

  /// This map and the next are accessed only by the task.
  private final Map<PeerMessage.Link, Outbox> outboxes = new HashMap<>();

  private final Map<String, PeerLimits> limits = new HashMap<>();

  public Replicator(SendContext context, LocalNodes nodes) {
    this.context = context;
    this.nodes = nodes;
    this.tables = context.catalogue().select(table -> table.global() != null);
  }

  public void start(TaskRunner runner) {
    nodes.forEach(node -> node.addChangeListener(this::onRecords));
    tables.onChange(task::wake);
    runner.start(task);
  }

  private void onRecords(StorageReplica replica) {
    if (replica.schema().replication() == null) {
      return;
    }
    @Nullable List<Link> known = links.get(replica.group());
    if (known != null) {
      known.forEach(Link::wake);
    } else if (replica.serves() && !tables.isEmpty()) {
      task.wake();
    }
  }

  private void runOnce() {
    Map<Long, List<Link>> wanted = new HashMap<>();
    for (StorageNode node : tables.isEmpty() ? List.<StorageNode>of() : nodes) {
      for (StorageReplica replica : node.needingMaintenance()) {
        if (replica.schema().replication() != null
            && replica.state().hasItems()
            && replica.serves()) {
          wanted.put(replica.group(), linksOf(replica));
        }
      }
    }
    links.forEach((group, running) ->
        running.stream()
            .filter(link -> !wanted.getOrDefault(group, List.of()).contains(link))
            .forEach(Link::stop));
    links.keySet().retainAll(wanted.keySet());
    links.putAll(wanted);
    Set<PeerMessage.Link> used = new HashSet<>();
    for (List<Link> running : links.values()) {
      running.forEach(link -> used.add(link.sender().outbox().link()));
      // A link that has just started may have missed a wake-up.
      running.forEach(Link::wake);
    }
    outboxes.keySet().retainAll(used);
    reportFailure();
    if (task.isStopped()) {
      close();
    } else if (!tables.isEmpty()) {
      task.wakeAfter(POLL_INTERVAL);
    }
  }

  /// Reports only the first failure, because one outage can affect thousands of links.
  private void reportFailure() {
    for (List<Link> running : links.values()) {
      for (Link link : running) {
        @Nullable Exception failure = link.failure();
        if (failure != null) {
          Outbox outbox = link.sender().outbox();
          String table = outbox.table().name();
          task.deferred("cannot replicate table " + table + " to " + outbox.region(), failure);
          return;
        }
      }
    }
  }

  /// Returns the links to the peers in the catalogue, and starts those that are missing.
  private List<Link> linksOf(StorageReplica replica) {
    @Nullable Table table = context.catalogue().owner(replica.partition().table());
    @Nullable GlobalTable global = table == null ? null : table.global();
    List<Link> wanted = new ArrayList<>();
    if (table != null && global != null && global.isMember()) {
      for (GlobalDefinition.Replica peer : global.peers()) {
        Outbox outbox =
            outboxes.computeIfAbsent(
                PeerClient.link(table.name(), global, peer),
                _ ->
                    new Outbox(
                        context,
                        table,
                        global,
                        peer,
                        limits.computeIfAbsent(peer.region(), _ -> new PeerLimits(context))));
        Sender sender = new Sender(context, replica, outbox, () -> sendersOf(replica));
        wanted.add(
            links.getOrDefault(replica.group(), List.of()).stream()
                .filter(
                    link -> link.sender().replica() == replica && link.sender().outbox() == outbox)
                .findFirst()
                .orElseGet(() -> startLink(sender)));
      }
    }
    return wanted;
  }

  private List<Sender> sendersOf(StorageReplica replica) {
    return links.getOrDefault(replica.group(), List.of()).stream().map(Link::sender).toList();
  }

  private Link startLink(Sender sender) {
    Link link = new Link(sender);
    context.tasks().fork("global-link", link);
    return link;
  }

  @Override
  public void close() {
    task.stop();
    links.values().forEach(running -> running.forEach(Link::stop));
  }
}
