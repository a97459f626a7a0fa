package dev.evenkeel.simulation.archive;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.platform.runtime.MemoryBucket;
import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.Simulator;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.simulation.control.Calls;
import dev.evenkeel.simulation.control.ExportedTables;
import dev.evenkeel.tools.gameday.disk.CrashLoss;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Exports and imports a table of accounts amid transactions, splits and crashes.
@ExtendWith(Silence.class)
@SuppressWarnings("NullAway.Init")
class TransferTest {
  private static final int ACCOUNTS = 24;
  private static final Pattern ACCOUNT = Pattern.compile("\"p\":\\{\"S\":\"(\\w+)\"}");
  private static final Pattern BALANCE = Pattern.compile("\"n\":\\{\"N\":\"(-?\\d+)\"}");
  private static final Pattern WRITTEN =
      Pattern.compile("\"WriteTimestampMicros\":\\{\"N\":\"(\\d+)\"}");

  private Calls calls;
  private ExportedTables transfers;
  private RandomGenerator random;
  private boolean isWriting;

  private void start(long seed) {
    ZonedRegion region = new ZonedRegion(new Simulator(seed), 3);
    region.partitions(2);
    region.start();
    calls = new Calls(region);
    transfers = new ExportedTables(calls);
    random = calls.simulator.stream("transfer test");
    calls.await("the region serves", region::serves);
  }

  @Test
  void exportsAddUpAndImportAgain() throws IOException {
    check(1);
  }

  @ParameterizedTest
  @ValueSource(longs = {2, 3, 4, 5})
  @Tag("extended")
  void exportsAddUpAndImportAgainWithOtherSeeds(long seed) throws IOException {
    check(seed);
  }

  private void check(long seed) throws IOException {
    start(Long.getLong("transfer.seed", 0) + seed);
    transfers.createRecoverable("accounts");
    isWriting = true;
    write();
    write();
    calls.sleep(Calls.SECOND);
    String first = transfers.startExport("accounts", "first", "");
    String from = time(transfers.awaitExport(first));
    calls.ok("SplitPartition", "{'TableName':'accounts','At':'40'}");
    crash();
    calls.ok("SplitPartition", "{'TableName':'accounts','At':'c0'}");
    calls.sleep(Calls.SECOND);
    String last = transfers.startExport("accounts", "last", "");
    crash();
    ClientResponse lastExport = transfers.awaitExport(last);
    isWriting = false;
    String to = time(lastExport);
    String changes =
        transfers.startExport(
            "accounts",
            "changes",
            ",'ExportType':'INCREMENTAL_EXPORT','IncrementalExportSpecification':{'ExportFromTime':%s,'ExportToTime':%s}"
                .formatted(from, to));
    crash();
    transfers.awaitExport(changes);

    Map<String, Long> accounts = accounts(transfers.awaitExport(first));
    List<String> records = transfers.lines("changes/AWSDynamoDB/data/");
    assertThat(records).isNotEmpty();
    for (String record : records) {
      assertThat(new BigDecimal(find(WRITTEN, record)).movePointLeft(6))
          .isBetween(new BigDecimal(from), new BigDecimal(to));
      String[] images = record.split("\"NewImage\"", -1);
      Long before = images[0].contains("OldImage") ? Long.valueOf(find(BALANCE, images[0])) : null;
      String account = find(ACCOUNT, record);
      assertThat(
              images.length == 1
                  ? accounts.remove(account)
                  : accounts.put(account, Long.valueOf(find(BALANCE, images[1]))))
          .as(record)
          .isEqualTo(before);
    }
    assertThat(accounts).isEqualTo(accounts(lastExport));

    String copy =
        transfers.startImport("copy", ExportedTables.dataPrefix(lastExport), "DYNAMODB_JSON");
    crash();
    assertThat(transfers.awaitImport(copy, "COMPLETED").body())
        .contains("\"ImportedItemCount\":" + accounts.size());
    assertThat(calls.scan("copy")).isEqualTo(accounts.keySet());
    calls.await("the temporary objects are deleted", this::hasNoTemporaryObjects);
  }

