package dev.evenkeel.platform.runtime;

import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.platform.environment.Disk;
import dev.evenkeel.platform.environment.Entropy;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.environment.Network;
import dev.evenkeel.platform.environment.Tasks;
import dev.evenkeel.platform.memory.Heap;
import dev.evenkeel.platform.memory.Memory;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// The production [Environment] of one node, backed by the local machine.
public final class RealEnvironment implements Environment, AutoCloseable {
  /// The clock of every real environment, for code that runs before one is open.
  public static final Clock CLOCK = new SystemClock();

  private final Entropy entropy = new SystemEntropy();
  private final Memory memory = Memory.of(heap());
  private final QueueProbe virtualThreads =
      new QueueProbe(Thread::startVirtualThread, CLOCK::monotonicNanos);
  private final QueueProbe reads;
  private final QueueProbe lookups;
  private final SystemTasks tasks;
  private final Disk disk;
  private final Network network;

  /// Null if the node has no network.
  private final @Nullable NettyNetwork sockets;

  private RealEnvironment(Disk disk, FatalErrors fatal, @Nullable NettyNetwork sockets) {
    this.disk = disk;
    this.tasks = new SystemTasks(fatal);
    this.reads = new QueueProbe(tasks.reads(), CLOCK::monotonicNanos);
    this.lookups = new QueueProbe(tasks.lookups(), CLOCK::monotonicNanos);
    this.sockets = sockets;
    this.network = sockets == null ? new NoNetwork(tasks.serial("no-network")) : sockets;
    if (sockets != null) {
      // Warn only in a multi-node cluster. Nodes in one process pause together, which is harmless.
      HypervisorWarning.logIfVirtualized();
    }
  }

  /// Returns the heap of this process, which all its environments share.
  public static Heap heap() {
    return ThisProcess.HEAP;
  }

  /// Loaded on first use, because short commands need only the clock.
  private static final class ThisProcess {
    static final Heap HEAP = Heap.of(Runtime.getRuntime().maxMemory(), CLOCK::monotonicNanos);

    private ThisProcess() {}
  }

  /// Returns the files in a directory, for code that runs before an environment is open.
  public static Disk diskAt(Path directory) throws IOException {
    return FileDisk.open(directory);
  }

  /// Opens an environment without a network that stores its files in the given directory, creating
  /// it if necessary.
  ///
  /// @param fatal called once with the first exception that escapes a task, on that task's thread;
  ///   should log it and stop the node
  public static RealEnvironment open(Path dataDirectory, Consumer<Throwable> fatal)
      throws IOException {
    return new RealEnvironment(FileDisk.open(dataDirectory), new FatalErrors(fatal), null);
  }

  /// Opens an environment with files and a network, for a node of a multi-node cluster.
  ///
  /// @throws IOException if the directory or the certificates are unusable
  public static RealEnvironment open(
      Path dataDirectory, NetworkOptions network, Consumer<Throwable> fatal) throws IOException {
    FatalErrors errors = new FatalErrors(fatal);
    Disk disk = FileDisk.open(dataDirectory);
    return new RealEnvironment(disk, errors, NettyNetwork.open(network, errors));
  }

  /// Creates an environment without a network that keeps its files in memory.
  ///
  /// @param capacityBytes the total capacity for all files
  /// @param fatal as for [#open]
  public static RealEnvironment inMemory(long capacityBytes, Consumer<Throwable> fatal) {
    return new RealEnvironment(new MemoryDisk(capacityBytes), new FatalErrors(fatal), null);
  }

  /// Creates the environment of an in-memory database. Its disk is full when the files and items of
  /// all databases in the process have reached their share of the heap.
  ///
  /// @param itemBytes the heap that the node's store takes; must be thread-safe
  public static RealEnvironment onHeap(LongSupplier itemBytes, Consumer<Throwable> fatal) {
    return new RealEnvironment(MemoryDisk.onHeap(heap(), itemBytes), new FatalErrors(fatal), null);
  }

  /// Creates an in-memory environment with a network, for a node of a multi-node cluster.
  ///
  /// @throws IOException if the certificates cannot be read
  public static RealEnvironment inMemory(
      long capacityBytes, NetworkOptions network, Consumer<Throwable> fatal) throws IOException {
    FatalErrors errors = new FatalErrors(fatal);
    return new RealEnvironment(
        new MemoryDisk(capacityBytes), errors, NettyNetwork.open(network, errors));
  }

  /// Returns the virtual threads of all open environments, which the JDK does not list.
  public static List<Thread> forkedThreads() {
    return SystemTasks.allForked();
  }

  @Override
  public Clock clock() {
    return CLOCK;
  }

  @Override
  public Tasks tasks() {
    return tasks;
  }

  @Override
  public Disk disk() {
    return disk;
  }

  @Override
  public Entropy entropy() {
    return entropy;
  }

  @Override
  public Network network() {
    return network;
  }

  @Override
  public Memory memory() {
    return memory;
  }

  /// Describes the node certificates that expire soon or have expired.
  public List<String> expiringCertificates() {
    return sockets == null ? List.of() : sockets.expiringCertificates();
  }

  /// Returns the time at which the first node certificate or CA expires, or null without TLS.
  public @Nullable Instant certificateExpiry() {
    return sockets == null ? null : sockets.certificateExpiry();
  }

  @Override
  public long queueDelayNanos() {
    long pools = Math.max(reads.poll(), lookups.poll());
    return Math.max(WakeupBatch.queueDelayNanos(), Math.max(virtualThreads.poll(), pools));
  }

  @Override
  public double usedHeapShare() {
    Runtime jvm = Runtime.getRuntime();
    return (double) (jvm.totalMemory() - jvm.freeMemory()) / heap().bytes();
  }

  @Override
  public double idleCpuShare() {
    return Machine.CPU.share();
  }

  /// Loaded on first use, which keeps it out of the startup.
  private static final class Machine {
    static final IdleCpu CPU = IdleCpu.ofThisMachine();

    private Machine() {}
  }

  /// Stops the threads, then closes the connections. Later tasks are dropped and timers no longer
  /// fire.
  @Override
  public void close() {
    tasks.close();
    if (disk instanceof MemoryDisk files) {
      files.close();
    }
    if (sockets != null) {
      sockets.close();
    }
  }
}
