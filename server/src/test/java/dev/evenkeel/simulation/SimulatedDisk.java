package dev.evenkeel.simulation;

import dev.evenkeel.platform.environment.Disk;
import dev.evenkeel.tools.gameday.disk.CrashLoss;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// A disk that loses unsynced data, in 512-byte sectors.
///
/// Bytes become durable only when a sync completes, and names only through [#syncDirectory]. As on
/// ext4, XFS and btrfs, a failed sync marks its sectors clean in the page cache and never writes
/// them again. [#crash] simulates a power loss and [#kill] a process crash. Both invalidate all
/// open files, and using one afterwards is a bug in the test.
///
/// Not thread-safe.
public final class SimulatedDisk implements Disk {
  private final RandomGenerator random;
  private final Completion completion;
  private final DiskFaults faults;
  private final List<SectorFile.DurableRuns> observers = new ArrayList<>();
  private final Map<SectorFile, SectorFile> stalePages = new HashMap<>();
  private FileNames names = new FileNames();
  private @Nullable BiConsumer<String, byte[]> writeObserver;

  /// The incarnation of the process, incremented on every crash, kill or wipe.
  private int incarnation;

  /// Decides when a sync completes.
  @FunctionalInterface
  public interface Completion {
    /// @param end completes the sync; must be run exactly once, now or later
    void complete(Runnable end);
  }

  public SimulatedDisk(RandomGenerator random, Completion completion) {
    this.random = random;
    this.completion = completion;
    this.faults = new DiskFaults(random);
  }

  /// Creates a disk whose syncs complete before they return.
  public static SimulatedDisk inline(long seed) {
    return new SimulatedDisk(new SplittableRandom(seed), Runnable::run);
  }

  public DiskFaults faults() {
    return faults;
  }

  /// Registers an observer of all bytes that become durable.
  void observe(SectorFile.DurableRuns observer) {
    observers.add(observer);
  }

  /// Sets the observer of every write. Creating or renaming a file counts as an empty write.
  public void whenWritten(BiConsumer<String, byte[]> observer) {
    writeObserver = observer;
  }

  private void report(String name, ByteBuffer written) {
    if (writeObserver != null) {
      byte[] bytes = new byte[written.remaining()];
      written.get(written.position(), bytes);
      writeObserver.accept(name, bytes);
    }
  }

  /// Simulates a power loss. `loss` determines what happens to unsynced data.
  public void crash(CrashLoss loss) {
    incarnation++;
    faults.poweredUp();
    stalePages.clear();
    names.files().forEach(file -> file.crash(loss, random));
    names.crash(loss, random);
  }

  /// Simulates a process crash. Written data survives in the page cache, whether synced or not.
  public void kill() {
    incarnation++;
    faults.poweredUp();
    names.files().forEach(file -> file.evictLost(random));
  }

  /// Erases everything, as if the disk had been replaced.
  void wipe() {
    incarnation++;
    names = new FileNames();
  }

  /// Returns a copy of the disk as [CrashLoss#EVERYTHING] would leave it.
  public SimulatedDisk durableCopy() {
    SimulatedDisk copy = inline(0);
    copy.names = names.durableCopy();
    return copy;
  }

  /// Replaces all files with those of a copy.
  void putBack(SimulatedDisk copy) {
    incarnation++;
    names = copy.names.durableCopy();
  }

  /// Silently flips a stored bit.
  ///
  /// @param bit 0 to 7
  public void flip(String name, long position, int bit) throws FileNotFoundException {
    SectorFile file = names.get(name);
    if (position < 0 || position >= file.size()) {
      throw new IllegalArgumentException(name + " has no byte " + position);
    }
    file.flip(position, bit);
  }

  /// Limits the capacity so that only the given number of bytes remain free.
  public void fillUpTo(long freeBytes) {
    faults.capacityBytes(names.bytes() + freeBytes);
  }

  /// Returns a file's contents as the process would read them. Does not count as an operation and
  /// is not subject to faults.
  public byte[] contents(String name) throws FileNotFoundException {
    SectorFile file = names.get(name);
    byte[] bytes = new byte[(int) file.size()];
    file.read(0, ByteBuffer.wrap(bytes));
    return bytes;
  }

  /// Returns the names of all files.
  public List<String> files() {
    return names.all();
  }

