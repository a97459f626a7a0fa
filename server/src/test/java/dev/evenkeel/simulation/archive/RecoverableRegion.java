package dev.evenkeel.simulation.archive;

import static dev.evenkeel.simulation.control.Calls.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.platform.encryption.EncryptionKeys;
import dev.evenkeel.service.archive.ArchiveOptions;
import dev.evenkeel.service.archive.ForeignArchive;
import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.Simulator;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.simulation.control.Calls;
import dev.evenkeel.simulation.control.ExportedTables;
import dev.evenkeel.simulation.fault.ObservedObjects;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Four nodes with synchronized clocks that archive everything, and a table `tab` with
/// point-in-time recovery. It is checked only through the API.
final class RecoverableRegion {
  static final long HOUR_MICROS = 3_600_000_000L;

  final ObservedObjects archive = new ObservedObjects();
  final Calls calls;

  /// The keys of all acknowledged writes to `tab`.
  final Set<String> written = new TreeSet<>();

  private int copies;
  private boolean transacts;

  RecoverableRegion(long seed) {
    this(seed, Duration.ofSeconds(1));
  }

  RecoverableRegion(long seed, Duration archiveInterval) {
    calls = new Calls(ZonedRegion.growing(new Simulator(seed), 4, ZonedRegion.LOG));
    calls.region.clockError(0);
    calls.region.partitions(2);
    // Frequent scrubs would add entries to idle logs.
    calls.region.scrubOptions(ZonedRegion.DAILY_SCRUB);
    calls.region.archiveAll(archive);
    calls.region.archiveOptions(
        new ArchiveOptions(
            true,
            new ArchiveOptions.Timing(
                archiveInterval,
                Duration.ofSeconds(20),
                archiveInterval.multipliedBy(2),
                Duration.ofHours(1),
                Duration.ofHours(1),
                Duration.ofSeconds(5),
                Duration.ZERO),
            8 << 10,
            1 << 20));
    calls.startRegion();
    new ExportedTables(calls).createRecoverable("tab");
    put(1);
    calls.sleep(6 * SECOND);
  }

  void put(int count) {
    for (int i = 0; i < count; i++) {
      String key = "k" + written.size();
      calls.ok("PutItem", "{'TableName':'tab','Item':{'p':{'S':'%s'}}}".formatted(key));
      written.add(key);
    }
  }

  /// Keeps writing pairs of items whose keys start with `a` and `b`.
  void startTransactions() {
    transacts = true;
    IntStream.range(0, 4).forEach(writer -> transact(writer * 1_000_000));
  }

  /// Delays the archive requests of the threads whose name matches the pattern.
  void delayArchive(String threads, long millis) {
    archive.delay(calls.simulator, threads, millis * Calls.MILLI);
  }

  void stopTransactions() {
    transacts = false;
  }

  private void transact(int number) {
    String put = "{'Put':{'TableName':'tab','Item':{'p':{'S':'%s%d'}}}}";
    if (transacts) {
      calls.send(
          calls.anyProcess(),
          "TransactWriteItems",
          "{'TransactItems':[%s,%s]}"
              .formatted(put.formatted("a", number), put.formatted("b", number)),
          response -> {
            if (response.isOk()) {
              written.addAll(List.of("a" + number, "b" + number));
            }
            calls.simulator.after(20 * Calls.MILLI, "transact", () -> transact(number + 1));
          });
    }
  }

  static void assertWhole(Set<String> keys) {
    assertThat(
            keys.stream()
                .filter(key ->
                    !keys.contains(key.replace('a', 'b')) || !keys.contains(key.replace('b', 'a'))))
        .as("halves of transactions")
        .isEmpty();
  }

  /// Returns a time in seconds that no write is close to.
  long quietTime() {
    calls.sleep(2 * SECOND);
    long time = calls.seconds();
    calls.sleep(2 * SECOND);
    return time;
  }

  Set<String> restoreLatest() {
    return restore("'UseLatestRestorableTime':true");
  }

  Set<String> restore(long seconds) {
    return restore("'RestoreDateTime':" + seconds);
  }

  private Set<String> restore(String time) {
    String copy = "copy" + copies++;
    calls.okOr(
        "TableAlreadyExistsException",
        "RestoreTableToPointInTime",
        "{'SourceTableName':'tab','TargetTableName':'%s',%s}".formatted(copy, time));
    calls.awaitActive(copy);
    return calls.scan(copy);
  }

  void assertRejects(long seconds) {
    assertThat(
            calls.once("RestoreTableToPointInTime", Calls.asOf("tab", "rejected", seconds)).error())
        .isEqualTo("InvalidRestoreTimeException");
  }

  Set<String> export() throws IOException {
    ExportedTables exports = new ExportedTables(calls);
    ClientResponse export =
        exports.awaitExport(exports.startExport("tab", "export" + copies++, ""));
    archive.onRequest = () -> {};
    return exports.lines(ExportedTables.dataPrefix(export)).stream()
        .map(line -> line.replaceAll(".*\"S\":\"(\\w+)\".*", "$1"))
        .collect(Collectors.toSet());
  }

  /// Returns the archive's status after an audit.
  String verify() {
    long request = calls.ok("VerifyArchive", "{}").integer("request");
    return calls
        .until(
            "DescribeArchive",
            "{}",
            status -> status.isOk() && status.integer("auditsUpTo") >= request)
        .body();
  }

  /// Loses all nodes, and starts an empty region on the same archive.
  Calls replace() {
    return replace(archive);
  }

  /// Like [#replace()], but with another archive, which is also the restore source `lost`.
  Calls replace(ObservedObjects source) {
    stopTransactions();
    calls.region.nodes().forEach(ZonedNode::stop);
    Calls next = new Calls(calls.region.namesake());
    next.region.archiveAll(source);
    next.region.restoreSources.put("lost", new ForeignArchive(source, () -> EncryptionKeys.NONE));
    next.startRegion();
    return next;
  }

  Set<String> restoreRegion() {
    Calls next = replace();
    assertThat(next.ok("RestoreRegion", "{}").body()).doesNotContain("incomplete", "missing");
    next.awaitActive("tab");
    return next.scan("tab");
  }
}
