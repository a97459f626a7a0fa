package dev.evenkeel.control.testing;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/// What the runs of a race have shown about one action. Used by one run at a time.
final class ActionProfile {
  /// An action that repeats a request this often while it runs alone waits for another action.
  static final int POLLING_REPEATS = 20;

  private static final Duration PATIENCE_MIN = Duration.ofSeconds(1);
  private static final int PATIENCE_FACTOR = 4;

  private final String name;

  /// The size of the next wave, by a hash of the responses that the action has received.
  private final Map<Long, Integer> waveSizes = new HashMap<>();

  private Duration longestPause = Duration.ZERO;
  private int repeatsMax = 2;

  ActionProfile(String name) {
    this.name = name;
  }

  String name() {
    return name;
  }

  /// Returns 0 if the size is unknown.
  int waveSize(long responses) {
    return waveSizes.getOrDefault(responses, 0);
  }

  /// Returns whether earlier runs have missed a request of this wave.
  boolean onWave(long responses, int size) {
    int known = waveSize(responses);
    waveSizes.put(responses, Math.max(known, size));
    return known > 0 && size > known;
  }

  void onPause(Duration pause) {
    longestPause = pause.compareTo(longestPause) > 0 ? pause : longestPause;
  }

  /// Returns the silence after which the action is taken to wait for a lock in the application.
  Duration patience() {
    return PATIENCE_MIN.plus(longestPause.multipliedBy(PATIENCE_FACTOR));
  }

  /// Learns of repeats that no other action has caused; see [RaceEvent#repeatsIn].
  void onRepeatsAlone(int repeats) {
    repeatsMax = repeats < POLLING_REPEATS ? Math.max(repeatsMax, repeats) : repeatsMax;
  }

  int repeatsMax() {
    return repeatsMax;
  }
}
