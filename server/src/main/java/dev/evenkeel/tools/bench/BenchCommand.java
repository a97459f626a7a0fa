package dev.evenkeel.tools.bench;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.data.model.TableSchema;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.cli.shell.ServerOptions;
import dev.evenkeel.tools.client.Target;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/// Implements `evenkeel bench`, converting its flags to [BenchOptions].
@Command(
    name = "bench",
    description = "Run a benchmark against any DynamoDB-compatible endpoint.",
    footer = {
      "",
      "Without --rate, each connection sends a request as soon as it gets a response (closed loop).",
      "With --rate, latency is measured from each operation's scheduled start time (open loop)."
    })
public final class BenchCommand implements Callable<Integer> {
  private static final Pattern TIME = Pattern.compile("(\\d+(?:\\.\\d+)?)(ms|s|m|h)?");
  private static final int ITEM_BYTES_MAX = 400 * 1024;

  private final CommandContext context;

  @Spec private @Nullable CommandSpec spec;

  @Mixin private ServerOptions server = new ServerOptions();

  @Option(
      names = {"-w", "--workload"},
      paramLabel = "NAME",
      defaultValue = "a",
      completionCandidates = WorkloadNames.class,
      description = "Workload to run: ${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE}).")
  private String workload = "";

  @Option(
      names = "--table",
      paramLabel = "NAME",
      defaultValue = "usertable",
      description =
          "Table to use; created and loaded if it does not exist (default: ${DEFAULT-VALUE}).")
  private String table = "";

  @Option(
      names = "--items",
      paramLabel = "N",
      defaultValue = "100000",
      description = "Number of items in the table (default: ${DEFAULT-VALUE}).")
  private long items;

  @Option(
      names = "--item-bytes",
      paramLabel = "N",
      defaultValue = "1024",
      description = "Item size in bytes, including attribute names (default: ${DEFAULT-VALUE}).")
  private int itemBytes;

  @Option(
      names = "--fields",
      paramLabel = "N",
      defaultValue = "10",
      description = "Number of non-key attributes per item (default: ${DEFAULT-VALUE}).")
  private int fields;

  @Option(
      names = "--collection",
      paramLabel = "N",
      defaultValue = "1",
      description = "Items per partition key; 1 means no sort key (default: ${DEFAULT-VALUE}).")
  private int collection;

  @Option(
      names = "--distribution",
      paramLabel = "NAME",
      description =
          "Key distribution: uniform, zipfian or latest (default: depends on the workload).")
  private @Nullable String distribution;

  @Option(names = "--eventual", description = "Use eventually consistent reads.")
  private boolean eventual;

  @Option(
      names = "--connections",
      paramLabel = "N",
      defaultValue = "64",
      description = "Number of connections (default: ${DEFAULT-VALUE}).")
  private int connections;

  @Option(
      names = "--pipeline",
      paramLabel = "N",
      defaultValue = "1",
      description = "Maximum in-flight requests per connection (default: ${DEFAULT-VALUE}).")
  private int pipeline;

  @Option(
      names = "--threads",
      paramLabel = "N",
      defaultValue = "1",
      description = "Number of load generator threads (default: ${DEFAULT-VALUE}).")
  private int threads;

  @Option(
      names = "--rate",
      paramLabel = "N",
      defaultValue = "0",
      description = "Target total operations per second (default: closed loop).")
  private double rate;

  @Option(
      names = "--warmup",
      paramLabel = "TIME",
      defaultValue = "5s",
      description = "Warm-up time, excluded from the results (default: ${DEFAULT-VALUE}).")
  private String warmup = "";

  @Option(
      names = "--duration",
      paramLabel = "TIME",
      defaultValue = "30s",
      description = "Measurement time, such as 500ms, 30s or 2m (default: ${DEFAULT-VALUE}).")
  private String duration = "";

  @Option(
      names = "--operations",
      paramLabel = "N",
      defaultValue = "0",
      description = "Stop after this many measured operations instead of after --duration.")
  private long operations;

  @Option(
      names = "--timeout",
      paramLabel = "TIME",
      defaultValue = "10s",
      description = "Request timeout (default: ${DEFAULT-VALUE}).")
  private String timeout = "";

  @Option(
      names = "--seed",
      paramLabel = "N",
      defaultValue = "1",
      description = "Random seed (default: ${DEFAULT-VALUE}).")
  private long seed;

  @Option(names = "--json", description = "Print the result as JSON.")
  private boolean json;

