package dev.evenkeel.replication.storagenode;

import dev.evenkeel.cluster.message.NodeMessage;
import dev.evenkeel.cluster.message.PlacementMessage;
import dev.evenkeel.cluster.routing.Zones;
import dev.evenkeel.engine.paxos.Configuration;
import dev.evenkeel.engine.paxos.Member;
import dev.evenkeel.engine.paxos.Participant;
import dev.evenkeel.engine.rpc.CallOutcome;
import dev.evenkeel.replication.replica.ReplicaContext;
import dev.evenkeel.replication.replica.StorageReplica;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// Keeps the groups that this node leads fully replicated. A failed member is replaced by a log
/// replica, which is promoted to a storage replica once its state is rebuilt. The same steps move
/// misplaced members: two members in one zone, a member on a draining node ([ZonePlacement]), or a
/// move that autoadmin requests ([RequestedMoves]).
///
/// ```
/// member failed ─▶ open a replica  ─▶ send it ─▶ swap it in as ─▶ it installs ─▶ promote it to
/// or misplaced     on a spare node    the log    a log replica    a snapshot     storage replica
///                                                     │                               ▲
///                         the failed member returns   └─▶ send it ─▶ swap it back in ─┘
///                         (see [Absences])                the log    as a log replica
/// ```
///
/// Each pass advances every group by one step. No state needs to survive a restart.
public final class Healer implements AutoCloseable {
  private static final System.Logger LOGGER = System.getLogger(Healer.class.getName());
  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

  /// The interval between full scans, in case a change notification was missed.
  private static final Duration FULL_SCAN_INTERVAL = Duration.ofSeconds(30);

  private static final Duration OPEN_TIMEOUT = Duration.ofSeconds(2);

  /// The maximum number of slots by which a log replica may lag when it becomes a member.
  private static final long LAG_MAX = 64;

  /// The maximum number of groups with a move in progress. Each has one storage replica fewer until
  /// its new member is rebuilt.
  private static final int MOVES_MAX = 4;

  private final ReplicaContext node;
  private final Map<Long, StorageReplica> replicas;
  private final Zones zones;
  private final ZonePlacement placement;
  private final FailureDetector failureDetector;
  private final Absences absences;
  private final RequestedMoves requestedMoves = new RequestedMoves();

  /// The node that is about to become a member, by group.
  private final Map<Long, Long> joining = new ConcurrentHashMap<>();

  /// The last node that declined to open a replica, by group. It was shutting down or still had to
  /// delete a former replica.
  private final Map<Long, Long> declined = new ConcurrentHashMap<>();

  /// The groups that have changed since they were last checked. Thread-safe.
  private final Set<Long> changed = ConcurrentHashMap.newKeySet();

  /// As of the last pass, the groups led by this node that need healing, and the groups whose local
  /// replica awaits promotion. Accessed only by the healing task.
  private final Set<Long> active = new TreeSet<>();

  /// Whether a pass is running. Set by the ticker and cleared by the healing task.
  private volatile boolean isPassRunning;

  /// Whether the last pass left any active groups. May be read on any thread.
  private volatile boolean hasActiveGroups;

  /// Whether nodes have joined, left or started draining since the last pass.
  private volatile boolean nodesChanged;

  // Accessed only by the ticker.

  private long nextPassAt;
  private long nextFullScanAt;

  private final Delegate delegate;

  private volatile boolean closed;

  /// Work that the healer delegates to other components of the node.
  interface Delegate {
    /// Requests a checkpoint soon.
    void checkpoint();

    /// Asks a node to copy the remaining data of a split parent.
    void copy(StorageReplica parent, long to);
  }

  Healer(
      ReplicaContext node,
      Map<Long, StorageReplica> replicas,
      Zones zones,
      StorageOptions options,
      Delegate delegate) {
    this.delegate = delegate;
    this.node = node;
    this.replicas = replicas;
    this.zones = zones;
    this.placement = new ZonePlacement(zones);
    zones.onChange(() -> nodesChanged = true);
    this.failureDetector = new FailureDetector(node, options.failedAfter());
    this.absences = new Absences(node, zones, failureDetector, options.rebuildAfter());
    this.nextPassAt = node.environment().clock().monotonicNanos();
    this.nextFullScanAt = nextPassAt;
  }

