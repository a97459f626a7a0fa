package dev.evenkeel.simulation;

import dev.evenkeel.engine.storage.ItemStore;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.memory.Heap;
import dev.evenkeel.platform.memory.Memory;
import dev.evenkeel.tools.gameday.disk.CrashLoss;
import java.io.IOException;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// A simulated machine that can lose power. Its program is restarted on whatever data survived on
/// the disk.
///
/// @param <S> the service that the program provides once it has started
public final class SimulatedNode<S> {
  private static final long SYNC_NANOS = 1_000_000;
  private static final long SLOW_SYNC_NANOS = 400_000_000;

  private final Simulator simulator;
  private final String name;
  private final Program<S> program;
  private final RandomGenerator random;
  private final SimulatedDisk disk;
  private final SimulatedStore store;
  private final SimulatedNetwork network;
  private final int number;
  private int incarnations;
  private @Nullable Incarnation incarnation;
  private @Nullable SimulatedTasks tasks;
  private @Nullable SimulatedClock clock;
  private @Nullable Memory memory;
  private @Nullable S service;
  private @Nullable IOException startError;
  private int storageFailuresAtStart;
  private boolean slow;
  private long queueDelayNanos;
  private double idleCpuShare;
  private double usedHeapShare;

  /// 0 for the heap that the simulator gives every node.
  private long heapBytes;

  private Runnable whenOpened = () -> {};
  private Runnable whenDown = () -> {};
  private Consumer<IOException> whenStartFails = refused -> {};
  private CrashLoss loss = CrashLoss.ARBITRARY;

  /// The program that runs on the machine.
  @FunctionalInterface
  public interface Program<S> {
    /// Blocks until the node is ready to serve.
    ///
    /// @throws IOException if it fails to start
    S open(Environment environment, ItemStore store) throws IOException;
  }

  /// Creates a standalone node.
  public SimulatedNode(Simulator simulator, String name, Program<S> program) {
    this(simulator, new SimulatedNetwork(simulator), 0, name, program);
  }

  /// Creates a node on a shared network.
  ///
  /// @param number the node's network address
  public SimulatedNode(
      Simulator simulator, SimulatedNetwork network, int number, String name, Program<S> program) {
    this.simulator = simulator;
    this.network = network;
    this.number = number;
    this.name = name;
    this.program = program;
    this.random = simulator.stream(name);
    this.disk = new SimulatedDisk(simulator.stream(name + "/disk"), this::complete);
    this.store = new SimulatedStore(simulator.stream(name + "/store"));
  }

  public SimulatedDisk disk() {
    return disk;
  }

  public SimulatedStore store() {
    return store;
  }

  /// Returns the current incarnation's service, or null while the node is down or still starting.
  public @Nullable S service() {
    return service;
  }

  /// Returns the error with which the current incarnation failed to start, or null.
  public @Nullable IOException startError() {
    return startError;
  }

  /// Whether a process is running: starting, serving, or idle after a failed start.
  public boolean isUp() {
    return incarnation != null;
  }

  /// Returns the number of times the node has been started.
  public int incarnations() {
    return incarnations;
  }

  /// Turns slow syncs on or off.
  public void slow(boolean now) {
    slow = now;
  }

  /// Blocks or unblocks the current incarnation's reads that must go to disk.
  public void hangReads(boolean now) {
    if (tasks != null) {
      tasks.hang(now);
    }
  }

  /// Returns the number of timers that have fired in the current incarnation.
  public long timers() {
    return tasks == null ? 0 : tasks.timers();
  }

  /// Sets what future power losses do to unsynced data.
  public void loss(CrashLoss next) {
    loss = next;
  }

  /// Moves the current incarnation's wall clock.
  public void jumpClock(long micros) {
    if (clock != null) {
      clock.jump(micros);
    }
  }

  /// Returns the node's wall-clock time, or empty if it has never been started.
  public OptionalLong wallMicros() {
    return clock == null ? OptionalLong.empty() : OptionalLong.of(clock.wallMicros());
  }

  /// Pauses the process for at least the given time. Incoming events wait, and its clocks keep
  /// running.
  public void pause(long nanos) {
    current().pause(nanos);
    simulator.trace(name, "pauses", nanos);
  }

  public boolean isPaused() {
    return isUp() && current().pausedUntilNanos() > simulator.nowNanos();
  }

  /// Delays each task of the read pool by up to this much more, until the process ends.
  public void delayReads(long nanosMax) {
    current().readDelayNanos = nanosMax;
  }

