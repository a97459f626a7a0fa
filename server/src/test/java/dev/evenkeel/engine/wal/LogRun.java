package dev.evenkeel.engine.wal;

import dev.evenkeel.platform.telemetry.Telemetry;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/// One run of a log in a [LogWorld], from opening it until the next crash, together with its model.
final class LogRun {
  /// Small sizes, so that segments roll over often.
  static final LogOptions SMALL =
      new LogOptions(
          "log", 64 << 10, 32 << 10, 16 << 10, 48 << 10, 16 << 10, 2, Duration.ofSeconds(1));

  private final LogWorld world;
  private final LogModel model;
  private final LogOptions options;
  private final Telemetry telemetry;
  private final Log log;
  private final Map<Long, LogGroup> handles = new TreeMap<>();

  LogRun(
      LogWorld world,
      LogModel model,
      LogOptions options,
      Telemetry telemetry,
      ExpectedContents expected)
      throws IOException {
    this.world = world;
    this.model = model;
    this.options = options;
    this.telemetry = telemetry;
    model.beginReplay();
    this.log = Log.open(world, telemetry, options, expected, model);
    model.endReplay();
  }

  static LogRun begin(long seed) throws IOException {
    return begin(seed, SMALL);
  }

  static LogRun begin(long seed, LogOptions options) throws IOException {
    LogRun run =
        new LogRun(
            new LogWorld(seed), new LogModel(), options, new Telemetry(), ExpectedContents.NOTHING);
    run.world.settle();
    return run;
  }

  /// Discards the current run's pending tasks and reopens the log.
  LogRun reopen() throws IOException {
    return reopen(ExpectedContents.RANGE);
  }

  LogRun reopen(ExpectedContents expected) throws IOException {
    world.discardTasks();
    return new LogRun(world, model, options, telemetry, expected);
  }

  /// Closes the log and returns whether the shutdown completed.
  boolean end() {
    CompletableFuture<Void> ended = log.end();
    world.settle();
    return ended.isDone();
  }

  LogWorld world() {
    return world;
  }

  LogModel model() {
    return model;
  }

  Log log() {
    return log;
  }

  long events(String event) {
    return telemetry.probes().count(event);
  }

  LogGroup handle(long group) {
    return handles.computeIfAbsent(group, number -> log.group(number, model.group(number)));
  }

  /// Reads all of a group's records from `slot` onward, in pages of `bytesMax`.
  List<LogRecord> readFrom(long group, long slot, int bytesMax) throws IOException {
    List<LogRecord> all = new ArrayList<>();
    long next = slot;
    List<LogRecord> page = read(group, next, Long.MAX_VALUE, bytesMax);
    while (!page.isEmpty()) {
      all.addAll(page);
      next = all.getLast().slot() + 1;
      page = read(group, next, Long.MAX_VALUE, bytesMax);
    }
    return all;
  }

  List<LogRecord> read(long group, long fromSlot, long toSlot, int bytesMax) throws IOException {
    return switch (handle(group).read(fromSlot, toSlot, bytesMax)) {
      case LogRead.Records(var records) -> records;
      case LogRead.Gone _ -> throw new AssertionError("slot " + fromSlot + " is gone");
    };
  }

  void release(long group, long slot) {
    handle(group).release(slot);
    LogModel.Group known = model.group(group);
    known.released = Math.max(known.released, slot);
  }
}
