package dev.evenkeel.api.scaling;

import dev.evenkeel.api.Response;
import dev.evenkeel.api.wire.JsonOut;
import dev.evenkeel.api.wire.Member;
import dev.evenkeel.api.wire.Members;
import dev.evenkeel.api.wire.Shape;
import dev.evenkeel.api.wire.Structure;
import dev.evenkeel.catalogue.Rescaling;
import dev.evenkeel.catalogue.Rescaling.Step;
import dev.evenkeel.environment.Environment;
import dev.evenkeel.model.ApiException;
import dev.evenkeel.model.ProvisionedUnits;
import dev.evenkeel.model.ScalableTarget;
import dev.evenkeel.model.ScalableTarget.Suspended;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Sets the auto scaling bounds of a table or index and adjusts its capacity to fit them.
final class RegisterScalableTarget implements ScalingOperation {
  private static final Structure.Builder INPUT = Structure.of("RegisterScalableTargetRequest");
  private static final Named.Parts NAME = Named.Parts.next(INPUT);
  private static final Member<Integer> LEAST = INPUT.optional("MinCapacity", ScalingShapes.NUMBER);
  private static final Member<Integer> MOST = INPUT.optional("MaxCapacity", ScalingShapes.NUMBER);
  private static final Member<String> ROLE = INPUT.optional("RoleARN", ScalingShapes.ID);
  private static final Member<Members> SUSPENDED =
      INPUT.optional("SuspendedState", SuspendedState.SHAPE);
  private static final Member<SequencedMap<String, String>> TAGS =
      INPUT.optional("Tags", ScalingShapes.TAGS);
  private static final Structure SHAPE = INPUT.build();

  private static final Duration LOOK = Duration.ofMillis(10);

  /// If the table is still updating after this many polls, autoadmin adjusts its capacity later.
  private static final int LOOKS_MAX = 50;

  private final Environment environment;
  private final Scalables scalables;
  private final Rescaling rescaling;

  RegisterScalableTarget(Environment environment, Scalables scalables) {
    this.environment = environment;
    this.scalables = scalables;
    this.rescaling =
        new Rescaling(scalables.catalogue(), scalables.scalings(), environment.clock());
  }

  /// The shape that specifies which scaling activities are suspended.
  private static final class SuspendedState {
    private static final Structure.Builder INPUT = Structure.of("SuspendedState");
    static final Member<Boolean> IN = INPUT.optional("DynamicScalingInSuspended", Shape.bool());
    static final Member<Boolean> OUT = INPUT.optional("DynamicScalingOutSuspended", Shape.bool());
    static final Member<Boolean> SCHEDULED =
        INPUT.optional("ScheduledScalingSuspended", Shape.bool());
    static final Structure SHAPE = INPUT.build();

    private SuspendedState() {}

    static Suspended changed(@Nullable Members given, Suspended before) {
      return given == null
          ? before
          : new Suspended(
              given.get(IN, before.in()),
              given.get(OUT, before.out()),
              given.get(SCHEDULED, before.scheduled()));
    }
  }

  @Override
  public String name() {
    return "RegisterScalableTarget";
  }

  @Override
  public Structure input() {
    return SHAPE;
  }

  @Override
  public Response run(Members request) {
    Named name = NAME.of(request);
    ProvisionedUnits units = existing(name);
    long now = environment.clock().wallMillis();
    @Nullable ScalableTarget target =
        scalables
            .scalings()
            .change(
                units, scaling -> scaling.withTarget(registered(request, scaling.target(), now)))
            .target();
    if (target == null) {
      throw new IllegalStateException("the target is missing after registration");
    }
    bringWithin(name, target);
    return Response.ok(JsonOut.start().string("ScalableTargetARN", scalables.arn(units, target)));
  }

  private ProvisionedUnits existing(Named name) {
    boolean ofIndex = name.resource().matches("table/[^/]+/index/[^/]+");
    String dimension = ofIndex ? "dynamodb:index:" : "dynamodb:table:";
    if (!name.namespace().equals(Named.DYNAMODB)
        || !name.dimension().startsWith(dimension)
        || !(ofIndex || name.resource().matches("table/[^/]+"))) {
      throw ApiException.validation(
          "Unsupported service namespace, resource type or scalable dimension");
    }
    @Nullable ProvisionedUnits units = scalables.find(name);
    if (units == null) {
      throw ApiException.of(
          ApiException.Kind.SCALED_NOT_FOUND,
          "DynamoDB " + (ofIndex ? "index" : "table") + " does not exist: " + name.resource());
    }
    return units;
  }

  /// Builds the target. Omitted members keep their previous values.
  private static ScalableTarget registered(
      Members request, @Nullable ScalableTarget before, long nowMillis) {
    if (before == null && !(request.has(LEAST) && request.has(MOST))) {
      throw ApiException.validation(
          "MinCapacity and MaxCapacity are required to register a scalable target");
    }
    long least = request.has(LEAST) || before == null ? request.need(LEAST) : before.least();
    long most = request.has(MOST) || before == null ? request.need(MOST) : before.most();
    if (least < 1) {
      throw ApiException.validation("MinCapacity must be at least 1 for DynamoDB");
    }
    if (least > most) {
      throw ApiException.validation("MaxCapacity cannot be less than MinCapacity");
    }
    SortedMap<String, String> tags =
        new TreeMap<>(before == null ? new TreeMap<>() : before.tags());
    tags.putAll(request.get(TAGS, new LinkedHashMap<>()));
    Tags.checkCount(tags);
    @Nullable String role = request.get(ROLE);
    return new ScalableTarget(
        least,
        most,
        before == null ? nowMillis : before.createdMillis(),
        role == null && before != null ? before.role() : role,
        SuspendedState.changed(
            request.get(SUSPENDED), before == null ? Suspended.NOTHING : before.suspended()),
        tags,
        before == null ? null : before.policy(),
        before == null ? List.of() : before.actions());
  }

  /// Adjusts the capacity to fit the bounds. Retries briefly, because clients often register reads
  /// and writes in quick succession, while the table is still updating.
  private void bringWithin(Named name, ScalableTarget target) {
    try {
      for (int look = 0; look < LOOKS_MAX; look++) {
        @Nullable ProvisionedUnits units = scalables.find(name);
        if (units == null || units.units() == 0) {
          return;
        }
        @Nullable Step step = Step.within(units, target);
        if (step == null || (units.areChangeable() && rescaling.take(List.of(step)))) {
          return;
        }
        environment.tasks().pause(LOOK);
      }
    } catch (InterruptedException _) {
      // The node is shutting down. The response is still correct.
      Thread.currentThread().interrupt();
    }
  }
}
