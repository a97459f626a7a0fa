package dev.evenkeel.storagenode;

import dev.evenkeel.message.NodeMessage;
import dev.evenkeel.paxos.Configuration;
import dev.evenkeel.paxos.Member;
import dev.evenkeel.paxos.Participant;
import dev.evenkeel.replica.NodeParts;
import dev.evenkeel.replica.StorageReplica;
import dev.evenkeel.routing.Zones;
import dev.evenkeel.rpc.CallOutcome;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// Keeps the groups that this node leads whole: puts a log replica in the place of a member that
/// has failed, and a storage replica in the place of the log replica once its state is rebuilt. In
/// the same steps members move that are not where they should be: two in one zone, one on a node
/// that is to be emptied ([ZonePlacement]), or what autoadmin wants elsewhere ([Wishes]).
///
/// ```
/// member silent, or one ─▶ open a replica   ─▶ it hears    ─▶ replace       ─▶ it restores ─▶ storage
/// too many in its zone     on a spare node     of the log     (log replica)    itself         replica
/// ```
///
/// Each look takes every group a step further; there is no state that has to survive.
public final class Healing implements AutoCloseable {
  private static final Duration LOOK = Duration.ofMillis(200);

  /// In case that nobody said what has changed.
  private static final Duration LOOK_AT_ALL = Duration.ofSeconds(30);

  private static final Duration OPEN_WITHIN = Duration.ofSeconds(2);

  /// A log replica may lack so many slots when it becomes a member.
  private static final long LAG_MAX = 64;

  /// In so many groups at a time members move between zones: each one of them has a store less
  /// until its new member is rebuilt.
  private static final int MOVES_MAX = 4;

  private final NodeParts node;
  private final Map<Long, StorageReplica> replicas;
  private final Zones zones;
  private final ZonePlacement placement;
  private final Presence presence;
  private final Wishes wishes = new Wishes();

  /// Group → the node that is about to become a member.
  private final Map<Long, Long> joining = new ConcurrentHashMap<>();

  /// Group → the last node that was to become a member, and would not have it opened: it is about
  /// to stop, or has to get rid of a former replica.
  private final Map<Long, Long> refused = new ConcurrentHashMap<>();

  /// Groups that were not looked at since something changed. Any thread.
  private final Set<Long> changed = ConcurrentHashMap.newKeySet();

  /// Groups led here that are not whole, and those that wait here for a storage replica's place, as
  /// of the last look. The look's, of which there is one at a time.
  private final Set<Long> caring = new TreeSet<>();

  /// Set by the ticker, unset by the look.
  private volatile boolean looking;

  /// Whether there were any. Any thread.
  private volatile boolean cares;

  /// The region has other nodes than at the last look, or some are to leave.
  private volatile boolean nodesChanged;

  // The ticker's.

  private long nextLook;
  private long nextLookAtAll;

  private final Nearby nearby;

  private volatile boolean closed;

  /// What a look has done by others of this node.
  interface Nearby {
    /// Wants the stores of this node to be durable soon.
    void checkpoint();

    /// Finds out which of these replicas their groups do without.
    void former(List<StorageReplica> replicas);

    /// Has a node copy what is left of a group that has ended.
    void copy(StorageReplica ended, long to);
  }

  Healing(
      NodeParts node,
      Map<Long, StorageReplica> replicas,
      Zones zones,
      StorageOptions options,
      Nearby nearby) {
    this.nearby = nearby;
    this.node = node;
    this.replicas = replicas;
    this.zones = zones;
    this.placement = new ZonePlacement(zones);
    zones.onChange(() -> nodesChanged = true);
    this.presence = new Presence(node, options.failedAfter());
    this.nextLook = node.environment().clock().monotonicNanos();
    this.nextLookAtAll = nextLook;
  }

  @Override
  public void close() {
    closed = true;
  }

  /// Groups in which a member is being replaced or rebuilt, as this node leads them.
  public Set<Long> underWay() {
    Set<Long> groups = new HashSet<>(joining.keySet());
    for (StorageReplica replica : replicas.values()) {
      if (replica.serves() && !isWhole(replica.configuration())) {
        groups.add(replica.group());
      }
    }
    return groups;
  }

