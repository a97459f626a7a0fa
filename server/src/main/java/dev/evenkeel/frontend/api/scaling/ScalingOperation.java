package dev.evenkeel.frontend.api.scaling;

import dev.evenkeel.frontend.api.Operation;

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
}
