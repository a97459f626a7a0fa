package dev.evenkeel.suite;

import dev.evenkeel.kit.NewTable;
import dev.evenkeel.suite.Workpiece.Setup;
import dev.evenkeel.suite.Workpiece.Subject;
import dev.evenkeel.tools.bench.BenchFailure;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.Target;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The CLI commands of the [Survey]. In their arguments, `$` stands for the table's name.
///
/// A short command counts with its CPU time, and a transfer with the time until it exits. The floor
/// of a transfer is a client that sends prepared requests, and does not parse the responses.
final class SurveyedCommands {
  private static final int CONNECTIONS = 16;
  private static final int SEGMENTS = 4;
  private static final Pattern LAST_KEY = Pattern.compile("\"LastEvaluatedKey\":(\\{.*?}})");

  private final int rows;

  private SurveyedCommands(int rows) {
    this.rows = rows;
  }

  static List<Workpiece> all(Plan plan) {
    SurveyedCommands bulk = new SurveyedCommands((int) plan.manyItems() / 5);
    return List.of(
        brief("--help"),
        brief("tables"),
        brief("get $ order-3"),
        brief("update $ order-3 --set paid=false"),
        brief("scan $"),
        brief("status --json"),
        brief("jobs"),
        brief("partitions $"),
        bulk.reading("scan $ --count"),
        bulk.reading("export $ $.csv"),
        bulk.reading("export $ $.jsonl.gz"),
        bulk.importing("csv"),
        bulk.importing("jsonl"),
        bulk.truncation());
  }

  private static Workpiece brief(String arguments) {
    return new Workpiece(
        "CPU time of evenkeel " + arguments.replace("$", "TABLE") + " with 100 items",
        briefly(arguments),
        "evenkeel tables",
        briefly("tables"));
  }

  private static Setup briefly(String arguments) {
    return (subject, table, scale) -> {
      create(subject, table);
      write(subject, table, 100 * scale, true);
      return () -> {
        long before = ChildProcess.endedCpuNanos();
        run(subject, arguments, table);
        return (ChildProcess.endedCpuNanos() - before) / 1e6;
      };
    };
  }

  private String name(String arguments) {
    return Text.of(
        "evenkeel %s with %,d rows", arguments.replace("$.", "FILE.").replace("$", "TABLE"), rows);
  }

  private interface Work {
    double millis(Subject subject, String table, int rows) throws IOException, BenchFailure;
  }

  /// All rows of one size use one table, because filling it takes longer than reading it.
  private Setup onFullTable(Work work) {
    return (subject, _, scale) -> {
      String table = "full" + scale;
      if (!subject.server().call("ListTables", "{}").contains('"' + table + '"')) {
        create(subject, table);
        write(subject, table, rows * scale, true);
        Tables.awaitIdle(subject.server());
      }
      return () -> work.millis(subject, table, rows * scale);
    };
  }

  private Setup onNewTable(Work work) {
    return (subject, table, scale) ->
        () -> {
          create(subject, table);
          double millis = work.millis(subject, table, rows * scale);
          Tables.delete(subject.server(), table);
          return millis;
        };
  }

  private Workpiece reading(String arguments) {
    return new Workpiece(
        name(arguments),
        onFullTable((subject, table, _) -> Workpiece.millis(() -> run(subject, arguments, table))),
        "a parallel Scan",
        onFullTable((subject, table, _) -> Workpiece.millis(() -> scan(subject, table))));
  }

  private Workpiece importing(String format) {
    return new Workpiece(
        name("import $ $." + format),
        onNewTable((subject, table, count) -> {
          Path file = file(subject.plan(), format, count);
          return Workpiece.millis(() -> run(subject, "import $ " + file.getFileName(), table));
        }),
        "BatchWriteItem",
        onNewTable(
            (subject, table, count) -> Workpiece.millis(() -> write(subject, table, count, true))));
  }

