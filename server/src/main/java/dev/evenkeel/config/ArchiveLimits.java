package dev.evenkeel.config;

import java.time.Duration;

/// Size limits for the archive, and the policy for when archiving falls behind.
///
/// @param bytesMax the maximum size of an archive directory; 0 if not configured
/// @param backlogBytesMax the maximum amount of unarchived log that a node retains
/// @param rejectsWrites whether to reject client writes beyond that limit instead of leaving a gap
///   in the archive
/// @param archiveInterval the interval between uploads of the log
/// @param verifyInterval the interval between comparisons of the archive with the stored data; zero
///   disables them
/// @param backedUpPerSecond the maximum bytes per second that this process reads for backups and
///   archive snapshots while it serves clients
/// @param previousLocation confirms a change of the archive; empty if not configured
public record ArchiveLimits(
    long bytesMax,
    long backlogBytesMax,
    boolean rejectsWrites,
    Duration archiveInterval,
    Duration verifyInterval,
    long backedUpPerSecond,
    String previousLocation) {}
