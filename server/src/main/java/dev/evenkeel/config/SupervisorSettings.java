package dev.evenkeel.config;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/// The settings for running the server under a parent program.
///
/// @param readyFile the file to write the endpoint to once the node is ready, or null for none
/// @param exitsWithParent whether the server exits when the parent process does
public record SupervisorSettings(@Nullable Path readyFile, boolean exitsWithParent) {}
