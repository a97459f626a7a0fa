package dev.evenkeel.suite;

import dev.evenkeel.node.directory.StoreDirectory;
import dev.evenkeel.tools.bench.BenchFailure;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntFunction;

/// Measures what one node's store writes and occupies while every item of a table is replaced.
///
/// The batches take turns: one overwrites its items, one deletes them, and one lets them expire.
/// Each removed item is replaced by a new one, so the table keeps its size. A stream records both
/// images of every change. The ageing takes the same time at every size, so the retained records
/// are the same share of the data.
final class Ageing {
  private static final String TABLE = "aged";
  private static final Duration RETENTION = Duration.ofMinutes(6);

  /// The second half runs with a stream that is full and being trimmed.
  private static final Duration LENGTH = RETENTION.multipliedBy(2);

  private static final int KINDS = 3;

  /// In a turn of the three kinds, an overwrite records two images. A deletion and its replacement
  /// also record two. An expiry records four, because an overwrite sets its time.
  private static final double IMAGES_PER_ITEM = (2 + 2 + 4) / (double) KINDS;

  /// An expiry writes the item and its replacement.
  private static final double PUTS_PER_ITEM = (1 + 1 + 2) / (double) KINDS;

  private static final double WRITTEN_GROWTH_MAX = 2;
  private static final double SPACE_MAX = 2;

  /// Much shorter than the life of a data file.
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  private static final int LOADERS = 4;

  private final Server server;
  private final Path store;
  private final int megabytes;
  private final int count;

  /// The greatest size that each data file has had. Replaced files shrink before they are deleted.
  private final Map<String, Long> fileBytes = new HashMap<>();

  private Ageing(Server server, Path store, int megabytes) {
    this.server = server;
    this.store = store;
    this.megabytes = megabytes;
    this.count = megabytes * LargeItems.PER_MEGABYTE;
  }

  /// Ages a table of the given size and one of a tenth of it. The results are bytes, not times, so
  /// both run at once.
  static List<Figure> compare(Plan plan, int megabytes, SavedResults saved)
      throws IOException, BenchFailure {
    List<Integer> sizes = List.of(megabytes / 10, megabytes);
    List<Background> runs = new ArrayList<>();
    for (int size : sizes) {
      if (saved.get(size + " written").isEmpty()) {
        runs.add(new Background(() -> run(plan, size, saved)));
      }
    }
    for (Background run : runs) {
      run.join();
    }
    List<Figure> figures = new ArrayList<>();
    for (int size : sizes) {
      figures.add(
          new Figure(
              Text.of("ageing of %,d MB: most disk space per live byte", size),
              Text.of("%.2f", saved.number(size + " peak")),
              Text.of("< %.0f", SPACE_MAX),
              saved.number(size + " peak") < SPACE_MAX,
              Text.of("mean %.2f", saved.number(size + " mean"))));
    }
    double small = saved.number(sizes.getFirst() + " written");
    double large = saved.number(sizes.getLast() + " written");
    figures.add(
        new Figure(
            "ageing: bytes written per byte, at ten times the size",
            Text.of("%.2f ×", large / small),
            Text.of("≤ %.0f ×", WRITTEN_GROWTH_MAX),
            large / small <= WRITTEN_GROWTH_MAX,
            Text.of("%.1f and %.1f per byte of items and stream records", small, large)));
    return figures;
  }

  private static void run(Plan plan, int megabytes, SavedResults saved)
      throws IOException, BenchFailure {
    String name = "ageing-" + megabytes;
    List<String> flags =
        List.of("--zones=1", "--memory=1GB", "--region=disposable-bench", "--short-retention");
    try (Server server = Server.start(plan, name, flags)) {
      Path data = plan.work().resolve("data").resolve(name);
      Ageing ageing = new Ageing(server, data.resolve(StoreDirectory.NAME), megabytes);
      ageing.load();
      ageing.measure(saved);
    }
  }