  /// Durable on return, as in the real environment. Directories exist here only as prefixes of file
  /// names.
  @Override
  public void createDirectory(String directory) {
    faults.count();
  }

  @Override
  public List<String> list(String directory) {
    faults.count();
    return names.list(directory);
  }

  @Override
  public boolean exists(String name) {
    faults.count();
    return names.find(name) != null;
  }

  /// Makes cached reads of a file return `contents` until the power fails.
  public void cacheStalePages(String name, byte[] contents) throws FileNotFoundException {
    SectorFile stale = new SectorFile();
    stale.write(0, ByteBuffer.wrap(contents));
    stalePages.put(names.get(name), stale);
  }

  @Override
  public File openUncached(String name) throws IOException {
    faults.before(DiskFaults.Operation.NAMES, name);
    SectorFile file = names.get(name);
    return new OpenFile(name, file, file);
  }

  @Override
  public File open(String name) throws IOException {
    faults.before(DiskFaults.Operation.NAMES, name);
    SectorFile file = names.find(name);
    if (file == null) {
      file = new SectorFile();
      names.create(name, file);
      report(name, ByteBuffer.allocate(0));
    }
    return new OpenFile(name, file, stalePages.getOrDefault(file, file));
  }

  @Override
  public void rename(String from, String to) throws IOException {
    faults.before(DiskFaults.Operation.NAMES, from);
    names.rename(from, to);
    report(to, ByteBuffer.allocate(0));
  }

  @Override
  public void delete(String name) throws IOException {
    faults.before(DiskFaults.Operation.NAMES, name);
    names.delete(name);
  }

  @Override
  public void syncDirectory(String directory) throws IOException {
    faults.before(DiskFaults.Operation.SYNC_FOLDER, directory);
    names.sync(directory);
  }

  @Override
  public long freeBytes() {
    faults.count();
    return faults.freeBytes(names.bytes());
  }

  private final class OpenFile implements File {
    private final String name;
    private final SectorFile file;
    private final SectorFile readFrom;
    private final int openedIn = incarnation;
    private boolean closed;

    OpenFile(String name, SectorFile file, SectorFile readFrom) {
      this.name = name;
      this.file = file;
      this.readFrom = readFrom;
    }

    @Override
    public long size() {
      requireOpen();
      faults.count();
      return file.size();
    }

    /// Allocates on the heap. When direct memory runs low, the JVM collects garbage and puts the
    /// caller to sleep on the real clock.
    @Override
    public ByteBuffer buffer(int bytes) {
      return ByteBuffer.allocate(bytes);
    }

    @Override
    public int read(long position, ByteBuffer into) throws IOException {
      requireOpen();
      faults.before(DiskFaults.Operation.READ, name);
      return readFrom.read(position, into);
    }

    /// A failed write may have written some of its bytes.
    @Override
    public void write(long position, ByteBuffer from) throws IOException {
      requireOpen();
      faults.count();
      // The repair of a log copies a segment in chunks, which begin in the middle of a record.
      if (position == 0 || !name.contains("unfinished-")) {
        report(name, from);
      }
      long growth = Math.max(0, position + from.remaining() - file.size());
      if (growth > 0 && !faults.hasSpace(growth, names.bytes())) {
        throw new IOException("write of " + name + ": No space left on device");
      }
      if (faults.fails(DiskFaults.Operation.WRITE)) {
        file.write(position, from.slice(from.position(), random.nextInt(from.remaining() + 1)));
        throw DiskFaults.error(DiskFaults.Operation.WRITE, name);
      }
      file.write(position, from);
    }

    @Override
    public void sync(Consumer<@Nullable IOException> done) {
      requireOpen();
      faults.count();
      SectorFile.Sync sync = file.beginSync();
      completion.complete(() -> {
        if (openedIn == incarnation) {
          done.accept(end(sync));
        }
      });
    }

    private @Nullable IOException end(SectorFile.Sync sync) {
      if (faults.fails(DiskFaults.Operation.SYNC)) {
        file.syncFailed(sync, random);
        return DiskFaults.error(DiskFaults.Operation.SYNC, name);
      }
      file.synced(sync);
      observers.forEach(sync::runs);
      return null;
    }

    @Override
    public void close() {
      closed = true;
    }

    private void requireOpen() {
      if (closed || openedIn != incarnation) {
        throw new IllegalStateException(
            name + (closed ? " is closed" : " was opened by a process that is dead"));
      }
    }
  }
}
