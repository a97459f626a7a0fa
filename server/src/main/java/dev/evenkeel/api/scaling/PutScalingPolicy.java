package dev.evenkeel.api.scaling;

import dev.evenkeel.api.Response;
import dev.evenkeel.api.wire.JsonOut;
import dev.evenkeel.api.wire.Member;
import dev.evenkeel.api.wire.Members;
import dev.evenkeel.api.wire.Shape;
import dev.evenkeel.api.wire.Structure;
import dev.evenkeel.environment.Clock;
import dev.evenkeel.model.ApiException;
import dev.evenkeel.model.ScalableTarget;
import dev.evenkeel.model.ScalableTarget.TargetTracking;
import dev.evenkeel.model.Scaling;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Sets the policy that scales a table or index with its consumed capacity. DynamoDB supports only
/// target tracking, and only one policy per target because there is only one metric.
final class PutScalingPolicy implements ScalingOperation {
  static final String TARGET_TRACKING = "TargetTrackingScaling";

  private static final Structure.Builder INPUT = Structure.of("PutScalingPolicyRequest");
  private static final Member<String> POLICY = INPUT.required("PolicyName", Shape.string(1, 256));
  private static final Named.Parts NAME = Named.Parts.next(INPUT);
  private static final Member<String> TYPE =
      INPUT.optional(
          "PolicyType", Shape.enumeration("StepScaling", TARGET_TRACKING, "PredictiveScaling"));
  private static final Member<String> STEPS =
      INPUT.optional("StepScalingPolicyConfiguration", unread("StepScalingPolicyConfiguration"));
  private static final Member<Members> TRACKING =
      INPUT.optional("TargetTrackingScalingPolicyConfiguration", Configuration.SHAPE);
  private static final Member<String> PREDICTION =
      INPUT.optional(
          "PredictiveScalingPolicyConfiguration", unread("PredictiveScalingPolicyConfiguration"));
  private static final Structure SHAPE = INPUT.build();

  private static final Pattern PRINTED = Pattern.compile("\\p{Print}+");
  private static final double PERCENT_MIN = 20;
  private static final double PERCENT_MAX = 90;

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
        INPUT.optional("CustomizedMetricSpecification", unread("CustomizedMetricSpecification"));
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
  private static Shape<String> unread(String model) {
    return Shape.delegated(
        model,
        parser -> {
          parser.skipChildren();
          return model;
        });
  }

  @Override
  public String name() {
    return "PutScalingPolicy";
  }

  @Override
  public Structure input() {
    return SHAPE;
  }

  @Override
  public Response run(Members request) {
    ScalingShapes.checkPattern(request.need(POLICY), POLICY, PRINTED);
    refuseOtherKinds(request);
    @Nullable Members asked = request.get(TRACKING);
    if (asked == null) {
      throw ApiException.validation(
          "TargetTrackingScalingPolicyConfiguration is required for the policy type "
              + TARGET_TRACKING);
    }
    Named name = NAME.of(request);
    checkMetric(asked, name);
    TargetTracking given = policy(request.need(POLICY), asked, clock.wallMillis());
    Scalable one = scalables.registered(name);
    Scaling scaling = scalables.scalings().change(one.units(), before -> with(given, before, name));
    @Nullable ScalableTarget target = scaling.target();
    if (target == null || target.policy() == null) {
      throw new IllegalStateException("the policy is missing after it was stored");
    }
    return Response.ok(
        JsonOut.start()
            .string("PolicyARN", scalables.arn(one.units(), target.policy()))
            .array("Alarms")
            .endArray());
  }

  private static Scaling with(TargetTracking given, Scaling before, Named name) {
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

  private static void refuseOtherKinds(Members request) {
    if (!request.get(TYPE, TARGET_TRACKING).equals(TARGET_TRACKING)
        || request.has(STEPS)
        || request.has(PREDICTION)) {
      throw ApiException.validation(
          "DynamoDB tables and indexes support only the policy type " + TARGET_TRACKING);
    }
  }

  private static void checkMetric(Members asked, Named name) {
    if (asked.has(Configuration.OTHER_METRIC)) {
      throw ApiException.notSupported(Configuration.OTHER_METRIC.name());
    }
    @Nullable Members metric = asked.get(Configuration.METRIC);
    String right = metric(name.dimension().endsWith("WriteCapacityUnits"));
    if (metric == null || !metric.need(Metric.TYPE).equals(right) || metric.has(Metric.LABEL)) {
      throw ApiException.validation(
          "The scalable dimension "
              + name.dimension()
              + " is tracked by the predefined metric "
              + right
              + ", without a resource label");
    }
  }

  static String metric(boolean writes) {
    return writes ? "DynamoDBWriteCapacityUtilization" : "DynamoDBReadCapacityUtilization";
  }

  private static TargetTracking policy(String name, Members asked, long nowMillis) {
    double percent = asked.need(Configuration.TARGET);
    if (!(percent >= PERCENT_MIN && percent <= PERCENT_MAX)) {
      throw ApiException.validation("TargetValue must be between 20 and 90 for DynamoDB");
    }
    return new TargetTracking(
        name,
        nowMillis,
        percent,
        cooldown(asked, Configuration.OUT),
        cooldown(asked, Configuration.IN),
        asked.get(Configuration.ONLY_OUT, false));
  }

  private static @Nullable Long cooldown(Members asked, Member<Integer> member) {
    @Nullable Integer seconds = asked.get(member);
    if (seconds != null && seconds < 0) {
      throw ApiException.validation(member.name() + " cannot be negative");
    }
    return seconds == null ? null : seconds.longValue();
  }
}
