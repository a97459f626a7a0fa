package dev.evenkeel.spec;

import java.util.Map;

/// One run of the model checker.
///
/// @param scenario the scenario name
/// @param specification the name of the TLA+ module
/// @param constants the specification's constants, excluding the mutant
/// @param mutant the injected bug; empty for the unmodified specification
record Run(
    String scenario,
    String specification,
    Map<String, String> constants,
    String mutant,
    Search search) {
  boolean isMutant() {
    return !mutant.isEmpty();
  }

  String name() {
    return isMutant() ? mutant : scenario;
  }

  /// Whether a clean result from this run shows that the other run's scenario passes without a
  /// mutant.
  boolean covers(Run other) {
    return constants.equals(other.constants) && search.covers(other.search);
  }
}
