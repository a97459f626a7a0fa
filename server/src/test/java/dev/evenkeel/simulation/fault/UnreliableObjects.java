package dev.evenkeel.simulation.fault;

import dev.evenkeel.platform.environment.ObjectStore;
import dev.evenkeel.simulation.Simulator;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// An object store that adds latency, loses requests and responses, and replays old puts much
/// later, including ones that the caller gave up on.
public final class UnreliableObjects implements ObjectStore {
  private static final double FAILS = 0.03;
  private static final double LOSES_RESPONSE = 0.03;
  private static final double REPEATS = 0.05;
  private static final int REMEMBERED_MAX = 40;
  private static final double SLOW = 0.01;
  private static final long USUAL_NANOS = 4_000_000;
  private static final long SLOW_NANOS = 500_000_000;

  /// Added to every request.
  public long delayNanos;

  /// Whether requests are spared the random failures.
  public boolean isReliable;

  /// Whether every request fails, each with its own message.
  public boolean isDown;

  private final ObjectStore objects;
  private final Simulator simulator;
  private final RandomGenerator random;
  private final Deque<Put> remembered = new ArrayDeque<>();

  @SuppressWarnings("ArrayRecordComponent")
  private record Put(String name, byte[] content) {}

  public UnreliableObjects(ObjectStore objects, Simulator simulator) {
    this.objects = objects;
    this.simulator = simulator;
    this.random = simulator.stream("object-store");
  }

  private boolean happens(double probability) {
    return !isReliable && random.nextDouble() < probability;
  }

  private void mayFail(double probability) throws IOException {
    CompletableFuture<Void> elapsed = new CompletableFuture<>();
    simulator.after(
        delayNanos + random.nextLong(happens(SLOW) ? SLOW_NANOS : USUAL_NANOS),
        "object store",
        () -> elapsed.complete(null));
    elapsed.join();
    if (isDown) {
      throw new IOException(
          "archive/" + Long.toHexString(simulator.nowNanos()) + ".tmp: Input/output error");
    }
    if (happens(probability)) {
      throw new IOException("the object store does not answer");
    }
  }

  @Override
  public void put(String name, byte[] content) throws IOException {
    remembered.add(new Put(name, content));
    mayFail(FAILS);
    objects.put(name, content);
    if (remembered.size() > REMEMBERED_MAX) {
      Put old = remembered.removeFirst();
      if (happens(REPEATS)) {
        objects.put(old.name, old.content);
      }
    }
    mayFail(LOSES_RESPONSE);
  }

  @Override
  public byte @Nullable [] get(String name) throws IOException {
    mayFail(FAILS);
    return objects.get(name);
  }

  @Override
  public List<String> list(String directory, String after) throws IOException {
    mayFail(FAILS);
    return objects.list(directory, after);
  }

  @Override
  public void delete(List<String> names) throws IOException {
    objects.delete(names);
    mayFail(LOSES_RESPONSE);
  }

  @Override
  public void deleteAll(String directory) throws IOException {
    objects.deleteAll(directory);
    mayFail(LOSES_RESPONSE);
  }
}
