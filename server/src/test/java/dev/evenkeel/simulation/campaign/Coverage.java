package dev.evenkeel.simulation.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.frontend.api.Dispatcher;
import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.frontend.api.admin.AdminOperations;
import dev.evenkeel.frontend.api.wire.ServiceModel;
import dev.evenkeel.simulation.allfeatures.Plan;
import dev.evenkeel.simulation.control.Calls;
import dev.evenkeel.simulation.control.ControlPlaneScenario;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/// The events that must occur at least once in a campaign for a passing result to be meaningful.
final class Coverage {
  /// Injected faults and their effects on clients.
  private static final List<String> SIMULATION_EVENTS =
      List.of(
          "simulation.clock-jumped",
          "simulation.closed-in-order",
          "simulation.cold-store",
          "simulation.condition-failed",
          "simulation.damaged-log-refused",
          "simulation.disk-full",
          "simulation.failing-NAMES",
          "simulation.failing-READ",
          "simulation.failing-SYNC",
          "simulation.failing-SYNC_FOLDER",
          "simulation.failing-WRITE",
          "simulation.killed",
          "simulation.old-record-damaged",
          "simulation.power-lost",
          "simulation.power-lost-during-start",
          "simulation.slow-disk",
          "simulation.start-refused-for-a-fault",
          "simulation.table-came-and-went",
          "simulation.walk-completed");

  /// Probes in the database's own code.
  private static final List<String> DATABASE_EVENTS =
      List.of(
          "wal.batch-of-several-groups",
          "wal.disk-full",
          "wal.disk-room-again",
          "wal.failed",
          "wal.segment-created",
          "wal.segment-freed",
          "wal.segment-reused",
          "wal.torn-tail-truncated");

  /// The events that a multi-node campaign must cover.
  private static final List<String> REGION_EVENTS =
      List.of(
          "expiry.item-deleted",
          "expiry.item-renewed",
          "index.batch-refused",
          "paxos.leader-took-a-higher-ballot",
          "paxos.leadership-transferred",
          "replica.former-member-gone",
          "replica.handed-over",
          "replica.log-replica-in-place",
          "replica.moved-as-asked",
          "replica.restored",
          "replica.storage-replica-back",
          "replica.store-stalled",
          "replica.support-doubted",
          "replica.support-lapsed",
          "replica.zone-regained",
          "rpc.connected-through-relay",
          "rpc.connection-lost",
          "scrub.files-checked",
          "scrub.indexes-compared",
          "scrub.replicas-compared",
          "simulation.replica-discarded",
          "simulation.store-salvaged",
          "simulation.clock-jumped",
          "simulation.closed-in-order",
          "simulation.cold-store",
          "simulation.condition-failed",
          "simulation.connections-broken",
          "simulation.cut-one-way",
          "simulation.disk-full",
          "simulation.disk-lost",
          "simulation.failing-NAMES",
          "simulation.failing-READ",
          "simulation.failing-SYNC",
          "simulation.failing-SYNC_FOLDER",
          "simulation.failing-WRITE",
          "simulation.followed-a-change",
          "simulation.followed-an-expiry",
          "simulation.followed-to-a-split",
          "simulation.index-added",
          "simulation.indexes-compared",
          "simulation.killed",
          "simulation.looked-again",
          "simulation.move-asked-for",
          "simulation.paused",
          "simulation.piece-damaged",
          "simulation.power-lost",
          "simulation.power-lost-during-start",
          "simulation.region-lost-power",
          "simulation.slow-disk",
          "simulation.slow-node",
          "simulation.split",
          "simulation.start-refused-for-a-fault",
          "simulation.store-stalled",
          "simulation.store-stopped",
          "simulation.transfer-asked-for",
          "simulation.unreliable-delivery",
          "simulation.walk-completed",
          "simulation.zone-cut-off",
          "simulation.zone-lost-power",
          "wal.disk-full",
          "wal.failed");

  static final List<String> TRANSACTION_EVENTS =
      List.of(
          "simulation.bank-total",
          "simulation.ledger-split",
          "simulation.lists-appended",
          "simulation.lists-read",
          "simulation.money-moved",
          "transaction.committed",
          "transaction.canceled",
          "transaction.given-up",
          "transaction.read-again");

  static final List<String> MOVE_EVENTS =
      List.of(
          "replica.moved-as-asked",
          "simulation.split",
          "simulation.zone-lost-power",
          "simulation.region-lost-power");

  private Coverage() {}

  /// Returns every variant of the control-plane scenario, and every control-plane operation.
  static List<String> controlPlaneEvents() {
    Dispatcher dispatcher =
        Objects.requireNonNull(
                Calls.start(1, 1, 1).region.nodes().iterator().next().machine().service())
            .dispatcher();
    List<String> registered =
        Stream.concat(
                ServiceModel.load().operations().stream()
                    .filter(name ->
                        !name.matches(".*(Items?|Statement|Transaction|Query|Scan|SearchVectors)"))
                    .map(name -> Operation.DYNAMODB + "." + name),
                AdminOperations.PATHS.values().stream())
            .map(dispatcher::operation)
            .filter(name -> !name.isEmpty())
            .toList();
    assertThat(registered).contains("CreateBackup", "DrainNode");
    return Stream.concat(registered.stream(), ControlPlaneScenario.allVariants().stream()).toList();
  }

  static List<String> allFeaturesEvents() {
    return Stream.concat(
            Plan.allPairs().stream(),
            Stream.of(
                "global.backlog-dropped", "global.parent-read", "global.tombstones-collected"))
        .toList();
  }

  static List<String> regionEvents() {
    return REGION_EVENTS;
  }

  static List<String> events() {
    return Stream.concat(SIMULATION_EVENTS.stream(), DATABASE_EVENTS.stream()).toList();
  }
}
