package dev.evenkeel.api.scaling;

import dev.evenkeel.model.ProvisionedUnits;
import dev.evenkeel.model.Scaling;

/// The read or write capacity of a table or index that is, or once was, registered for auto
/// scaling.
record Scalable(ProvisionedUnits units, Scaling scaling) {
  Named name() {
    return Named.of(units);
  }
}
