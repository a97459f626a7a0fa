package dev.evenkeel.config;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/// The settings for a server that tests use.
///
/// @param init the directory of the initial tables, or null
/// @param hasControls whether clients may request faults and resets
/// @param rootStatus the HTTP status of `GET /`
public record TestSettings(@Nullable Path init, boolean hasControls, int rootStatus) {
  TestSettings withoutInit() {
    return new TestSettings(null, hasControls, rootStatus);
  }
}
