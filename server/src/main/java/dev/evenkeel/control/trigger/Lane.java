package dev.evenkeel.control.trigger;

import dev.evenkeel.platform.memory.FairPool;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// The records of a round that one thread delivers in order, and the memory that they take.
///
/// A function or a stream can fail for hours. If its records stayed in memory for that long, a few
/// failing triggers would hold the memory of all. A lane therefore forgets the text of its records
/// before each pause, and reads the next batch from the shard again.
final class Lane implements AutoCloseable {
  private final ShardWorker worker;
  private final FairPool.Account memory;
  private final List<Event> events;

  /// The memory for the records that were read with the round.
  private long roundBytes;

  /// The memory for the batch that was read again.
  private FairPool.@Nullable Request batchMemory;

  /// Takes over the memory of the loaded events.
  Lane(ShardWorker worker, FairPool.Account memory, List<Event> events) {
    this.worker = worker;
    this.memory = memory;
    this.events = events;
    this.roundBytes = events.stream().filter(Event::isLoaded).mapToLong(Event::loadedBytes).sum();
  }

  List<Event> events() {
    return events;
  }

  /// Brings a batch into memory. Blocks.
  ///
  /// @return false if the worker has stopped
  boolean load(List<Event> batch) throws InterruptedException {
    if (batch.stream().allMatch(Event::isLoaded)) {
      return true;
    }
    unload();
    CompletableFuture<Void> granted = new CompletableFuture<>();
    batchMemory =
        memory.request(
            batch.stream().mapToLong(Event::loadedBytes).sum(), () -> granted.complete(null));
    worker.await(granted);
    return worker.readAgain(batch);
  }

  /// Waits after a failed attempt, for the given time or until the worker stops.
  void pause(Duration time) {
    onFailure();
    unload();
    worker.pause(time);
  }

  void onFailure() {
    memory.setFailing(true);
  }

  void onSuccess() {
    memory.setFailing(false);
  }

  private void unload() {
    events.forEach(event -> event.setJson(null));
    memory.release(roundBytes);
    roundBytes = 0;
    if (batchMemory != null) {
      batchMemory.close();
      batchMemory = null;
    }
  }

  @Override
  public void close() {
    unload();
  }
}
