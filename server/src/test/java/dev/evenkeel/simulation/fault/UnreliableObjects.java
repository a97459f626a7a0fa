package dev.evenkeel.simulation.fault;

import dev.evenkeel.environment.ObjectStore;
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
  private static final double LOSES_ANSWER = 0.03;
  private static final double REPEATS = 0.05;
  private static final int REMEMBERED_MAX = 40;
  private static final double SLOW = 0.01;
  private static final long USUAL_NANOS = 4_000_000;
  private static final long SLOW_NANOS = 500_000_000;

  private final ObjectStore objects;
  private final Simulator simulator;
  private final RandomGenerator chance;
  private final Deque<Put> remembered = new ArrayDeque<>();

  @SuppressWarnings("ArrayRecordComponent")
  private record Put(String name, byte[] content) {}

  public UnreliableObjects(ObjectStore objects, Simulator simulator) {
    this.objects = objects;
    this.simulator = simulator;
    this.chance = simulator.stream("object-store");
  }

  private void mayFail(double share) throws IOException {
    CompletableFuture<Void> there = new CompletableFuture<>();
    simulator.after(
        chance.nextLong(chance.nextDouble() < SLOW ? SLOW_NANOS : USUAL_NANOS),
        "object store",
        () -> there.complete(null));
    there.join();
    if (chance.nextDouble() < share) {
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
      if (chance.nextDouble() < REPEATS) {
        objects.put(old.name, old.content);
      }
    }
    mayFail(LOSES_ANSWER);
  }

  @Override
  public byte @Nullable [] get(String name) throws IOException {
    mayFail(FAILS);
    return objects.get(name);
  }

  @Override
  public List<String> list(String folder, String after) throws IOException {
    mayFail(FAILS);
    return objects.list(folder, after);
  }

  @Override
  public void delete(List<String> names) throws IOException {
    objects.delete(names);
    mayFail(LOSES_ANSWER);
  }

  @Override
  public void deleteAll(String folder) throws IOException {
    objects.deleteAll(folder);
    mayFail(LOSES_ANSWER);
  }
}