  @Override
  public void close() {
    closed = true;
  }

  /// Returns the groups led by this node in which a member is being replaced or rebuilt.
  public Set<Long> inProgress() {
    Set<Long> groups = new HashSet<>(joining.keySet());
    for (StorageReplica replica : replicas.values()) {
      if (replica.serves() && !replica.configuration().hasOnlyStorageReplicas()) {
        groups.add(replica.group());
      }
    }
    return groups;
  }

  /// Whether the last pass left groups that need a step in the next one.
  public boolean hasActiveGroups() {
    return hasActiveGroups;
  }

  /// Whether the node is about to join a group that this node leads.
  boolean isJoining(long group, long member) {
    return Long.valueOf(member).equals(joining.get(group));
  }

  /// Returns the groups led by this node that are missing a storage replica. Either a member has
  /// failed, whether or not a spare node is available, or a log replica is standing in for it.
  public Set<Long> underReplicated() {
    Set<Long> groups = new HashSet<>();
    for (StorageReplica replica : replicas.values()) {
      if (replica.serves() && isUnderReplicated(replica.configuration())) {
        groups.add(replica.group());
      }
    }
    return groups;
  }

  /// Handles a member's report that it has no replica, because it never had one or the request to
  /// open it was lost. Any member may open it, not just the leader, because a lone replica out of
  /// three can never be elected.
  void onMissingReplica(StorageReplica replica, long member) {
    if (replica.state().isSplit()) {
      // The member could not catch up, and joins the children instead.
      replica.lineage().onMemberLeft(member);
      return;
    }
    replica.step(now -> {
      Participant participant = replica.participant();
      // A new log may start only after a chosen slot.
      boolean isBaseChosen = participant.leads() || participant.joinBase() <= participant.chosen();
      if (isBaseChosen && participant.configuration().contains(member)) {
        open(replica, member, 0);
      } else if (participant.configuration().absent().contains(member)) {
        // The node has returned without its replica, so there is nothing to wait for.
        participant.configuration().members().stream()
            .filter(each -> each.standIn() != null && each.standIn().absent() == member)
            .forEach(each ->
                endWait(
                    replica,
                    new Member(each.node(), Member.Kind.LOG),
                    Absences.name(member) + " has returned without its replica",
                    now));
      } else if (participant.mayPropose() && participant.isSettled()) {
        // The node was joining but its replica is gone. The next pass reopens it.
        participant.removeJoiner(member);
      }
    });
  }

  public Absences absences() {
    return absences;
  }

  FailureDetector failureDetector() {
    return failureDetector;
  }

  /// Accepts a move request if this node leads the group.
  void onMoveRequest(long sender, PlacementMessage.Move move) {
    StorageReplica replica = replicas.get(move.group());
    if (replica == null || replica.leader() != node.self()) {
      return;
    }
    if (move.from() == 0 && move.to() == sender && !failureDetector.stable().contains(sender)) {
      // A node that is warming up requests a group for itself, before it counts as stable.
      replica.step(now -> {
        long lag = replica.participant().lag(sender);
        if (sender != node.self()
            && lag >= 0
            && lag <= LAG_MAX
            && !failureDetector.report(sender).lossy()) {
          replica.participant().transfer(sender, now);
        }
      });
    } else {
      requestedMoves.add(move, node.environment().clock().monotonicNanos());
      onChanged(replica);
    }
  }

  /// Called when this node starts or stops being slow or lossy, so that it gives up leadership or
  /// may lead again.
  void onConditionChanged() {
    nodesChanged = true;
  }

  /// Includes the replica in the next pass, after its leader, configuration or state has changed.
  void onChanged(StorageReplica replica) {
    if (replica.leader() != node.self()) {
      // If leadership comes back, an old request must not send it to a node that is shutting down.
      requestedMoves.remove(replica.group());
    }
    changed.add(replica.group());
  }

