package dev.evenkeel.api.admin;

import dev.evenkeel.api.Operation;
import dev.evenkeel.api.Response;
import dev.evenkeel.api.wire.JsonOut;
import dev.evenkeel.api.wire.Member;
import dev.evenkeel.api.wire.Members;
import dev.evenkeel.api.wire.Shape;
import dev.evenkeel.api.wire.Structure;
import dev.evenkeel.model.ApiException;
import java.util.List;
import java.util.function.Function;

/// An admin operation that performs, or dry-runs, one [Fleet] action.
///
/// @param step performs the action with the request's parameters; blocks
record FleetOperation(String name, Structure input, Function<Members, Fleet.Plan> step)
    implements Operation.Blocking {
  static final int NODE_MAX = 65_535;

  private static final Structure.Builder OF_NODE = Structure.of("NodeInput");
  private static final Member<Integer> NODE = OF_NODE.required("Node", Shape.integer(1, NODE_MAX));
  private static final Member<Boolean> LOST = OF_NODE.optional("Lost", Shape.bool());
  private static final Member<Boolean> NODE_DRY = OF_NODE.optional("DryRun", Shape.bool());
  private static final Structure NODE_INPUT = OF_NODE.build();

  private static final Structure.Builder OF_MOVE = Structure.of("MovePartitionInput");
  private static final Member<String> MOVED = OF_MOVE.required("Partition", Shape.string(1, 20));
  private static final Member<Integer> FROM = OF_MOVE.required("From", Shape.integer(1, NODE_MAX));
  private static final Member<Integer> TO = OF_MOVE.required("To", Shape.integer(1, NODE_MAX));
  private static final Member<Boolean> MOVE_DRY = OF_MOVE.optional("DryRun", Shape.bool());
  private static final Structure MOVE_INPUT = OF_MOVE.build();

  private static final Structure.Builder OF_LEAD = Structure.of("TransferPartitionInput");
  private static final Member<String> LED = OF_LEAD.required("Partition", Shape.string(1, 20));
  private static final Member<Integer> HEIR = OF_LEAD.required("To", Shape.integer(1, NODE_MAX));
  private static final Member<Boolean> LEAD_DRY = OF_LEAD.optional("DryRun", Shape.bool());
  private static final Structure LEAD_INPUT = OF_LEAD.build();

  private static final Structure.Builder TO_FORGET = Structure.of("ForgetRoutesInput");
  private static final Member<Boolean> FORGET_DRY = TO_FORGET.optional("DryRun", Shape.bool());
  private static final Structure FORGET_INPUT = TO_FORGET.build();

  private static final Structure.Builder TO_RESTORE = Structure.of("RestoreRegionInput");
  private static final Member<String> REGION = TO_RESTORE.optional("Region", Shape.string(0, 64));
  private static final Member<Long> AT = TO_RESTORE.optional("At", Shape.timestamp());
  private static final Member<Boolean> RESTORE_DRY = TO_RESTORE.optional("DryRun", Shape.bool());
  private static final Structure RESTORE_INPUT = TO_RESTORE.build();

  static List<FleetOperation> all(Fleet fleet) {
    return List.of(
        new FleetOperation(
            "RestoreRegion",
            RESTORE_INPUT,
            each ->
                fleet.restore(each.get(REGION, ""), each.get(AT), each.get(RESTORE_DRY, false))),
        new FleetOperation(
            "ForgetRoutes", FORGET_INPUT, each -> fleet.forgetRoutes(each.get(FORGET_DRY, false))),
        new FleetOperation(
            "DrainNode",
            NODE_INPUT,
            each -> fleet.drain(each.need(NODE), each.get(NODE_DRY, false))),
        new FleetOperation(
            "KeepNode", NODE_INPUT, each -> fleet.keep(each.need(NODE), each.get(NODE_DRY, false))),
        new FleetOperation(
            "DecommissionNode",
            NODE_INPUT,
            each ->
                fleet.remove(each.need(NODE), each.get(LOST, false), each.get(NODE_DRY, false))),
        new FleetOperation(
            "MovePartition",
            MOVE_INPUT,
            each ->
                fleet.move(
                    partition(each.need(MOVED)),
                    each.need(FROM),
                    each.need(TO),
                    each.get(MOVE_DRY, false))),
        new FleetOperation(
            "TransferPartition",
            LEAD_INPUT,
            each ->
                fleet.lead(partition(each.need(LED)), each.need(HEIR), each.get(LEAD_DRY, false))));
  }

  private static long partition(String text) {
    try {
      return Long.parseLong(text);
    } catch (NumberFormatException _) {
      throw ApiException.validation("Partition must be a number: " + text);
    }
  }

  @Override
  public String service() {
    return AdminOperations.SERVICE;
  }

  @Override
  public Response run(Members request) {
    Fleet.Plan plan = step.apply(request);
    return Response.ok(
        JsonOut.start().number("job", plan.job()).string("sentence", plan.sentence()));
  }
}
