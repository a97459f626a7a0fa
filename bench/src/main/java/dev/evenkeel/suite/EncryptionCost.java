package dev.evenkeel.suite;

import dev.evenkeel.platform.encryption.EncryptionKey;
import dev.evenkeel.platform.encryption.EncryptionKeys;
import dev.evenkeel.tools.bench.BenchFailure;
import dev.evenkeel.tools.bench.Workload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// Compares two servers that archive everything, one of them with encryption.
final class EncryptionCost {
  private static final int PAIRS = 5;
  private static final String TABLE = "source";

  private EncryptionCost() {}

  static List<Figure> measure(Plan plan) throws IOException, BenchFailure {
    EncryptionKey key = EncryptionKey.generate();
    Path keys =
        Files.write(
            plan.work().resolve("data/archive.keys"),
            EncryptionKeys.NONE.plus(key).activating(key).toFile());
    try (Server plain = start(plan, "plain", "");
        Server encrypted = start(plan, "encrypted", keys.toString())) {
      Plan pairs = plan.withRounds(Math.max(PAIRS, plan.rounds()));
      Rounds restores = Rounds.of(pairs, restores(plan, plain), restores(plan, encrypted));
      Rounds writes =
          Rounds.of(
              pairs.withWarmup(plan.warmup().multipliedBy(3)),
              writes(plan, plain),
              writes(plan, encrypted));
      return List.of(
          figure("PutItem", writes, 0.95),
          figure("a restore", restores, 0.9)
              .with(
                  Text.of(
                      "peak memory %d MB, plain %d MB",
                      encrypted.process().peakResidentBytes() >> 20,
                      plain.process().peakResidentBytes() >> 20)));
    }
  }

  /// The short interval keeps a round's archiving within that round.
  private static Server start(Plan plan, String name, String keys)
      throws IOException, BenchFailure {
    return Server.start(
        plan,
        name,
        List.of(
            "--archive=file:" + plan.work().resolve("data").resolve(name + "-archive"),
            "--archive-interval=1",
            "--encryption-keys=" + keys));
  }

  /// The items compress little, because only compressed data is encrypted.
  private static Rounds.Side restores(Plan plan, Server server) throws IOException, BenchFailure {
    int items = (int) plan.smallItems();
    server.call("CreateTable", Requests.table(TABLE, false));
    Tables.awaitActive(server, TABLE);
    Concurrently.run(
        0,
        items / Requests.BATCH,
        batch ->
            server.call(
                "BatchWriteItem",
                Requests.batch(
                    TABLE, batch * Requests.BATCH, i -> Requests.putRequest(Requests.item(i)))));
    String backup = Backups.create(server, TABLE);
    Backups.awaitAvailable(server, backup);
    return _ -> {
      long from = System.nanoTime();
      long cpu = server.process().cpuNanos();
      Backups.restore(server, backup, "restored");
      Rounds.Cost cost =
          new Rounds.Cost(
              (server.process().cpuNanos() - cpu) / 1e3 / items,
              items * 1e9 / (System.nanoTime() - from));
      Tables.delete(server, "restored");
      return cost;
    };
  }

  private static Rounds.Side writes(Plan plan, Server server) {
    Load load =
        Load.of(server.process(), server.port(), Workload.WRITE_ONLY, TABLE, plan.fewItems());
    return length -> {
      Rounds.Cost cost = load.measure(length.plusSeconds(2));
      Traffic.pause(Duration.ofSeconds(1));
      Tables.awaitIdle(server);
      return cost;
    };
  }

  private static Figure figure(String name, Rounds rounds, double ratioMin) {
    return new Figure(
        "items/s of " + name + " with encryption, against without",
        Text.of("%.2f ×", rounds.throughputRatio()),
        Text.of("≥ %.2f ×", ratioMin),
        rounds.throughputRatio() >= ratioMin,
        String.join(
            "; ",
            rounds.throughputSpread(),
            rounds.throughputDetail("plain", "encrypted"),
            rounds.cpuDetail("plain", "encrypted")));
  }
}