  /// Starts a pass in the background if one is due. Called by the ticker.
  ///
  /// A pass covers only the groups that need healing or have changed, so idle groups cost almost
  /// nothing. All groups are scanned when a node fails or joins, when a wait ends, and
  /// periodically.
  ///
  /// @return the nanoseconds until the next pass is due, or [Long#MAX_VALUE] if no group needs
  ///   healing and the pass can wait for the next heartbeat
  long poll(long now) {
    if (closed) {
      return Long.MAX_VALUE;
    }
    if (now - nextPassAt >= 0 && !isPassRunning) {
      nextPassAt = now + POLL_INTERVAL.toNanos();
      boolean hasNodeChanges = failureDetector.poll(now);
      if (failureDetector.takeLoss()) {
        // A stand-in receives the entries that the stores do not hold durably. Flush them while the
        // failure timeout runs.
        delegate.checkpoint();
      }
      if (nodesChanged) {
        // Clear the flag before the pass, so that a later change triggers another one.
        nodesChanged = false;
        hasNodeChanges = true;
      }
      boolean all = absences.poll() || hasNodeChanges || now - nextFullScanAt >= 0;
      if (all) {
        nextFullScanAt = now + FULL_SCAN_INTERVAL.toNanos();
      }
      if (all || hasActiveGroups || !changed.isEmpty()) {
        isPassRunning = true;
        node.environment().tasks().fork("healing", () -> poll(all, now));
      }
    }
    boolean isDue = isPassRunning || hasActiveGroups;
    return isDue ? Math.max(nextPassAt - now, Ticker.TICK.toNanos()) : Long.MAX_VALUE;
  }

  private void poll(boolean all, long now) {
    if (all) {
      // The loop below ends a replacement that is no longer needed, but only in an active group.
      active.addAll(joining.keySet());
      absences.forgetReturned(replicas.values());
      replicas.values().forEach(each -> activateIfNeeded(each, now));
      replicas.values().stream()
          .filter(each -> each.state().isSplit())
          .forEach(each -> copy(each, now));
    }
    for (long group : List.copyOf(changed)) {
      changed.remove(group);
      activateIfNeeded(replicas.get(group), now);
    }
    long open = active.stream().filter(this::isInProgress).count();
    for (long group : List.copyOf(active)) {
      StorageReplica replica = replicas.get(group);
      if (replica != null && replica.progress().awaitsFlush()) {
        delegate.checkpoint();
      }
      if (replica != null && needsHealing(replica, now)) {
        if (isInProgress(group)
            || isUnderReplicated(replica.configuration())
            || open++ < MOVES_MAX) {
          replica.step(at -> heal(replica, at));
        }
        if (onlyWaits(replica, now)) {
          active.remove(group);
        }
      } else if (replica == null || !isSettling(replica)) {
        active.remove(group);
        joining.remove(group);
        declined.remove(group);
      }
    }
    hasActiveGroups = !active.isEmpty();
    isPassRunning = false;
  }

  /// Thousands of groups can wait for a node for days, and a step for each of them in every pass
  /// would take much CPU time. Such groups are therefore left to the full scans.
  private boolean onlyWaits(StorageReplica replica, long now) {
    Configuration configuration = replica.configuration();
    return replica.serves()
        && !isSettling(replica)
        && !configuration.hasOnlyStorageReplicas()
        && configuration.members().stream()
            .allMatch(member ->
                !failureDetector.hasFailed(member.node(), now)
                    && (member.kind() == Member.Kind.STORAGE
                        || absences.keepsWaiting(replica, member, now)));
  }

  /// A split parent's membership is fixed, so copies stand in for members that are missing, have
  /// failed or are being drained. Every holder offers copies, because any other holder may be gone.
  private void copy(StorageReplica parent, long now) {
    Configuration configuration = parent.configuration();
    Set<Long> nodes = new TreeSet<>(node.messenger().connected());
    nodes.removeIf(peer -> !node.support().disks().acceptsWrites(peer, now));
    nodes.add(node.self());
    List<Long> members = configuration.members().stream().map(Member::node).toList();
    boolean mayWait =
        members.stream().filter(each -> !failureDetector.hasFailed(each, now)).count() > 1;
    members.stream()
        .filter(each ->
            !failureDetector.hasFailed(each, now)
                || (mayWait && absences.waitFor(each).isPresent()))
        .forEach(nodes::add);
    // To a node that has just started or resumed, members that are well seem to have failed. No
    // peer is stable for it yet, so it offers no copy until it has had time to reach them.
    placement.copies(parent.group(), configuration, nodes).stream()
        .filter(to -> to != node.self())
        .filter(failureDetector.stable()::contains)
        .forEach(to -> delegate.copy(parent, to));
  }

