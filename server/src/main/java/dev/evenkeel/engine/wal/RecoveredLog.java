package dev.evenkeel.engine.wal;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// The state recovered when a log is opened.
///
/// @param full the segments before the active one, oldest first, with their files closed
/// @param range the range of existing segments
/// @param active the segment that holds the end of the log; null if there are no segments
/// @param lastBatch the number of the latest valid batch, or 0
/// @param lastBatchBytes the size of that batch in the active segment, or 0
/// @param sealed whether the latest batch is a seal or the log is empty
/// @param remainsEnd the offset in the active segment at which the remains of a torn batch end
/// @param spares the numbers of the spare segments
/// @param spareForCopy a spare file into which the active segment may be copied; null if no copy is
///   needed or no spare is available
record RecoveredLog(
    List<Segment> full,
    SegmentRange range,
    @Nullable Segment active,
    long lastBatch,
    int lastBatchBytes,
    boolean sealed,
    int remainsEnd,
    List<Long> spares,
    @Nullable String spareForCopy) {}