  public BenchCommand(CommandContext context) {
    this.context = context;
  }

  /// The valid values of `--workload`.
  static final class WorkloadNames implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
      return Arrays.stream(Workload.values()).map(Workload::label).iterator();
    }
  }

  @Override
  public Integer call() {
    return Bench.run(options(), context.out(), context.err());
  }

  BenchOptions options() {
    require(TableSchema.isName(table), "--table " + table + " is not a valid table name");
    require(items >= 1 && items < 1_000_000_000_000L, "--items must be 1 to 999999999999");
    require(itemBytes >= 1 && itemBytes <= ITEM_BYTES_MAX, "--item-bytes must be 1 to 409600");
    require(fields >= 1 && fields <= 100, "--fields must be 1 to 100");
    int itemsPerOperation = workload() == Workload.BATCH ? Operation.BATCHED : Operation.TRANSACTED;
    boolean isSingle = workload().operation(0).writes() <= 1;
    require(
        isSingle || items >= itemsPerOperation, "--items must be at least " + itemsPerOperation);
    require(operations >= 0, "--operations must not be negative");
    require(
        collection >= 1 && collection <= ItemShape.COLLECTION_MAX,
        "--collection must be 1 to " + ItemShape.COLLECTION_MAX);
    validateShape();
    return new BenchOptions(
        target(),
        workload(),
        new BenchOptions.Data(items, itemBytes, fields, collection, distribution(), eventual, seed),
        pace(),
        json);
  }

  private BenchOptions.Pace pace() {
    require(connections >= 1 && connections <= 10_000, "--connections must be 1 to 10000");
    require(pipeline >= 1 && pipeline <= 10, "--pipeline must be 1 to 10");
    require(threads >= 1 && threads <= connections, "--threads must be 1 to --connections");
    require(rate >= 0 && Double.isFinite(rate), "--rate must not be negative");
    return new BenchOptions.Pace(
        connections,
        pipeline,
        threads,
        rate,
        parseDuration("--warmup", warmup),
        parseDuration("--duration", duration),
        operations);
  }

  private void validateShape() {
    try {
      ItemShape.of(itemBytes, fields, collection);
    } catch (BenchFailure e) {
      throw usageError(String.valueOf(e.getMessage()));
    }
  }

  private BenchOptions.Target target() {
    Map<String, String> variables = new HashMap<>(context.variables());
    if (!server.endpoint(variables).startsWith("https:")) {
      // A benchmark contacts no other URL, so an unusable CA bundle does not matter.
      variables.remove("AWS_CA_BUNDLE");
    }
    try {
      Target target = server.target(variables);
      return new BenchOptions.Target(
          target.endpoint(),
          target.region(),
          target.credentials(),
          table,
          parseDuration("--timeout", timeout),
          target.trust());
    } catch (CommandException e) {
      throw usageError(String.valueOf(e.getMessage()));
    }
  }

  private Workload workload() {
    for (Workload each : Workload.values()) {
      if (each.label().equalsIgnoreCase(workload)) {
        return each;
      }
    }
    throw usageError(
        "--workload " + workload + " is not one of " + String.join(", ", new WorkloadNames()));
  }

  private @Nullable Distribution distribution() {
    if (distribution == null) {
      return null;
    }
    for (Distribution each : Distribution.values()) {
      if (each.name().equalsIgnoreCase(distribution)) {
        return each;
      }
    }
    throw usageError("--distribution " + distribution + " is not one of uniform, zipfian, latest");
  }

  private Duration parseDuration(String flag, String text) {
    Matcher matcher = TIME.matcher(text.toLowerCase(Locale.ROOT));
    if (!matcher.matches()) {
      throw usageError(flag + " " + text + " is not a duration such as 500ms, 30s or 2m");
    }
    String unit = matcher.group(2) == null ? "s" : matcher.group(2);
    double millis =
        Double.parseDouble(matcher.group(1))
            * switch (unit) {
              case "ms" -> 1;
              case "m" -> 60_000;
              case "h" -> 3_600_000;
              default -> 1_000;
            };
    return Duration.ofMillis((long) millis);
  }

  private void require(boolean condition, String message) {
    if (!condition) {
      throw usageError(message);
    }
  }

  private ParameterException usageError(String message) {
    if (spec == null) {
      throw new IllegalStateException("picocli did not inject the command spec");
    }
    return new ParameterException(spec.commandLine(), message);
  }
}