  private boolean isInProgress(long group) {
    StorageReplica replica = replicas.get(group);
    return joining.containsKey(group)
        || (replica != null && !replica.configuration().hasOnlyStorageReplicas());
  }

  private void activateIfNeeded(@Nullable StorageReplica replica, long now) {
    if (replica != null && (isSettling(replica) || needsHealing(replica, now))) {
      active.add(replica.group());
    }
  }

  /// Whether a rebuilt replica is waiting for a flush or for its promotion.
  private static boolean isSettling(StorageReplica replica) {
    return replica.progress().awaitsPromotion() || replica.progress().awaitsFlush();
  }

  private boolean needsHealing(StorageReplica replica, long now) {
    // A split group's membership is fixed. Its children are healed instead.
    if (replica.leader() != node.self() || replica.state().isSplit()) {
      return false;
    }
    Configuration configuration = replica.configuration();
    configuration.members().forEach(member -> failureDetector.expect(member.node(), now));
    return isUnderReplicated(configuration)
        || move(replica).isPresent()
        || successor(replica).isPresent();
  }

  /// Returns the next placement move, if any. Such optional moves happen only while all members are
  /// stable.
  private Optional<ZonePlacement.Move> move(StorageReplica replica) {
    Configuration configuration = replica.configuration();
    Set<Long> stable = failureDetector.stable();
    boolean isStable =
        configuration.members().stream()
            .allMatch(member -> member.node() == node.self() || stable.contains(member.node()));
    if (!isStable) {
      return Optional.empty();
    }
    PlacementMessage.@Nullable Move requestedMove = requestedMove(replica);
    if (requestedMove != null
        && requestedMove.from() != node.self()
        && configuration.contains(requestedMove.from())
        && !configuration.contains(requestedMove.to())
        && stable.contains(requestedMove.to())) {
      return Optional.of(new ZonePlacement.Move(requestedMove.from(), requestedMove.to()));
    }
    return placement.move(replica.group(), configuration, node.self(), stable);
  }

  private PlacementMessage.@Nullable Move requestedMove(StorageReplica replica) {
    return requestedMoves.find(
        replica.group(), replica.configuration(), node.environment().clock().monotonicNanos());
  }

  /// Returns the node that should take over leadership, or empty if this node should keep it.
  private Optional<Long> successor(StorageReplica replica) {
    Configuration configuration = replica.configuration();
    Set<Long> eligible = new TreeSet<>(failureDetector.stable());
    boolean lossy = node.host().isLossy();
    if (lossy) {
      // Under heavy packet loss no peer ever counts as stable.
      eligible.addAll(node.messenger().connected());
      eligible.removeAll(failureDetector.failed());
    }
    eligible.removeIf(
        peer -> node.support().disks().state(peer).slow() || failureDetector.report(peer).lossy());
    PlacementMessage.@Nullable Move requestedMove = requestedMove(replica);
    if (requestedMove != null && requestedMove.from() == 0) {
      return Optional.of(requestedMove.to())
          .filter(to -> to != node.self() && configuration.isStorage(to) && eligible.contains(to));
    }
    boolean shouldTransfer =
        zones.isLeaving(node.self())
            || node.host().isSlow()
            || lossy
            || (requestedMove != null && requestedMove.from() == node.self());
    return shouldTransfer
        ? placement.successor(configuration, node.self(), eligible)
        : Optional.empty();
  }

  /// Whether the group includes a log replica or a member that had failed as of the last pass.
  private boolean isUnderReplicated(Configuration configuration) {
    return !configuration.hasOnlyStorageReplicas()
        || configuration.members().stream()
            .anyMatch(member -> failureDetector.failed().contains(member.node()));
  }

