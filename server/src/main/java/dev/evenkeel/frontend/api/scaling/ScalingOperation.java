package dev.evenkeel.frontend.api.scaling;

import dev.evenkeel.frontend.api.AuditLog;
import dev.evenkeel.frontend.api.Needs;
import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.policy.ConditionKey;
import dev.evenkeel.frontend.policy.Context;
import org.jspecify.annotations.Nullable;

/// An Application Auto Scaling operation.
interface ScalingOperation extends Operation.Blocking {
  @Override
  default String service() {
    return "AnyScaleFrontendService";
  }

  /// Returns a prefixed name, because DynamoDB has operations with the same names.
  @Override
  default String id() {
    return "AutoScaling." + name();
  }

  /// Auto scaling changes a table's capacity on the caller's behalf, so a change to its settings
  /// also needs the permission to update the table.
  @Override
  default void needs(Members request, Needs needs) {
    // As in AWS, the Describe operations set no condition keys.
    Context keys =
        AuditLog.isChange(name())
            ? Context.EMPTY
                .with(ConditionKey.Kind.SERVICE_NAMESPACE, request.text("ServiceNamespace"))
                .with(ConditionKey.Kind.SCALABLE_DIMENSION, request.text("ScalableDimension"))
            : Context.EMPTY;
    needs.resource("application-autoscaling", "scalable-target/*", keys);
    @Nullable String resource = request.text("ResourceId");
    if (AuditLog.isChange(name()) && resource != null) {
      String[] parts = resource.split("/", -1);
      needs.table(
          "dynamodb:UpdateTable", parts[Math.min(1, parts.length - 1)], null, Needs.Keys.NONE);
    }
  }
}
