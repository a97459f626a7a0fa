package dev.evenkeel.config;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/// The settings for a server that tests use.
///
/// @param init the directory of the initial tables, or null
/// @param hasControls whether clients may request faults and resets
/// @param rootStatus the HTTP status of `GET /`
/// @param hasShortRetention whether history is deleted after minutes instead of days
public record TestSettings(
    @Nullable Path init, boolean hasControls, int rootStatus, boolean hasShortRetention) {
  /// Begins the name of each region with short retention. Data directories and nodes reject another
  /// region's name, so the setting cannot reach a cluster that was not named for it.
  public static final String DISPOSABLE = "disposable-";

  TestSettings withoutInit() {
    return new TestSettings(null, hasControls, rootStatus, hasShortRetention);
  }
}