  /// Pauses the process and freezes its clocks, as when a hypervisor suspends a virtual machine.
  public void suspend(long nanos) {
    pause(nanos);
    if (clock != null) {
      clock.freeze(nanos);
    }
  }

  void whenOpened(Runnable action) {
    whenOpened = action;
  }

  void whenStartFails(Consumer<IOException> action) {
    whenStartFails = action;
  }

  /// @param action runs after a crash or a kill
  void whenDown(Runnable action) {
    whenDown = action;
  }

  /// Runs a task in the current incarnation after the given delay.
  void run(long delayNanos, String kind, Runnable task) {
    current().after(delayNanos, kind, task);
  }

  /// Starts a virtual thread in the current incarnation.
  public void fork(String kind, Runnable body) {
    if (tasks == null) {
      throw new IllegalStateException(name + " is down");
    }
    tasks.fork(kind, body);
  }

  /// Whether the disk or the store has failed or been full during this incarnation.
  boolean hadStorageFailure() {
    return storageFailures() > storageFailuresAtStart;
  }

  private int storageFailures() {
    return disk.faults().failures() + store.failures();
  }

  private Incarnation current() {
    if (incarnation == null) {
      throw new IllegalStateException(name + " is down");
    }
    return incarnation;
  }

  /// Starts a new incarnation of the program.
  public void start() {
    if (incarnation != null) {
      throw new IllegalStateException(name + " is up");
    }
    incarnations++;
    storageFailuresAtStart = storageFailures();
    Incarnation now = new Incarnation(simulator, name + "/" + incarnations, this::crashWhenOff);
    SimulatedTasks nowTasks = new SimulatedTasks(now);
    SimulatedClock nowClock = new SimulatedClock(simulator, now.stream("clock"));
    incarnation = now;
    tasks = nowTasks;
    clock = nowClock;
    Memory nowMemory =
        Memory.of(
            Heap.of(heapBytes == 0 ? simulator.heapBytes() : heapBytes, nowClock::monotonicNanos));
    memory = nowMemory;
    Environment environment =
        new SimulatedEnvironment(
            nowClock,
            nowTasks,
            disk,
            now::stream,
            network.attach(number, now),
            nowMemory,
            () -> queueDelayNanos,
            () -> idleCpuShare,
            () -> usedHeapShare);
    nowTasks.fork("open", () -> open(environment));
  }

  public Memory memory() {
    return Objects.requireNonNull(memory);
  }

  private void open(Environment environment) {
    try {
      service = program.open(environment, store);
      simulator.trace(name, "opened", incarnations);
      whenOpened.run();
    } catch (IOException e) {
      startError = e;
      simulator.trace(name, "refused", incarnations);
      simulator.after(0, "refused", () -> whenStartFails.accept(e));
    }
  }

  /// Sets the queueing delay that the machine reports. This does not slow anything down.
  public void queueDelayNanos(long nanos) {
    queueDelayNanos = nanos;
  }

  public void idleCpuShare(double share) {
    idleCpuShare = share;
  }

  /// Takes effect at the next start.
  public void heapBytes(long bytes) {
    heapBytes = bytes;
  }

  public void usedHeapShare(double share) {
    usedHeapShare = share;
  }

  /// Simulates a power loss.
  public void crash() {
    end();
    network.off(number);
    disk.crash(loss);
    store.crash();
    simulator.trace(name, "lost power", incarnations);
    whenDown.run();
  }

  /// Simulates a process crash. The page cache survives.
  public void kill() {
    end();
    network.died(number);
    disk.kill();
    store.crash();
    simulator.trace(name, "killed", incarnations);
    whenDown.run();
  }

  /// Replaces the disk with an empty one. The node must be down.
  void wipe() {
    if (incarnation != null) {
      throw new IllegalStateException(name + " is up");
    }
    disk.wipe();
    store.wipe();
    simulator.trace(name, "lost its disk", incarnations);
  }

  private void end() {
    if (incarnation != null) {
      incarnation.end();
    }
    incarnation = null;
    tasks = null;
    service = null;
    startError = null;
  }

  private void crashWhenOff() {
    if (disk.faults().isOff()) {
      crash();
    }
  }

  private void complete(Runnable end) {
    Incarnation now = current();
    SimulatedTasks waiting = tasks;
    long nanos = SYNC_NANOS / 10 + random.nextLong(slow ? SLOW_SYNC_NANOS : SYNC_NANOS);
    if (waiting != null && Thread.currentThread().isVirtual()) {
      waiting.park(nanos);
      end.run();
    } else {
      now.after(nanos, "synced", end);
    }
  }
}