  /// Over very slow links, support expires before it arrives, so connected members seem to have
  /// failed. They still receive this leader's heartbeats, and would never elect another.
  private boolean lacksTimelySupport(Configuration configuration, long now) {
    return !configuration.isQuorum(member -> !failureDetector.hasFailed(member, now))
        && configuration.members().stream()
            .anyMatch(member -> failureDetector.isLate(member.node(), now));
  }

  /// Advances the group's healing by one step. Runs on the replica's serial executor.
  private void heal(StorageReplica replica, long now) {
    Participant participant = replica.participant();
    if (!participant.leads() || participant.lease() == null) {
      joining.remove(replica.group());
      return;
    }
    Configuration configuration = participant.configuration();
    if (!replica.serves() && lacksTimelySupport(configuration, now)) {
      participant.resign(now);
      return;
    }
    for (Member member : configuration.members()) {
      if (member.kind() == Member.Kind.LOG && advance(replica, member, now)) {
        return;
      }
    }

    Optional<Member> failed =
        configuration.members().stream()
            .filter(member -> failureDetector.hasFailed(member.node(), now))
            .findFirst();
    if (failed.isPresent()) {
      replace(replica, failed.get(), now);
      if (!joining.containsKey(replica.group())
          && (node.host().isLossy() || requestedMove(replica) != null)) {
        // There is no spare node, so the failure may last.
        successor(replica).ifPresent(to -> participant.transfer(to, now));
      }
    } else if (configuration.hasOnlyStorageReplicas()) {
      Optional<Long> successor = successor(replica);
      if (successor.isPresent()) {
        participant.transfer(successor.get(), now);
      } else {
        relocate(replica, now);
      }
    } else {
      joining.remove(replica.group());
    }
  }

  /// Promotes a log replica, gives its place back to the absent member, or ends its wait.
  ///
  /// @return whether a reconfiguration was proposed
  private boolean advance(StorageReplica replica, Member member, long now) {
    Participant participant = replica.participant();
    Configuration configuration = participant.configuration();
    if (member.standIn() instanceof Member.StandIn(long absent, _)
        && hasReturned(participant, absent, now)) {
      return reconfigure(
          participant,
          configuration.replacing(member.node(), new Member(absent, Member.Kind.LOG)),
          "replica.member-returned",
          now);
    }
    if (participant.storedBy(member.node()) > 0
        && reconfigure(
            participant,
            configuration.with(new Member(member.node(), Member.Kind.STORAGE)),
            "replica.storage-replica-back",
            now)) {
      return true;
    }

    if (!(member.standIn() instanceof Member.StandIn(long absent, _))) {
      return false;
    }
    if (!participant.canCatchUp(absent, now)) {
      return endWait(
          replica,
          new Member(member.node(), Member.Kind.LOG),
          "the log no longer has the entries that " + Absences.name(absent) + " is missing",
          now);
    }
    Absences.Review review = absences.review(replica, member, now);
    return !review.member().equals(member)
        && endWait(replica, review.member(), review.reasonToCopy(), now);
  }

  /// Changes a stand-in into a log replica that copies the items.
  ///
  /// @return whether the reconfiguration was proposed
  private boolean endWait(StorageReplica replica, Member next, String reason, long now) {
    Participant participant = replica.participant();
    Configuration configuration = participant.configuration();
    @Nullable Member before = configuration.member(next.node());
    boolean isProposed =
        reconfigure(participant, configuration.with(next), "replica.wait-ended", now);
    if (isProposed && before != null && before.waits()) {
      logCopy(replica, next.node(), reason);
    }
    return isProposed;
  }

  private static void logCopy(StorageReplica replica, long to, String reason) {
    LOGGER.log(
        System.Logger.Level.INFO,
        "partition " + replica.group() + " will be copied to " + Absences.name(to) + ": " + reason);
  }

