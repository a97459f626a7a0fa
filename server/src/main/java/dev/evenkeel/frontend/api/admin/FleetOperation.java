package dev.evenkeel.frontend.api.admin;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Function;

/// An admin operation that performs, or dry-runs, one operator action.
///
/// @param step performs the action with the request's parameters; blocks
record FleetOperation(String name, Structure input, Function<Members, Fleet.Plan> step)
    implements AdminOperation {
  static final int NODE_MAX = 65_535;

  private static final Structure.Builder NODE_BUILDER = Structure.of("NodeInput");
  private static final Member<Integer> NODE =
      NODE_BUILDER.required("Node", Shape.integer(1, NODE_MAX));
  private static final Member<Boolean> LOST = NODE_BUILDER.optional("Lost", Shape.bool());
  private static final Member<Boolean> NODE_DRY = NODE_BUILDER.optional("DryRun", Shape.bool());
  private static final Structure NODE_INPUT = NODE_BUILDER.build();

  private static final Structure.Builder MOVE_BUILDER = Structure.of("MovePartitionInput");
  private static final Member<String> MOVE_PARTITION =
      MOVE_BUILDER.required("Partition", Shape.string(1, 20));
  private static final Member<Integer> FROM =
      MOVE_BUILDER.required("From", Shape.integer(1, NODE_MAX));
  private static final Member<Integer> TO = MOVE_BUILDER.required("To", Shape.integer(1, NODE_MAX));
  private static final Member<Boolean> MOVE_DRY = MOVE_BUILDER.optional("DryRun", Shape.bool());
  private static final Structure MOVE_INPUT = MOVE_BUILDER.build();

  private static final Structure.Builder LEAD_BUILDER = Structure.of("TransferPartitionInput");
  private static final Member<String> LEAD_PARTITION =
      LEAD_BUILDER.required("Partition", Shape.string(1, 20));
  private static final Member<Integer> NEW_LEADER =
      LEAD_BUILDER.required("To", Shape.integer(1, NODE_MAX));
  private static final Member<Boolean> LEAD_DRY = LEAD_BUILDER.optional("DryRun", Shape.bool());
  private static final Structure LEAD_INPUT = LEAD_BUILDER.build();

  private static final Structure.Builder FORGET_BUILDER = Structure.of("ForgetRoutesInput");
  private static final Member<Boolean> FORGET_DRY = FORGET_BUILDER.optional("DryRun", Shape.bool());
  private static final Structure FORGET_INPUT = FORGET_BUILDER.build();

  private static final Structure.Builder RESTORE_BUILDER = Structure.of("RestoreRegionInput");
  private static final Member<String> REGION =
      RESTORE_BUILDER.optional("Region", Shape.string(0, 64));
  private static final Member<Long> AT = RESTORE_BUILDER.optional("At", Shape.timestamp());
  private static final Member<String> MASTER_KEY =
      RESTORE_BUILDER.optional("MasterKey", Shape.string(1, 1_024)).sensitive();
  private static final Member<Boolean> RESTORE_DRY =
      RESTORE_BUILDER.optional("DryRun", Shape.bool());
  private static final Structure RESTORE_INPUT = RESTORE_BUILDER.build();

  private static final Structure.Builder FINALIZE_BUILDER = Structure.of("FinalizeUpgradeInput");
  private static final Member<Boolean> FINALIZE_DRY =
      FINALIZE_BUILDER.optional("DryRun", Shape.bool());
  private static final Structure FINALIZE_INPUT = FINALIZE_BUILDER.build();

  static List<FleetOperation> all(Fleet fleet, Upgrades upgrades) {
    return List.of(
        new FleetOperation(
            "FinalizeUpgrade",
            FINALIZE_INPUT,
            request ->
                new Fleet.Plan(0, upgrades.finalizeUpgrade(request.get(FINALIZE_DRY, false)))),
        new FleetOperation(
            "RestoreRegion",
            RESTORE_INPUT,
            request ->
                fleet.restore(
                    request.get(REGION, ""),
                    request.get(AT),
                    request.get(MASTER_KEY, "").getBytes(StandardCharsets.UTF_8),
                    request.get(RESTORE_DRY, false))),
        new FleetOperation(
            "ForgetRoutes",
            FORGET_INPUT,
            request -> fleet.forgetRoutes(request.get(FORGET_DRY, false))),
        new FleetOperation(
            "DrainNode",
            NODE_INPUT,
            request -> fleet.drain(request.need(NODE), request.get(NODE_DRY, false))),
        new FleetOperation(
            "KeepNode",
            NODE_INPUT,
            request -> fleet.keep(request.need(NODE), request.get(NODE_DRY, false))),
        new FleetOperation(
            "DecommissionNode",
            NODE_INPUT,
            request ->
                fleet.remove(
                    request.need(NODE), request.get(LOST, false), request.get(NODE_DRY, false))),
        new FleetOperation(
            "MovePartition",
            MOVE_INPUT,
            request ->
                fleet.move(
                    partition(request.need(MOVE_PARTITION)),
                    request.need(FROM),
                    request.need(TO),
                    request.get(MOVE_DRY, false))),
        new FleetOperation(
            "TransferPartition",
            LEAD_INPUT,
            request ->
                fleet.transferLeadership(
                    partition(request.need(LEAD_PARTITION)),
                    request.need(NEW_LEADER),
                    request.get(LEAD_DRY, false))));
  }

  private static long partition(String text) {
    try {
      return Long.parseLong(text);
    } catch (NumberFormatException _) {
      throw ApiException.validation("Partition must be a number: " + text);
    }
  }

  @Override
  public Response run(Members request) {
    Fleet.Plan plan = step.apply(request);
    JsonOut out = JsonOut.start().number("job", plan.job()).string("message", plan.message());
    return Response.ok(plan.restore() == null ? out : out.members(plan.restore()));
  }
}
