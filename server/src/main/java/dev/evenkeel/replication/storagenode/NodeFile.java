package dev.evenkeel.replication.storagenode;

import dev.evenkeel.engine.rpc.Hello;
import dev.evenkeel.engine.rpc.NodeIdentity;
import dev.evenkeel.engine.wal.ExpectedContents;
import dev.evenkeel.engine.wal.LogOptions;
import dev.evenkeel.platform.environment.Disk;
import dev.evenkeel.platform.environment.Environment;
import java.io.IOException;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The identity of the node that owns a data directory, stored in the file `node` as `name=value`
/// lines.
///
/// ```
/// region=local          the region that the node belongs to
/// identity=…            node number and incarnation; generated once, when the directory is new
/// life=…                the number of times that the node has started
/// runs=…                the random numbers of the latest starts in a multi-node cluster
/// alone=true|false      whether all nodes of the region ran in this process
/// begun=true|false      whether the log and the store were created; if so, they must exist
/// ```
///
/// The identity is valid only together with the log and the store. If either is missing, promises
/// and votes are lost, and the node must not continue under that identity.
///
/// The first start writes the file, creates the log and the store, records that in the file, and
/// only then joins any group. A node that crashes earlier has made no promises. Older releases did
/// not write `begun`; their log and store are assumed to exist.
///
/// @param startCount the start count, including this start; already durable
/// @param awaitsEarlierSupport whether support that an earlier run gave to other nodes may still be
///   valid; false if those nodes ran in the same process
/// @param expected what the log must contain; unless that is nothing, the store must exist too
/// @param runs a random number for this start and each of the previous ones, the latest first
public record NodeFile(
    String region,
    long identity,
    long startCount,
    boolean awaitsEarlierSupport,
    ExpectedContents expected,
    List<Long> runs) {
  /// The name of the file in the data directory.
  public static final String NAME = "node";

  private static final String STORE = "store";
  private static final String BEGUN = "begun";
  private static final String RUNS = "runs";
  private static final int RUNS_MAX = 16;

  private static final long INCARNATIONS = 1L << 48;

  /// Reads the file, or creates it in a new directory, and increments the start count.
  ///
  /// @param number the node number given at startup
  /// @param alone whether all nodes of the region run in this process
  /// @throws IOException if the directory belongs to another node, the file is missing from a used
  ///   directory, or it cannot be read or written
  public static NodeFile open(Environment environment, String region, int number, boolean alone)
      throws IOException {
    Disk disk = environment.disk();
    boolean isNew = !disk.exists(NAME);
    if (isNew && (disk.exists(STORE) || !disk.list(LogOptions.DEFAULT.directory()).isEmpty())) {
      throw new IOException(
          "the file "
              + NAME
              + " is missing, but a log or store exists: restore the file, or move the whole data"
              + " directory away");
    }
    Map<String, String> known = isNew ? Map.of() : read(disk);
    long incarnation = 1 + environment.entropy().stream("identity").nextLong(INCARNATIONS - 1);
    long identity = isNew ? NodeIdentity.of(number, incarnation) : number(known, "identity");
    if (identity == 0) {
      throw new IOException("the file " + NAME + " has no valid identity");
    }
    requireNumber(identity, number);
    if (!isNew && !region.equals(known.get("region"))) {
      throw new IOException(
          "this data directory belongs to region " + known.get("region") + ", not to " + region);
    }
    long startCount = isNew ? 1 : number(known, "life") + 1;
    boolean wasAlone = isNew || Boolean.parseBoolean(known.get("alone"));
    ExpectedContents expected = isNew ? ExpectedContents.NOTHING : expected(known.get(BEGUN));
    Map<String, String> next = new LinkedHashMap<>();
    next.put("region", region);
    next.put("identity", Long.toString(identity));
    next.put("life", Long.toString(startCount));
    next.put("alone", Boolean.toString(alone));
    if (expected != ExpectedContents.SEGMENT) {
      next.put(BEGUN, Boolean.toString(expected == ExpectedContents.RANGE));
    }
    List<Long> runs = runs(environment.entropy().stream("process").nextLong(), known);
    if (!alone) {
      next.put(
          RUNS, runs.stream().map(HexFormat.of()::toHexDigits).collect(Collectors.joining(",")));
    }
    write(disk, next);
    return new NodeFile(region, identity, startCount, !wasAlone, expected, runs);
  }

  /// An earlier release drops the list when it starts, so the list never has a gap.
  private static List<Long> runs(long own, Map<String, String> known) {
    Stream<Long> earlier =
        Stream.of(known.getOrDefault(RUNS, "").split(",", -1))
            .takeWhile(each -> each.matches("[0-9a-f]{16}"))
            .map(HexFormat::fromHexDigitsToLong);
    return Stream.concat(Stream.of(own), earlier).limit(RUNS_MAX).toList();
  }

  /// Returns how this process introduces itself to its peers.
  public Hello.Sender sender(boolean isRouter) {
    return new Hello.Sender(
        region, identity, startCount, runs.getFirst(), isRouter, runs.subList(1, runs.size()));
  }

  /// Fails if an identity is that of another node. An unknown one, 0, passes.
  public static void requireNumber(long identity, int number) throws IOException {
    if (identity != 0 && NodeIdentity.node(identity) != number) {
      throw new IOException(
          "this data directory belongs to node "
              + NodeIdentity.node(identity)
              + ", not to node "
              + number);
    }
  }

  /// Creates the file for a node that has a store, and no log or votes yet.
  public static void create(Disk disk, String region, long identity) throws IOException {
    Map<String, String> values = new LinkedHashMap<>();
    values.put("region", region);
    values.put("identity", Long.toString(identity));
    values.put("life", "0");
    values.put("alone", "false");
    values.put(BEGUN, "false");
    write(disk, values);
  }

  /// Returns the identity in the file without changing it, or 0 if the file is missing or damaged.
  public static long identity(Disk disk) {
    return peek(disk, "identity");
  }

  /// Returns the start count in the file without changing it, or 0 if the file is missing or
  /// damaged.
  public static long startCount(Disk disk) {
    return peek(disk, "life");
  }

  private static long peek(Disk disk, String name) {
    try {
      return disk.exists(NAME) ? number(read(disk), name) : 0;
    } catch (IOException _) {
      return 0;
    }
  }

  /// Returns a copy for a node that is reopened while the other nodes in its process keep running.
  public NodeFile forReopen() {
    return new NodeFile(region, identity, startCount, true, expected, runs);
  }

  private static ExpectedContents expected(@Nullable String begun) {
    if (begun == null) {
      return ExpectedContents.SEGMENT;
    }
    return Boolean.parseBoolean(begun) ? ExpectedContents.RANGE : ExpectedContents.NOTHING;
  }

  /// Durably records that the log and the store exist, so that later starts require them. The node
  /// must make no promise before this returns.
  void markInitialized(Environment environment) throws IOException {
    if (expected == ExpectedContents.RANGE) {
      return;
    }
    Disk disk = environment.disk();
    // Make the directory entries durable first.
    disk.syncDirectory("");
    Map<String, String> values = read(disk);
    values.put(BEGUN, "true");
    write(disk, values);
  }

  /// The start of a line can have a valid but wrong value, such as a lower start count. Every
  /// release writes `alone`, and the lines after it are optional.
  public static boolean isTruncated(String content) {
    return !content.isEmpty() && !(content.endsWith("\n") && content.contains("alone="));
  }

  private static Map<String, String> read(Disk disk) throws IOException {
    Map<String, String> values = new LinkedHashMap<>();
    String text = disk.readText(NAME);
    if (isTruncated(text)) {
      throw new IOException("the file " + NAME + " is truncated");
    }
    for (String line : text.split("\n", -1)) {
      int at = line.indexOf('=');
      if (at > 0) {
        values.put(line.substring(0, at), line.substring(at + 1));
      }
    }
    return values;
  }

  private static long number(Map<String, String> values, String name) throws IOException {
    try {
      return Long.parseLong(values.getOrDefault(name, ""));
    } catch (NumberFormatException e) {
      throw new IOException("the file " + NAME + " has no valid number for " + name, e);
    }
  }

  private static void write(Disk disk, Map<String, String> values) throws IOException {
    StringBuilder text = new StringBuilder();
    values.forEach((name, value) -> text.append(name).append('=').append(value).append('\n'));
    disk.replace(NAME, text.toString());
  }
}
