package dev.evenkeel.simulation.scale;

import static dev.evenkeel.simulation.control.Calls.SECOND;

import dev.evenkeel.platform.environment.ObjectStore;
import dev.evenkeel.platform.runtime.FileObjectStore;
import dev.evenkeel.replication.storagenode.StorageOptions;
import dev.evenkeel.service.archive.ArchiveOptions;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.simulation.control.Calls;
import dev.evenkeel.simulation.fault.ObservedObjects;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Objects;
import java.util.logging.LogManager;

/// `ArchiveAtScale TABLES [DIRECTORY]` counts the archive requests of three simulated nodes whose
/// tables each get a write every ten seconds. It optionally saves the archive in a directory, from
/// which a real server can restore it.
///
/// The targets for 1,000 tables are $40 per month for writes and listings, and a restore in 600 s.
final class ArchiveAtScale {
  private static final int PARTITIONS = 4;
  private static final long WRITE_INTERVAL = 10 * SECOND;
  private static final int HOURS_PER_MONTH = 720;
  private static final double DOLLARS_PER_WRITE = 0.005 / 1_000;
  private static final double DOLLARS_PER_READ = 0.0004 / 1_000;

  private final ObservedObjects archive = new ObservedObjects();
  private final int tables;
  private long writes;

  private ArchiveAtScale(int tables) {
    this.tables = tables;
  }

  static void main(String[] arguments) throws IOException {
    LogManager.getLogManager().reset();
    ArchiveAtScale run = new ArchiveAtScale(Integer.parseInt(arguments[0]));
    run.write();
    if (arguments.length > 1) {
      run.save(new FileObjectStore(Path.of(arguments[1]).toAbsolutePath(), 0));
    }
  }

  private void write() {
    Calls calls =
        Calls.start(
            1,
            3,
            PARTITIONS,
            region -> {
              region.storage(StorageOptions.DEFAULT.withArchiveBacklog(region.storage().backlog()));
              region.archiveAll(archive);
              region.scrubOptions(ZonedRegion.DAILY_SCRUB);
              region.archiveOptions(ArchiveOptions.DEFAULT);
            });
    for (int table = 0; table < tables; table++) {
      calls.create("table-" + table);
    }
    put(calls);
    minutes(calls, 5);
    long puts = archive.puts;
    long lists = archive.lists;
    long gets = archive.gets;
    // One hour includes one compaction on each node and one round of the audit.
    minutes(calls, 60);
    puts = archive.puts - puts;
    lists = archive.lists - lists;
    gets = archive.gets - gets;
    System.out.printf(
        Locale.ROOT,
        "%d tables, one hour: %d writes, %d listings, %d reads; per month $%.2f, and $%.2f for the reads; %d items%n",
        tables,
        puts,
        lists,
        gets,
        (puts + lists) * HOURS_PER_MONTH * DOLLARS_PER_WRITE,
        gets * HOURS_PER_MONTH * DOLLARS_PER_READ,
        writes);
  }

  private static void minutes(Calls calls, int count) {
    for (int minute = 0; minute < count; minute++) {
      calls.sleep(60 * SECOND);
    }
  }

  private void put(Calls calls) {
    String item =
        "{\"TableName\":\"table-%d\",\"Item\":{\"p\":{\"S\":\"%d\"},\"v\":{\"S\":\"%s\"}}}"
            .formatted(writes % tables, writes / tables, "x".repeat(100));
    writes++;
    calls.region.call(
        "PutItem",
        item,
        response -> {
          if (!response.isOk()) {
            throw new AssertionError(response);
          }
        });
    calls.simulator.after(WRITE_INTERVAL / tables, "put", () -> put(calls));
  }

  private void save(ObjectStore target) throws IOException {
    for (String name : archive.names("")) {
      target.put(name, Objects.requireNonNull(archive.get(name)));
    }
  }
}