  private Workpiece truncation() {
    return new Workpiece(
        name("truncate $"),
        onNewTable((subject, table, count) ->
            afterFilling(subject, table, count, () -> run(subject, "truncate $ --yes", table))),
        "BatchWriteItem",
        onNewTable((subject, table, count) ->
            afterFilling(subject, table, count, () -> write(subject, table, count, false))));
  }

  private static double afterFilling(Subject subject, String table, int count, Workpiece.Step step)
      throws IOException, BenchFailure {
    write(subject, table, count, true);
    Tables.awaitIdle(subject.server());
    return Workpiece.millis(step);
  }

  private static void create(Subject subject, String table) throws IOException, BenchFailure {
    subject.server().call("CreateTable", NewTable.of(table, "id:S").json());
    Tables.awaitActive(subject.server(), table);
  }

  /// Formats a row of about 175 bytes from its ID, total, state and note.
  private static String row(String format, int number) {
    String[] around = format.split("#", -1);
    String note = Requests.words(number, 145);
    return around[0]
        + "order-"
        + number
        + around[1]
        + number % 9_973
        + ".25"
        + around[2]
        + (number % 3 == 0)
        + around[3]
        + note
        + around[4];
  }

  private static Path file(Plan plan, String format, int count) throws IOException {
    Path file = plan.work().resolve("data").resolve("rows-" + count + "." + format);
    if (!Files.exists(file)) {
      boolean isCsv = format.equals("csv");
      String line = isCsv ? "#,#,#,\"#\"" : "{\"id\":\"#\",\"total\":#,\"paid\":#,\"note\":\"#\"}";
      Stream<String> lines =
          Stream.concat(
              isCsv ? Stream.of("id,total,paid,note") : Stream.empty(),
              IntStream.range(0, count).mapToObj(i -> row(line, i)));
      Files.write(file, lines.toList());
    }
    return file;
  }

  private static void write(Subject subject, String table, int count, boolean puts)
      throws IOException {
    String put =
        Requests.putRequest(
            "\"id\":{\"S\":\"#\"},\"total\":{\"N\":\"#\"},\"paid\":{\"BOOL\":#},\"note\":{\"S\":\"#\"}");
    Tables.write(
        _ -> subject.server().port(),
        CONNECTIONS,
        table,
        count,
        i -> puts ? row(put, i) : Requests.deleteRequest("\"id\":{\"S\":\"order-" + i + "\"}"));
  }

  private static void scan(Subject subject, String table) throws IOException {
    URI endpoint = URI.create(subject.endpoint());
    Concurrently.run(
        0,
        SEGMENTS,
        segment -> {
          DynamoClient client =
              new DynamoClient(new Target(endpoint, "local", null), Duration.ZERO);
          String request =
              Text.of(
                  "{\"TableName\":\"%s\",\"ConsistentRead\":true,\"Segment\":%d,\"TotalSegments\":%d",
                  table, segment, SEGMENTS);
          for (String start = ""; start != null; ) {
            try {
              byte[] page =
                  client.callRaw("Scan", (request + start + "}").getBytes(StandardCharsets.UTF_8));
              String text = new String(page, StandardCharsets.ISO_8859_1);
              Matcher last = LAST_KEY.matcher(text);
              start =
                  last.find(Math.max(0, text.indexOf("\"LastEvaluatedKey")))
                      ? ",\"ExclusiveStartKey\":" + last.group(1)
                      : null;
            } catch (ClientException | InterruptedException e) {
              throw new IOException(e);
            }
          }
        });
  }

  /// Runs a command in the directory of the data.
  static void run(Subject subject, String arguments, String table)
      throws IOException, BenchFailure {
    Plan plan = subject.plan();
    List<String> command =
        new ArrayList<>(
            List.of(
                "env",
                "--chdir=" + plan.work().resolve("data"),
                "AWS_ENDPOINT_URL_DYNAMODB=" + subject.endpoint(),
                plan.root().resolve("evenkeel").toString()));
    command.addAll(List.of(arguments.replace("$", table).split(" ", -1)));
    ChildProcess.run(command, plan.work().resolve("cli.log"));
  }
}
