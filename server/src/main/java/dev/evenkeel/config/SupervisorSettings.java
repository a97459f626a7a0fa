package dev.evenkeel.config;

import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// The settings for running the server under a parent program.
///
/// @param readyFile the file to write the endpoint to once the node is ready, or null for none
/// @param exitsWithParent whether the server exits when the parent process does
/// @param stopWait how long a termination signal is delayed while stopping the node is not safe
public record SupervisorSettings(
    @Nullable Path readyFile, boolean exitsWithParent, Duration stopWait) {}