  /// Whether that node is about to become a member of a group that is led here.
  boolean isJoining(long group, long member) {
    return Long.valueOf(member).equals(joining.get(group));
  }

  /// Groups led here that lack a storage replica: a member has failed, whether or not a node is
  /// there to take its place, or a log replica holds that.
  public Set<Long> lacking() {
    Set<Long> groups = new HashSet<>();
    for (StorageReplica replica : replicas.values()) {
      if (replica.serves() && lacks(replica.configuration())) {
        groups.add(replica.group());
      }
    }
    return groups;
  }

  private static boolean isWhole(Configuration configuration) {
    return configuration.members().stream()
        .allMatch(member -> member.kind() == Member.Kind.STORAGE);
  }

  /// A member says that it has no replica: it never had, or the request to open it was lost.
  /// Whoever has one opens it there, for one of three that is left with the group alone is never
  /// elected.
  void missing(StorageReplica replica, long member) {
    if (replica.state().hasEnded()) {
      // It could not catch up any more, and joins the children instead.
      replica.lineage().left(member);
      return;
    }
    replica.step(now -> {
      Participant participant = replica.participant();
      // A log may begin behind what is chosen only.
      boolean isBaseChosen = participant.leads() || participant.joinBase() <= participant.chosen();
      if (isBaseChosen && participant.configuration().contains(member)) {
        open(replica, member);
      } else if (participant.mayPropose() && participant.isSettled()) {
        // It was to join, and has gone again: the next look opens it anew.
        participant.part(member);
      }
    });
  }

  Presence presence() {
    return presence;
  }

  /// Autoadmin wants something moved of a group that this node leads, as far as it knows.
  void asked(NodeMessage.Move move) {
    StorageReplica replica = replicas.get(move.group());
    if (replica != null && replica.leader() == node.self()) {
      wishes.heard(move, node.environment().clock().monotonicNanos());
      changed(replica);
    }
  }

  /// This node has become slow or lossy, or is so no more: it gives away what it leads, or may lead
  /// again.
  void paceChanged() {
    nodesChanged = true;
  }

  /// The replica's leader, configuration or state is another: the next look takes it in.
  void changed(StorageReplica replica) {
    changed.add(replica.group());
  }

  /// Looks, if it is time: at the groups that need care and at those that have changed; at all of
  /// them when a node fails or comes, and now and then. So idle groups cost next to nothing. The
  /// ticker's, which does not wait for it.
  ///
  /// @return nanoseconds until it is time for a look that cannot wait for a heartbeat;
  ///   [Long#MAX_VALUE] when no group needs care
  long look(long now) {
    if (closed) {
      return Long.MAX_VALUE;
    }
    if (now - nextLook >= 0 && !looking) {
      nextLook = now + LOOK.toNanos();
      boolean isNews = presence.look(now);
      if (nodesChanged) {
        // Before the look: what changes from here on has the next one.
        nodesChanged = false;
        isNews = true;
      }
      boolean all = isNews || now - nextLookAtAll >= 0;
      if (all) {
        nextLookAtAll = now + LOOK_AT_ALL.toNanos();
      }
      if (all || cares || !changed.isEmpty()) {
        looking = true;
        node.environment().tasks().fork("healing", () -> look(all, now));
      }
    }
    boolean isDue = looking || cares;
    return isDue ? Math.max(nextLook - now, Ticker.TICK.toNanos()) : Long.MAX_VALUE;
  }

  private void look(boolean all, long now) {
    if (all) {
      caring.clear();
      replicas.values().forEach(each -> suspect(each, now));
      nearby.former(replicas.values().stream().filter(each -> !each.state().hasEnded()).toList());
      replicas.values().stream()
          .filter(each -> each.state().hasEnded())
          .forEach(each -> copy(each, now));
    }
    for (long group : List.copyOf(changed)) {
      changed.remove(group);
      suspect(replicas.get(group), now);
    }
    long open = caring.stream().filter(this::isUnderWay).count();
    for (long group : List.copyOf(caring)) {
      StorageReplica replica = replicas.get(group);
      if (replica != null && replica.progress().awaitsPlace()) {
        if (replica.progress().awaitsFlush()) {
          nearby.checkpoint();
        }
      } else if (replica != null && needsCare(replica, now)) {
        if (isUnderWay(group) || lacks(replica.configuration()) || open++ < MOVES_MAX) {
          replica.step(at -> care(replica, at));
        }
      } else {
        caring.remove(group);
        joining.remove(group);
        refused.remove(group);
      }
    }
    cares = !caring.isEmpty();
    looking = false;
  }

