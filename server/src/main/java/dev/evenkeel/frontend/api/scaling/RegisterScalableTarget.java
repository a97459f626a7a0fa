package dev.evenkeel.frontend.api.scaling;

import dev.evenkeel.cluster.catalogue.CapacityUpdater;
import dev.evenkeel.cluster.catalogue.CapacityUpdater.Step;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.ProvisionedUnits;
import dev.evenkeel.data.model.ScalableTarget;
import dev.evenkeel.data.model.ScalableTarget.Suspended;
import dev.evenkeel.data.model.TableSettings;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import dev.evenkeel.platform.environment.Environment;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Sets the auto scaling bounds of a table or index and adjusts its capacity to fit them.
final class RegisterScalableTarget implements ScalingOperation {
  private static final Structure.Builder INPUT = Structure.of("RegisterScalableTargetRequest");
  private static final TargetId.Parts NAME = TargetId.Parts.declare(INPUT);
  private static final Member<Integer> MIN = INPUT.optional("MinCapacity", ScalingShapes.NUMBER);
  private static final Member<Integer> MAX = INPUT.optional("MaxCapacity", ScalingShapes.NUMBER);
  private static final Member<String> ROLE = INPUT.optional("RoleARN", ScalingShapes.ID);
  private static final Member<Members> SUSPENDED =
      INPUT.optional("SuspendedState", SuspendedState.SHAPE);
  private static final Member<SequencedMap<String, String>> TAGS =
      INPUT.optional("Tags", ScalingShapes.TAGS);
  private static final Structure SHAPE = INPUT.build();

  private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

  /// If the table is still updating after this many polls, autoadmin adjusts its capacity later.
  private static final int POLLS_MAX = 50;

  private final Environment environment;
  private final Scalables scalables;
  private final CapacityUpdater capacityUpdater;

  RegisterScalableTarget(Environment environment, Scalables scalables) {
    this.environment = environment;
    this.scalables = scalables;
    this.capacityUpdater =
        new CapacityUpdater(scalables.catalogue(), scalables.scalings(), environment.clock());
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
  public Structure input() {
    return SHAPE;
  }

  @Override
  public Response run(Members request) {
    TargetId name = NAME.of(request);
    ProvisionedUnits units = existing(name);
    long now = environment.clock().wallMillis();
    @Nullable ScalableTarget target =
        scalables
            .scalings()
            .change(
                units, scaling -> scaling.withNewBounds(registered(request, scaling.target(), now)))
            .target();
    if (target == null) {
      throw new IllegalStateException("the target is missing after registration");
    }
    applyBounds(name, target);
    return Response.ok(JsonOut.start().string("ScalableTargetARN", scalables.arn(units, target)));
  }

  private ProvisionedUnits existing(TargetId name) {
    boolean ofIndex = name.resource().matches("table/[^/]+/index/[^/]+");
    String dimension = ofIndex ? "dynamodb:index:" : "dynamodb:table:";
    if (!name.namespace().equals(TargetId.DYNAMODB)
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
    TableSettings settings = units.table().settings();
    if (Objects.requireNonNullElse(settings.pending(), settings.capacity()).onDemand()) {
      throw ApiException.validation(
          "Validation failed for scalable target. Reason: PAY_PER_REQUEST table mode is not scalable.");
    }
    return units;
  }

  /// Builds the target. Omitted members keep their previous values.
  private static ScalableTarget registered(
      Members request, @Nullable ScalableTarget before, long nowMillis) {
    if (before == null && !(request.has(MIN) && request.has(MAX))) {
      throw ApiException.validation(
          (request.has(MIN) ? "Maximum" : "Minimum") + " capacity must be specified");
    }
    long min = request.has(MIN) || before == null ? request.need(MIN) : before.min();
    long max = request.has(MAX) || before == null ? request.need(MAX) : before.max();
    if (min < 1) {
      throw ApiException.validation("MinCapacity must be at least 1 for DynamoDB");
    }
    if (min > max) {
      throw ApiException.validation("Maximum capacity cannot be less than minimum capacity");
    }
    SortedMap<String, String> tags = new TreeMap<>(request.get(TAGS, new LinkedHashMap<>()));
    Tags.checkKeys(tags.keySet());
    if (before != null && !tags.isEmpty()) {
      throw ApiException.validation(
          "The scalable target already exists; use TagResource to change its tags");
    }
    Tags.checkCount(tags);
    @Nullable String role = request.get(ROLE);
    return new ScalableTarget(
        min,
        max,
        before == null ? nowMillis : before.createdMillis(),
        role == null && before != null ? before.role() : role,
        SuspendedState.changed(
            request.get(SUSPENDED), before == null ? Suspended.NOTHING : before.suspended()),
        before == null ? tags : before.tags(),
        before == null ? null : before.policy(),
        before == null ? List.of() : before.actions());
  }

  /// Adjusts the capacity to fit the bounds. Retries briefly, because clients often register reads
  /// and writes in quick succession, while the table is still updating.
  private void applyBounds(TargetId name, ScalableTarget target) {
    try {
      for (int poll = 0; poll < POLLS_MAX; poll++) {
        @Nullable ProvisionedUnits units = scalables.find(name);
        if (units == null || units.units() == 0) {
          return;
        }
        @Nullable Step step = Step.within(units, target);
        if (step == null && units.areChangeable()) {
          scalables.scalings().confirmBounds(units, units.units());
          return;
        }
        if (step != null && units.areChangeable() && capacityUpdater.apply(List.of(step))) {
          return;
        }
        environment.tasks().pause(POLL_INTERVAL);
      }
    } catch (InterruptedException _) {
      // The node is shutting down. The response is still correct.
      Thread.currentThread().interrupt();
    }
  }
}
