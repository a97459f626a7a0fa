package dev.evenkeel.engine.wal;

import java.util.List;

/// The groups that prevent old segments from being reused; see [Log#pins].
///
/// @param segment all segments before this one count as old
/// @param groups the groups with unreleased records in an old segment, in ascending order
public record LogPins(long segment, List<Long> groups) {}