  /// A split parent keeps its members, so copies stand in for those that are missing, have failed
  /// or are being drained. Every holder offers them, because any other holder may be gone.
  private void copy(StorageReplica ended, long now) {
    Configuration configuration = ended.configuration();
    Set<Long> nodes = new TreeSet<>(node.messenger().connected());
    nodes.removeIf(peer -> !node.support().disks().takeWrites(peer, now));
    nodes.add(node.self());
    for (Member member : configuration.members()) {
      if (!presence.hasFailed(member.node(), now)) {
        nodes.add(member.node());
      }
    }
    placement.copies(ended.group(), configuration, nodes).stream()
        .filter(to -> to != node.self())
        .forEach(to -> nearby.copy(ended, to));
  }

  private boolean isUnderWay(long group) {
    StorageReplica replica = replicas.get(group);
    return joining.containsKey(group) || (replica != null && !isWhole(replica.configuration()));
  }

  private void suspect(@Nullable StorageReplica replica, long now) {
    if (replica != null && (replica.progress().awaitsPlace() || needsCare(replica, now))) {
      caring.add(replica.group());
    }
  }

  private boolean needsCare(StorageReplica replica, long now) {
    // A group that has ended keeps its members: its children are healed.
    if (replica.leader() != node.self() || replica.state().hasEnded()) {
      return false;
    }
    Configuration configuration = replica.configuration();
    configuration.members().forEach(member -> presence.expect(member.node(), now));
    return lacks(configuration) || move(replica).isPresent() || successor(replica).isPresent();
  }

  /// A group changes without need only while all its members are there.
  private Optional<ZonePlacement.Move> move(StorageReplica replica) {
    Configuration configuration = replica.configuration();
    Set<Long> steady = presence.steady();
    boolean isSteady =
        configuration.members().stream()
            .allMatch(member -> member.node() == node.self() || steady.contains(member.node()));
    if (!isSteady) {
      return Optional.empty();
    }
    NodeMessage.@Nullable Move wish = wish(replica);
    if (wish != null
        && wish.from() != node.self()
        && configuration.contains(wish.from())
        && !configuration.contains(wish.to())
        && steady.contains(wish.to())) {
      return Optional.of(new ZonePlacement.Move(wish.from(), wish.to()));
    }
    return placement.move(replica.group(), configuration, node.self(), steady);
  }

  private NodeMessage.@Nullable Move wish(StorageReplica replica) {
    return wishes.find(
        replica.group(), replica.configuration(), node.environment().clock().monotonicNanos());
  }

  /// Who is to lead the group in the place of this node; empty where that may go on.
  private Optional<Long> successor(StorageReplica replica) {
    Configuration configuration = replica.configuration();
    Set<Long> able = new TreeSet<>(presence.steady());
    boolean lossy = node.watch().isLossy();
    if (lossy) {
      // With heavy loss no peer is ever heard without a gap.
      able.addAll(node.messenger().connected());
      able.removeAll(presence.failed());
    }
    able.removeIf(
        peer -> node.support().disks().state(peer).slow() || presence.about(peer).lossy());
    NodeMessage.@Nullable Move wish = wish(replica);
    if (wish != null && wish.from() == 0) {
      return Optional.of(wish.to())
          .filter(to -> to != node.self() && configuration.isStorage(to) && able.contains(to));
    }
    boolean gives =
        zones.isLeaving(node.self())
            || node.watch().isSlow()
            || lossy
            || (wish != null && wish.from() == node.self());
    return gives ? placement.heir(configuration, node.self(), able) : Optional.empty();
  }

  /// Whether a log replica holds a place, or a member has failed, as of the last look.
  private boolean lacks(Configuration configuration) {
    return !isWhole(configuration)
        || configuration.members().stream()
            .anyMatch(member -> presence.failed().contains(member.node()));
  }

