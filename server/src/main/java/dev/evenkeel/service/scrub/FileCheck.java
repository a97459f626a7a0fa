package dev.evenkeel.service.scrub;

import dev.evenkeel.cluster.catalogue.ScrubFinding;
import dev.evenkeel.cluster.catalogue.ScrubRun;
import dev.evenkeel.cluster.catalogue.ScrubStore.FilePass;
import dev.evenkeel.engine.rpc.NodeIdentity;
import dev.evenkeel.engine.storage.StoreFiles;
import dev.evenkeel.engine.wal.CorruptLogException;
import dev.evenkeel.platform.environment.Disk;
import dev.evenkeel.platform.task.BackgroundTask;
import dev.evenkeel.replication.storagenode.StorageNode;
import dev.evenkeel.service.archive.Progress;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/// Reads one local node's store files and retained log from the device, and verifies their
/// checksums. A pass is spread evenly over the scrub interval, unless an operator has requested it.
final class FileCheck {
  private static final String LOG = "log ";
  private static final String STORE = "store/";

  private final ScrubContext context;
  private final Progress progress;
  private final DamageHandler damage;

  /// The node's index among the local nodes.
  private final int index;

  /// Verification blocks in native code, which would pin the carrier of a virtual thread.
  private final Executor reads;

  private final BackgroundTask task;

  /// Null until the stored progress has been read.
  private @Nullable FilePass pass;

  /// The sizes of the files that the scheduled pass has yet to verify, by name.
  private final NavigableMap<String, Long> remaining = new TreeMap<>();

  private long totalBytes;
  private long doneBytes;
  private long savedAt;

  FileCheck(
      ScrubContext context, Progress progress, DamageHandler damage, int index, Executor reads) {
    this.context = context;
    this.progress = progress;
    this.damage = damage;
    this.index = index;
    this.reads = reads;
    this.task =
        BackgroundTask.every(
            "scrub-files-" + number(), context.options().pollInterval(), this::runOnce);
  }

  BackgroundTask task() {
    return task;
  }

  private StorageNode node() {
    return context.nodes().get(index);
  }

  private int number() {
    return NodeIdentity.node(node().self());
  }

  private void runOnce() throws IOException {
    FilePass now = pass == null ? resume() : pass;
    ScrubRun request = context.store().request().cached();
    if (isOpen(request, now)) {
      fulfill(request.number(), now);
    } else if (!context.options().interval().isZero()) {
      advance(now);
    }
  }

  /// Whether an operator waits for a pass that this node has not made yet.
  private static boolean isOpen(ScrubRun request, FilePass now) {
    return request.isRunning() && request.scope().isAll() && request.number() > now.request();
  }

  private FilePass resume() throws IOException {
    context.store().files().read();
    FilePass stored =
        Objects.requireNonNullElse(
            context.store().filePass(number()),
            new FilePass(number(), context.nowMillis(), "", 0, 0, ""));
    savedAt = context.monotonicNanos();
    begin(stored);
    return stored;
  }

  /// Files that are created after this call belong to the next pass.
  private void begin(FilePass next) throws IOException {
    NavigableMap<String, Long> files = list();
    remaining.clear();
    remaining.putAll(files.tailMap(next.last(), false));
    totalBytes = sum(files);
    doneBytes = totalBytes - sum(remaining);
    pass = next;
  }

  private static long sum(Map<String, Long> files) {
    return files.values().stream().mapToLong(Long::longValue).sum();
  }

  private void advance(FilePass before) throws IOException {
    FilePass now = before;
    double share = context.options().dueShare(now.startedMillis(), context.nowMillis());
    while (!remaining.isEmpty()
        && doneBytes + remaining.firstEntry().getValue() <= share * totalBytes
        && !task.isStopped()
        // A request reads all files again, so it must not wait for a pass that has fallen behind.
        && !isOpen(context.store().request().cached(), now)) {
      Map.Entry<String, Long> file = remaining.firstEntry();
      @Nullable IOException failure = verify(file.getKey(), file.getValue());
      now = now.after(file.getKey(), failure == null ? "" : String.valueOf(failure.getMessage()));
      pass = now;
      remaining.remove(file.getKey());
      doneBytes += file.getValue();
    }
    if (remaining.isEmpty() && share == 1) {
      complete(now, now.request());
    } else if (context.monotonicNanos() - savedAt >= context.options().step().toNanos()
        && !now.equals(context.store().filePass(number()))) {
      save(now);
    }
  }

  private void fulfill(long request, FilePass before) throws IOException {
    FilePass now =
        new FilePass(
            number(), context.nowMillis(), "", before.verifiedMillis(), before.request(), "");
    for (Map.Entry<String, Long> file : list().entrySet()) {
      if (task.isStopped()) {
        return;
      }
      @Nullable IOException failure = verify(file.getKey(), file.getValue());
      now = now.after(file.getKey(), failure == null ? "" : String.valueOf(failure.getMessage()));
    }
    complete(now, request);
  }

  private void complete(FilePass done, long request) throws IOException {
    boolean isUndamaged = damage.report(index) == null;
    FilePass next = done.successor(context.nowMillis(), request);
    if (isUndamaged && next.problem().isEmpty()) {
      // The report of a repair may have been lost in a crash, and a removed node makes none.
      Set<Integer> nodes = context.zones().zones().keySet();
      context
          .store()
          .resolve(each ->
              each.kind() == ScrubFinding.Kind.FILE
                  && (each.node() == number() || !nodes.contains(each.node())));
    }
    save(next);
    context.telemetry().probes().hit("scrub.files-checked");
    begin(next);
  }

  private void save(FilePass now) {
    context.store().put(now, context.zones().zones().keySet());
    savedAt = context.monotonicNanos();
  }

  private NavigableMap<String, Long> list() throws IOException {
    NavigableMap<String, Long> files = new TreeMap<>();
    node()
        .log()
        .segments()
        .forEach(
            (number, bytes) -> files.put(LOG + HexFormat.of().toHexDigits(number), (long) bytes));
    @Nullable StoreFiles store = node().store().files();
    if (store != null) {
      store.list().forEach((name, bytes) -> files.put(STORE + name, bytes));
    }
    return files;
  }

  /// Returns why the file could not be verified, or null if it is intact or no longer needed.
  private @Nullable IOException verify(String name, long bytes) throws IOException {
    context.awaitResume(task::isStopped);
    CompletableFuture<@Nullable IOException> result = new CompletableFuture<>();
    StorageNode node = node();
    reads.execute(() -> {
      try {
        verify(node, name);
        result.complete(null);
      } catch (IOException e) {
        result.complete(e);
      }
    });
    @Nullable IOException failure = result.join();
    if (failure instanceof CorruptLogException) {
      damage.onLogDamage(index, failure);
    }
    progress.onRead(bytes);
    return failure;
  }

  private static void verify(StorageNode node, String name) throws IOException {
    if (name.startsWith(LOG)) {
      node.log().verify(HexFormat.fromHexDigitsToLong(name.substring(LOG.length())));
      return;
    }
    Objects.requireNonNull(node.store().files())
        .verify(
            name.substring(STORE.length()),
            (file, bytes) -> {
              try (Disk.File open = node.environment().disk().openUncached(STORE + file)) {
                ByteBuffer contents = ByteBuffer.allocate(bytes);
                int length = open.read(0, contents);
                return Arrays.copyOf(contents.array(), length);
              }
            });
  }
}
