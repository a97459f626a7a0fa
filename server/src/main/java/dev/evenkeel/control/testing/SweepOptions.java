package dev.evenkeel.control.testing;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// What a client requests of a sweep or a race.
///
/// @param runsMax the limit for the runs with a fault, or for the runs of a race
/// @param only the name of the single run to perform, or null
/// @param skipped the kinds of fault to leave out
/// @param accepted the names of the runs that may fail
/// @param steps the labels of the optional steps that the client has
record SweepOptions(
    int runsMax,
    @Nullable String only,
    List<String> skipped,
    List<String> accepted,
    List<String> steps) {
  boolean has(Step step) {
    return steps.contains(step.label());
  }
}
