package dev.evenkeel.control.recovery;

import dev.evenkeel.engine.storage.ItemStore;
import dev.evenkeel.platform.environment.Disk;
import org.jspecify.annotations.Nullable;

/// A log and a store that a stopped node still has: its current ones, or quarantined ones.
///
/// @param name describes the files in the plan
/// @param cluster the ID of the cluster that they belong to, or an empty string if it is unknown
/// @param identity the node identity that has voted with these files, or 0 if its votes may be
///   incomplete
/// @param isContested whether the node has met another recovery of its cluster
/// @param disk has the log's directory
/// @param store is only read; null if it cannot be opened
public record Remains(
    String name,
    String cluster,
    long identity,
    boolean isContested,
    Disk disk,
    @Nullable ItemStore store) {}