  private void load() throws IOException, BenchFailure {
    server.call("CreateTable", Requests.table(TABLE, false));
    Tables.awaitActive(server, TABLE);
    update("UpdateTimeToLive", "'TimeToLiveSpecification':{'Enabled':true,'AttributeName':'ttl'}");
    Concurrently.run(
        0,
        LOADERS,
        loader -> {
          try (Client client = new Client(server::port)) {
            for (int i = loader * Requests.BATCH; i < count; i += LOADERS * Requests.BATCH) {
              send(client, i, Ageing::put);
            }
          }
        });
    update(
        "UpdateTable",
        "'StreamSpecification':{'StreamEnabled':true,'StreamViewType':'NEW_AND_OLD_IMAGES'}");
    Tables.awaitActive(server, TABLE);
    Tables.awaitIdle(server);
  }

  private void update(String operation, String member) throws IOException, BenchFailure {
    server.call(operation, ("{'TableName':'" + TABLE + "'," + member + "}").replace('\'', '"'));
  }

  private void measure(SavedResults saved) throws IOException, BenchFailure {
    pollFiles();
    long before = writtenBytes();
    long start = System.nanoTime();
    Background writes = new Background(() -> replaceAll(start));
    DoubleSummaryStatistics space = new DoubleSummaryStatistics();
    while (!writes.isDone()) {
      long retainedNanos = Math.min(System.nanoTime() - start, RETENTION.toNanos());
      double retainedShare = IMAGES_PER_ITEM * retainedNanos / LENGTH.toNanos();
      space.accept(pollFiles() / (megabytes * 1e6 * (1 + retainedShare)));
      Traffic.pause(POLL_INTERVAL);
    }
    writes.join();
    if (System.nanoTime() - start > 1.05 * LENGTH.toNanos()) {
      throw new BenchFailure("the server did not keep up with the ageing of %d MB", megabytes);
    }
    double written = writtenBytes() - before;
    requireCount();
    saved.put(megabytes + " peak", space.getMax());
    saved.put(megabytes + " mean", space.getAverage());
    saved.put(
        megabytes + " written", written / (megabytes * 1e6 * (PUTS_PER_ITEM + IMAGES_PER_ITEM)));
  }

  private void replaceAll(long start) throws IOException {
    try (Client client = new Client(server::port)) {
      for (int first = 0; first < count; first += Requests.BATCH) {
        long due = start + LENGTH.toNanos() / count * first;
        Traffic.pause(Duration.ofNanos(due - System.nanoTime()));
        int kind = first / Requests.BATCH % KINDS;
        String expired = ",\"ttl\":{\"N\":\"" + Instant.now().getEpochSecond() + "\"}";
        switch (kind) {
          case 0 -> send(client, first, number -> Requests.putRequest(LargeItems.item(number, 1)));
          case 1 -> send(client, first, number -> Requests.deleteRequest(Requests.key(number)));
          default -> send(client, first, i -> Requests.putRequest(LargeItems.item(i, 1) + expired));
        }
        if (kind != 0) {
          send(client, count + first, Ageing::put);
        }
      }
    }
  }

  /// Checks that TTL has kept up, because the live bytes would otherwise be wrong.
  private void requireCount() throws IOException, BenchFailure {
    double expired = server.metrics(List.of("evenkeel_expiry_deleted_items_total"))[0];
    if (expired < 0.95 * count / KINDS) {
      throw new BenchFailure("TTL deleted only %.0f of %d items", expired, count / KINDS);
    }
  }

  private static String put(int number) {
    return Requests.putRequest(LargeItems.item(number, 0));
  }

  /// Retries for a minute, because a store that compacts can reject writes.
  private static void send(Client client, int first, IntFunction<String> request)
      throws IOException {
    String batch = Requests.batch(TABLE, first, request);
    for (int retries = 0; ; retries++) {
      try {
        client.call("BatchWriteItem", batch);
        return;
      } catch (IOException e) {
        if (retries == 60) {
          throw e;
        }
        Traffic.pause(Duration.ofSeconds(1));
      }
    }
  }

  /// Returns the present size of the store's directory.
  private long pollFiles() {
    long total = 0;
    for (File file : Objects.requireNonNull(store.toFile().listFiles(), store::toString)) {
      long bytes = file.length();
      total += bytes;
      if (file.getName().endsWith(".sst")) {
        fileBytes.merge(file.getName(), bytes, Math::max);
      }
    }
    return total;
  }

  private long writtenBytes() {
    return fileBytes.values().stream().mapToLong(Long::longValue).sum();
  }
}
