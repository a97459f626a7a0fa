package dev.evenkeel.tools.rollout;

/// The requests that the processes of both versions have served during some time.
///
/// @param successes the successful reads and writes, without the rollout's own
record Traffic(Outcomes outcomes, long successes, long millis) {
  static final Traffic NONE = new Traffic(Outcomes.NONE, 0, 0);

  double successesPerSecond() {
    return 1e3 * successes / Math.max(1, millis);
  }
}