  private boolean hasNoTemporaryObjects() {
    try {
      return calls.region.archive().list("backups/", "").isEmpty();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Returns the balances in a full export. They add up to zero only if every transaction is whole.
  private Map<String, Long> accounts(ClientResponse export) throws IOException {
    Map<String, Long> accounts =
        transfers.lines(ExportedTables.dataPrefix(export)).stream()
            .collect(
                Collectors.toMap(
                    line -> find(ACCOUNT, line), line -> Long.valueOf(find(BALANCE, line))));
    assertThat(export.body()).contains("\"ItemCount\":" + accounts.size() + ",");
    assertThat(accounts.values().stream().mapToLong(Long::longValue).sum()).isZero();
    return accounts;
  }

  private static String time(ClientResponse export) {
    return find(Pattern.compile("\"ExportTime\":([\\d.E]+)"), export.body());
  }

  private static String find(Pattern pattern, String text) {
    return pattern.matcher(text).results().findFirst().orElseThrow().group(1);
  }

  /// Keeps transferring amounts between accounts, and closing accounts that are empty.
  private void write() {
    int from = random.nextInt(ACCOUNTS);
    int to = (from + 1 + random.nextInt(ACCOUNTS - 1)) % ACCOUNTS;
    String key = "'TableName':'accounts','Key':{'p':{'S':'a%d'}}";
    String add =
        "{'Update':{"
            + key
            + ",'UpdateExpression':'ADD n :n','ExpressionAttributeValues':{':n':{'N':'%d'}}}}";
    boolean closes = random.nextBoolean();
    calls.send(
        calls.anyProcess(),
        closes ? "DeleteItem" : "TransactWriteItems",
        closes
            ? "{"
                + key.formatted(from)
                + ",'ConditionExpression':'n = :n','ExpressionAttributeValues':{':n':{'N':'0'}}}"
            : "{'TransactItems':[" + add.formatted(from, -1) + "," + add.formatted(to, 1) + "]}",
        _ -> {
          if (isWriting) {
            calls.simulator.after(20 * Calls.MILLI, "write", this::write);
          }
        });
  }

  private void crash() {
    calls.sleep(random.nextLong(400 * Calls.MILLI));
    calls.region.any(random).losePower(CrashLoss.ARBITRARY, Calls.SECOND);
    calls.sleep(2 * Calls.SECOND);
    calls.await("the region serves", calls.region::serves);
  }

  @Test
  @Tag("extended")
  void deletingTheTableCancelsAnImportAndFreesTheName() throws IOException {
    start(1);
    transfers
        .bucket()
        .put("one/" + MemoryBucket.UNREADABLE, gzip("{\"Item\":{\"p\":{\"S\":\"one\"}}}"));
    transfers.bucket().put("two/a", gzip("{\"Item\":{\"p\":{\"S\":\"two\"}}}\n{}"));
    String cancelled = transfers.startImport("name", "one/", "DYNAMODB_JSON");
    calls.until("ListJobs", "{}", response -> response.body().contains("the object is unreadable"));
    calls.delete("name");
    String failed = transfers.startImport("name", "two/", "DYNAMODB_JSON");

    transfers.awaitImport(cancelled, "CANCELLED");
    assertThat(transfers.awaitImport(failed, "FAILED").body())
        .contains("ItemValidationError", "two/a, line 2", "\"ErrorCount\":1");
    assertThat(calls.scan("name")).containsExactly("two");
    calls.await("the temporary objects are deleted", this::hasNoTemporaryObjects);
  }

  private static byte[] gzip(String text) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(bytes)) {
      out.write(text.getBytes(UTF_8));
    }
    return bytes.toByteArray();
  }
}
