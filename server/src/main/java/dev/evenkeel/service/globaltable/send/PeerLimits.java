package dev.evenkeel.service.globaltable.send;

import dev.evenkeel.platform.task.Pace;
import dev.evenkeel.platform.task.Work;
import java.util.concurrent.Semaphore;

/// Bounds the memory and the work of everything that this process sends to one region. A region
/// that is slow or unreachable therefore affects no other.
///
/// @param batchBytes the bytes of change records that may be in flight
/// @param pages the pages of passes that may be in flight
/// @param owedPasses the passes that may fill or resynchronize the region at a time
/// @param verifications the passes that may verify the region at a time
record PeerLimits(
    Semaphore batchBytes,
    Semaphore pages,
    Semaphore owedPasses,
    Semaphore verifications,
    Pace verificationPace) {
  static final int PAGES = 16;

  PeerLimits(SendContext context) {
    this(
        new Semaphore(
            Math.clamp(
                context.environment().memory().indexes().capacity(),
                2 * RecordReader.BYTES_MAX,
                32 << 20),
            true),
        new Semaphore(PAGES, true),
        new Semaphore(4, true),
        new Semaphore(1, true),
        context
            .scheduler()
            .newPace(
                Work.GLOBAL_TABLE,
                Pace.Limit.always((double) context.options().verifiedPerSecond())));
  }
}
