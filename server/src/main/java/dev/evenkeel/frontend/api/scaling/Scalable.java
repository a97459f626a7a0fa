package dev.evenkeel.frontend.api.scaling;

import dev.evenkeel.data.model.ProvisionedUnits;
import dev.evenkeel.data.model.Scaling;

/// The read or write capacity of a table or index that is, or once was, registered for auto
/// scaling.
record Scalable(ProvisionedUnits units, Scaling scaling) {
  TargetId name() {
    return TargetId.of(units);
  }
}
