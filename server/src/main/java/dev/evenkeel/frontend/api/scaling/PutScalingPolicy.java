package dev.evenkeel.frontend.api.scaling;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.ScalableTarget;
import dev.evenkeel.data.model.ScalableTarget.TargetTracking;
import dev.evenkeel.data.model.Scaling;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import dev.evenkeel.platform.environment.Clock;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Sets the policy that scales a table or index with its consumed capacity. DynamoDB supports only
/// target tracking, and only one policy per target because there is only one metric.
final class PutScalingPolicy implements ScalingOperation {
  static final String TARGET_TRACKING = "TargetTrackingScaling";

  private static final Structure.Builder INPUT = Structure.of("PutScalingPolicyRequest");
  private static final Member<String> POLICY = INPUT.required("PolicyName", Shape.string(1, 256));
  private static final TargetId.Parts NAME = TargetId.Parts.declare(INPUT);
  private static final Member<String> TYPE =
      INPUT.optional(
          "PolicyType", Shape.enumeration("StepScaling", TARGET_TRACKING, "PredictiveScaling"));
  private static final Member<String> STEPS =
      INPUT.optional("StepScalingPolicyConfiguration", skipped("StepScalingPolicyConfiguration"));
  private static final Member<Members> TRACKING =
      INPUT.optional("TargetTrackingScalingPolicyConfiguration", Configuration.SHAPE);
  private static final Member<String> PREDICTION =
      INPUT.optional(
          "PredictiveScalingPolicyConfiguration", skipped("PredictiveScalingPolicyConfiguration"));
  private static final Structure SHAPE = INPUT.build();

  private static final Pattern PRINTABLE = Pattern.compile("\\p{Print}+");

  private final Clock clock;
  private final Scalables scalables;

  PutScalingPolicy(Clock clock, Scalables scalables) {
    this.clock = clock;
    this.scalables = scalables;
  }

  /// The shape of the target tracking configuration.
  private static final class Configuration {
    private static final Structure.Builder INPUT =
        Structure.of("TargetTrackingScalingPolicyConfiguration");
    static final Member<Double> TARGET = INPUT.required("TargetValue", Shape.decimal());
    static final Member<Members> METRIC =
        INPUT.optional("PredefinedMetricSpecification", Metric.SHAPE);
    static final Member<String> OTHER_METRIC =
        INPUT.optional("CustomizedMetricSpecification", skipped("CustomizedMetricSpecification"));
    static final Member<Integer> OUT = INPUT.optional("ScaleOutCooldown", ScalingShapes.NUMBER);
    static final Member<Integer> IN = INPUT.optional("ScaleInCooldown", ScalingShapes.NUMBER);
    static final Member<Boolean> ONLY_OUT = INPUT.optional("DisableScaleIn", Shape.bool());
    static final Structure SHAPE = INPUT.build();

    private Configuration() {}
  }

  /// The shape of the predefined metric specification.
  private static final class Metric {
    private static final Structure.Builder INPUT = Structure.of("PredefinedMetricSpecification");
    static final Member<String> TYPE = INPUT.required("PredefinedMetricType", ScalingShapes.METRIC);
    static final Member<String> LABEL = INPUT.optional("ResourceLabel", Shape.string(1, 1_023));
    static final Structure SHAPE = INPUT.build();

    private Metric() {}
  }

  /// Returns a shape that skips its content, for members that are rejected whenever they are
  /// present.
  private static Shape<String> skipped(String model) {
    return Shape.delegated(
        model,
        parser -> {
          parser.skipChildren();
          return model;
        });
  }

  @Override
  public Structure input() {
    return SHAPE;
  }

  @Override
  public Response run(Members request) {
    ScalingShapes.checkPattern(request.need(POLICY), POLICY, PRINTABLE);
    rejectOtherPolicyTypes(request);
    @Nullable Members configuration = request.get(TRACKING);
    if (configuration == null) {
      throw ApiException.validation(
          "TargetTrackingScalingPolicyConfiguration is required for the policy type "
              + TARGET_TRACKING);
    }
    TargetId name = NAME.of(request);
    checkMetric(configuration, name);
    TargetTracking given = policy(request.need(POLICY), configuration, clock.wallMillis());
    Scalable scalable = scalables.registered(name);
    Scaling scaling =
        scalables.scalings().change(scalable.units(), before -> with(given, before, name));
    @Nullable ScalableTarget target = scaling.target();
    if (target == null || target.policy() == null) {
      throw new IllegalStateException("the policy is missing after it was stored");
    }
    return Response.ok(
        JsonOut.start()
            .string("PolicyARN", scalables.arn(scalable.units(), target.policy()))
            .array("Alarms")
            .endArray());
  }

  private static Scaling with(TargetTracking given, Scaling before, TargetId name) {
    @Nullable ScalableTarget target = before.target();
    if (target == null) {
      throw name.notRegistered();
    }
    @Nullable TargetTracking policy = target.policy();
    if (policy != null && !policy.name().equals(given.name())) {
      throw ApiException.validation(
          "Only one TargetTrackingScaling policy for a given metric specification is allowed.");
    }
    return before.withTarget(
        target.withPolicy(policy == null ? given : given.createdAt(policy.createdMillis())));
  }

  private static void rejectOtherPolicyTypes(Members request) {
    if (!request.get(TYPE, TARGET_TRACKING).equals(TARGET_TRACKING)
        || request.has(STEPS)
        || request.has(PREDICTION)) {
      throw ApiException.validation(
          "DynamoDB tables and indexes support only the policy type " + TARGET_TRACKING);
    }
  }

  private static void checkMetric(Members configuration, TargetId name) {
    if (configuration.has(Configuration.OTHER_METRIC)) {
      throw ApiException.notSupported(Configuration.OTHER_METRIC.name());
    }
    @Nullable Members metric = configuration.get(Configuration.METRIC);
    String expected = metric(name.dimension().endsWith("WriteCapacityUnits"));
    if (metric == null || !metric.need(Metric.TYPE).equals(expected) || metric.has(Metric.LABEL)) {
      throw ApiException.validation(
          "The scalable dimension "
              + name.dimension()
              + " is tracked by the predefined metric "
              + expected
              + ", without a resource label");
    }
  }

  static String metric(boolean writes) {
    return writes ? "DynamoDBWriteCapacityUtilization" : "DynamoDBReadCapacityUtilization";
  }

  private static TargetTracking policy(String name, Members configuration, long nowMillis) {
    double percent = configuration.need(Configuration.TARGET);
    if (!TargetTracking.isValid(percent)) {
      throw ApiException.validation(
          "For predefined metric type "
              + configuration.need(Configuration.METRIC).need(Metric.TYPE)
              + ", target value must be between '10.0' and '90.0', but was '"
              + percent
              + "'.");
    }
    return new TargetTracking(
        name,
        nowMillis,
        percent,
        cooldown(configuration, Configuration.OUT),
        cooldown(configuration, Configuration.IN),
        configuration.get(Configuration.ONLY_OUT, false));
  }

  private static @Nullable Long cooldown(Members configuration, Member<Integer> member) {
    @Nullable Integer seconds = configuration.get(member);
    if (seconds != null && seconds < 0) {
      throw ApiException.validation(member.name() + " cannot be negative");
    }
    return seconds == null ? null : seconds.longValue();
  }
}