  /// A member that lags could not vote in time if another one failed, so it catches up first.
  private boolean hasReturned(Participant participant, long absent, long now) {
    long lag = participant.lag(absent);
    return node.support().isHeld(absent, now)
        && lag >= 0
        && lag <= LAG_MAX
        && participant.canCatchUp(absent, now)
        && !zones.isLeaving(absent);
  }

  private boolean reconfigure(Participant participant, Configuration next, String event, long now) {
    boolean isProposed = participant.reconfigure(next, now) > 0;
    if (isProposed) {
      node.probes().hit(event);
    }
    return isProposed;
  }

  private void replace(StorageReplica replica, Member failed, long now) {
    Configuration configuration = replica.participant().configuration();
    @Nullable Long spare = joining.get(replica.group());
    if (spare == null || failureDetector.hasFailed(spare, now) || configuration.contains(spare)) {
      Set<Long> candidates = new TreeSet<>(node.messenger().connected());
      // An absent member returns only to its own place.
      configuration.absent().forEach(candidates::remove);
      Optional<Long> found =
          placement.spare(
              replica.group(),
              configuration,
              failed.node(),
              candidates,
              declined.getOrDefault(replica.group(), 0L));
      if (found.isEmpty()) {
        return;
      }
      spare = found.get();
      joining.put(replica.group(), spare);
    }
    Absences.Review successor = absences.successor(replica, failed, spare, now);
    if (swapIn(replica, failed.node(), successor.member(), now)) {
      node.probes().hit("replica.log-replica-in-place");
      if (!successor.member().waits()) {
        logCopy(replica, spare, successor.reasonToCopy());
      }
    }
  }

  /// Advances the move of a misplaced member in an otherwise healthy group.
  private void relocate(StorageReplica replica, long now) {
    Optional<ZonePlacement.Move> found = move(replica);
    if (found.isEmpty()) {
      joining.remove(replica.group());
      return;
    }
    ZonePlacement.Move move = found.get();
    joining.put(replica.group(), move.to());
    Participant participant = replica.participant();
    if (!replica.progress().archived().allowsMoveAfter(participant.joinBase(), now)) {
      return;
    }
    boolean isRequested = requestedMove(replica) != null;
    if (swapIn(replica, move.from(), new Member(move.to(), Member.Kind.LOG), now)) {
      node.probes().hit(isRequested ? "replica.moved-as-asked" : "replica.zone-regained");
      String reason =
          isRequested
              ? "the rebalancer or an operator moves it from " + Absences.name(move.from())
              : zones.isLeaving(move.from())
                  ? Absences.name(move.from()) + " is being drained"
                  : "its replicas are not spread over three zones";
      logCopy(replica, move.to(), reason);
    }
  }

  /// Replaces a member with a log replica on the spare node, once that has caught up with the log.
  ///
  /// @param leaving the member to replace, or 0 to add a member
  /// @return whether the reconfiguration was proposed
  private boolean swapIn(StorageReplica replica, long leaving, Member added, long now) {
    Participant participant = replica.participant();
    long lag = participant.lag(added.node());
    if (lag < 0) {
      // The archiver of a promoted replica needs the entries that are not archived yet.
      long needless =
          Math.min(participant.storedWithout(leaving), replica.progress().archived().released());
      open(replica, added.node(), added.waits() ? needless : 0);
    }
    if (lag < 0 || lag > LAG_MAX) {
      return false;
    }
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

  /// Opens a replica on the node and starts sending it the log.
  ///
  /// @param needless the slot up to which the node needs no entries
  private void open(StorageReplica replica, long to, long needless) {
    Participant participant = replica.participant();
    long slot = Math.max(participant.joinBase(), needless);
    boolean joins = slot > 0 || !participant.configuration().contains(to);
    PlacementMessage.Open open =
        new PlacementMessage.Open(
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
            OPEN_TIMEOUT,
            outcome -> {
              if (outcome
                  instanceof CallOutcome.Responded<NodeMessage>(PlacementMessage.Result result)) {
                if (result instanceof PlacementMessage.Confirmed) {
                  replica.step(now -> participant.join(to, now));
                } else if (joining.remove(replica.group(), to)) {
                  declined.put(replica.group(), to);
                }
              }
            });
  }
}
