package dev.evenkeel.control.epoch;

import dev.evenkeel.platform.environment.Disk;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// What a process knows about its place, and how it reacts to being part of a copy.
///
/// @param directory null if the process has no data directory
/// @param fingerprint differs between the directory and any copy of it, and changes with
///   `--archive`
/// @param withoutArchive the fingerprint without `--archive`. A first archive is no sign of a copy.
/// @param hasPeersInside whether the paired regions run in this process, and share its directory
/// @param onWait receives what the start is waiting for, or an empty string
/// @param restart stops the process, and starts it again
public record EpochOptions(
    @Nullable Disk directory,
    String fingerprint,
    String withoutArchive,
    boolean hasPeersInside,
    Consumer<String> onWait,
    Runnable restart) {}