  /// On the replica's serial executor.
  private void care(StorageReplica replica, long now) {
    Participant participant = replica.participant();
    if (!participant.leads() || participant.lease() == null) {
      joining.remove(replica.group());
      return;
    }
    Configuration configuration = participant.configuration();
    for (Member member : configuration.members()) {
      if (member.kind() == Member.Kind.LOG) {
        // What it said of its store may be lost, or is of an earlier leader's time: it is asked.
        participant.join(member.node(), now);
      }
      if (member.kind() == Member.Kind.LOG && participant.storedBy(member.node()) > 0) {
        Member whole = new Member(member.node(), Member.Kind.STORAGE);
        if (participant.reconfigure(configuration.with(whole), now) > 0) {
          node.probes().hit("replica.storage-replica-back");
        }
        return;
      }
    }
    Optional<Member> failed =
        configuration.members().stream()
            .filter(member -> presence.hasFailed(member.node(), now))
            .findFirst();
    if (failed.isPresent()) {
      replace(replica, failed.get().node(), now);
    } else if (isWhole(configuration)) {
      Optional<Long> successor = successor(replica);
      if (successor.isPresent()) {
        participant.transfer(successor.get(), now);
      } else {
        spread(replica, now);
      }
    } else {
      joining.remove(replica.group());
    }
  }

  private void replace(StorageReplica replica, long failed, long now) {
    Configuration configuration = replica.participant().configuration();
    @Nullable Long spare = joining.get(replica.group());
    if (spare == null || presence.hasFailed(spare, now) || configuration.contains(spare)) {
      Optional<Long> found =
          placement.spare(
              replica.group(),
              configuration,
              failed,
              node.messenger().connected(),
              refused.getOrDefault(replica.group(), 0L));
      if (found.isEmpty()) {
        return;
      }
      spare = found.get();
      joining.put(replica.group(), spare);
    }
    if (putInPlace(replica, failed, spare, now)) {
      node.probes().hit("replica.log-replica-in-place");
    }
  }

  /// Takes a group whose members are all well, but not all where they should be, a step further.
  private void spread(StorageReplica replica, long now) {
    Optional<ZonePlacement.Move> found = move(replica);
    if (found.isEmpty()) {
      joining.remove(replica.group());
      return;
    }
    ZonePlacement.Move move = found.get();
    joining.put(replica.group(), move.to());
    boolean isAsked = wish(replica) != null;
    if (putInPlace(replica, move.from(), move.to(), now)) {
      node.probes().hit(isAsked ? "replica.moved-as-asked" : "replica.zone-regained");
    }
  }

  /// Puts a log replica on that node in the place of a member, as soon as it has the log.
  ///
  /// @param leaving 0 where the group gets a member more
  /// @return whether that is proposed
  private boolean putInPlace(StorageReplica replica, long leaving, long spare, long now) {
    Participant participant = replica.participant();
    long lag = participant.lag(spare);
    if (lag < 0) {
      open(replica, spare);
    }
    if (lag < 0 || lag > LAG_MAX) {
      return false;
    }
    Member added = new Member(spare, Member.Kind.LOG);
    Configuration next =
        leaving == 0
            ? participant.configuration().with(added)
            : participant.configuration().replacing(leaving, added);
    boolean isProposed = participant.reconfigure(next, now) > 0;
    if (isProposed) {
      joining.remove(replica.group());
    }
    return isProposed;
  }

  /// Opens a replica there, which then hears of the log.
  private void open(StorageReplica replica, long to) {
    Participant participant = replica.participant();
    long slot = participant.joinBase();
    boolean joins = slot > 0 || !participant.configuration().contains(to);
    NodeMessage.Open open =
        new NodeMessage.Open(
            replica.partition(),
            slot,
            joins,
            participant.configuration(),
            participant.ballot(),
            !participant.leads());
    node.messenger()
        .call(
            to,
            open,
            OPEN_WITHIN,
            outcome -> {
              if (outcome instanceof CallOutcome.Answered<NodeMessage>(var answer)
                  && answer instanceof NodeMessage.Done(var problem)) {
                if (problem.isEmpty()) {
                  replica.step(now -> participant.join(to, now));
                } else if (joining.remove(replica.group(), to)) {
                  refused.put(replica.group(), to);
                }
              }
            });
  }
}
