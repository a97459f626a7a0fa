package dev.evenkeel.frontend.api.replica;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.ScalableTarget;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import dev.evenkeel.service.globaltable.peer.ScalingSetting;
import org.jspecify.annotations.Nullable;

/// The shape of one capacity's change in UpdateTableReplicaAutoScaling.
final class AutoScalingUpdate {

  private static final Shape<Integer> SECONDS = Shape.integer(Integer.MIN_VALUE, Integer.MAX_VALUE);

  private static final Structure.Builder TRACKING =
      Structure.of("AutoScalingTargetTrackingScalingPolicyConfigurationUpdate");
  private static final Member<Boolean> ONLY_OUT = TRACKING.optional("DisableScaleIn", Shape.bool());
  private static final Member<Integer> IN = TRACKING.optional("ScaleInCooldown", SECONDS);
  private static final Member<Integer> OUT = TRACKING.optional("ScaleOutCooldown", SECONDS);
  private static final Member<Double> TARGET = TRACKING.required("TargetValue", Shape.decimal());

  private static final Structure.Builder POLICY = Structure.of("AutoScalingPolicyUpdate");
  private static final Member<String> NAME = POLICY.optional("PolicyName", Shape.string(1, 256));
  private static final Member<Members> CONFIGURATION =
      POLICY.required("TargetTrackingScalingPolicyConfiguration", TRACKING.build());

  private static final Structure.Builder UPDATE = Structure.of("AutoScalingSettingsUpdate");
  private static final Member<Long> MIN = UPDATE.optional("MinimumUnits", Shape.number(1));
  private static final Member<Long> MAX = UPDATE.optional("MaximumUnits", Shape.number(1));
  private static final Member<Boolean> DISABLED =
      UPDATE.optional("AutoScalingDisabled", Shape.bool());
  private static final Member<String> ROLE =
      UPDATE.optional("AutoScalingRoleArn", Shape.string(1, 1_600));
  private static final Member<Members> NEW_POLICY =
      UPDATE.optional("ScalingPolicyUpdate", POLICY.build());

  static final Structure SHAPE = UPDATE.build();

  private AutoScalingUpdate() {}

  /// @param index the name of a global index; empty for the table
  /// @throws ApiException a ValidationException if the change is invalid for the table
  static ScalingSetting parse(Members update, Table table, String index, boolean writes) {
    if (!index.isEmpty() && table.derivedState().index(index) == null) {
      throw ApiException.of(
          ApiException.Kind.RESOURCE_NOT_FOUND,
          "Requested resource not found: Index " + index + " for table " + table.name());
    }
    if (update.get(DISABLED, false)) {
      return new ScalingSetting(index, writes, null);
    }
    if (table.settings().capacity().onDemand()) {
      throw ApiException.validation(
          "Auto scaling cannot be enabled when BillingMode is PAY_PER_REQUEST");
    }
    if (!update.has(NEW_POLICY)) {
      throw ApiException.validation(
          "Failed to update settings for global table with name: ‘"
              + table.name()
              + "’: Parameters 'ScalingPolicyUpdate' are required unless auto scaling is being disabled.");
    }
    if (!update.has(MIN)
        || !update.has(MAX)
        || update.need(MIN) > update.need(MAX)
        || update.need(MAX) > Integer.MAX_VALUE) {
      throw ApiException.validation(
          "Auto scaling requires MinimumUnits, and MaximumUnits from MinimumUnits to "
              + Integer.MAX_VALUE);
    }
    String name =
        "DynamoDB"
            + (writes ? "Write" : "Read")
            + "CapacityUtilization:table/"
            + table.name()
            + (index.isEmpty() ? "" : "/index/" + index);
    return new ScalingSetting(
        index,
        writes,
        ScalingSetting.target(
            update.need(MIN),
            update.need(MAX),
            update.get(ROLE),
            policy(update.need(NEW_POLICY), name)));
  }

  private static ScalableTarget.TargetTracking policy(Members policy, String defaultName) {
    Members tracking = policy.need(CONFIGURATION);
    double percent = tracking.need(TARGET);
    if (!ScalableTarget.TargetTracking.isValid(percent)
        || Math.min(tracking.get(IN, 0), tracking.get(OUT, 0)) < 0) {
      throw ApiException.validation(
          "TargetValue must be between 10 and 90, and cooldowns cannot be negative");
    }
    return new ScalableTarget.TargetTracking(
        policy.get(NAME, defaultName),
        0,
        percent,
        seconds(tracking.get(OUT)),
        seconds(tracking.get(IN)),
        tracking.get(ONLY_OUT, false));
  }

  private static @Nullable Long seconds(@Nullable Integer given) {
    return given == null ? null : given.longValue();
  }
}
