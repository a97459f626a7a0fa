package dev.evenkeel.simulation.workload;

import dev.evenkeel.data.model.TableStreams;
import dev.evenkeel.node.wiring.Database;
import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.SimulatedNode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A client that reads the table's stream through random nodes, occasionally resuming with a new
/// iterator. It reads a parent shard to its end before the children.
///
/// Each record's old image must match the previous record for its key, so no record can be lost,
/// duplicated or reordered. At the end, replaying the records must reproduce the table and include
/// every acknowledged write.
public final class StreamFollower implements Workload {
  private static final Pattern ARN = Pattern.compile("\"LatestStreamArn\":\"([^\"]*)\"");
  private static final Pattern SHARD =
      Pattern.compile("\"ShardId\":\"([^\"]*)\"(?:,\"ParentShardId\":\"([^\"]*)\")?");
  private static final Pattern LAST_SHARD =
      Pattern.compile("\"LastEvaluatedShardId\":\"([^\"]*)\"");
  private static final Pattern ITERATOR = Pattern.compile("ShardIterator\":\"([^\"]*)\"");
  private static final Pattern NUMBER = Pattern.compile("\"SequenceNumber\":\"([^\"]*)\"");
  private static final Pattern NAME = Pattern.compile("\"eventName\":\"([^\"]*)\"");
  private static final Pattern STRING = Pattern.compile("\"S\":\"([^\"]*)\"");
  private static final Pattern UNTIL =
      Pattern.compile("\"" + Expiring.ATTRIBUTE + "\":\\{\"N\":\"([0-9]*)\"");
  private static final long POLL_NANOS = 5_000_000;
  private static final int PAGE_MAX = 100;
  private static final int NEW_ITERATOR_ONE_IN = 8;
  private static final int DESCRIBED_ONE_IN = 10;

  private final Session session;
  private final List<SimulatedNode<Database>> machines;
  private final RandomGenerator random;

  /// The items reconstructed from the records, by key.
  private final Map<String, String> items = new TreeMap<>();

  /// Every string value that has appeared in an item.
  private final Set<String> strings = new HashSet<>();

  private String arn = "";

  /// The last shard of the previous DescribeStream page, or empty if there are no more pages.
  private String describedUpTo = "";

  /// The known shards by ID.
  private final Map<String, Shard> shards = new TreeMap<>();

  /// The read position in one shard.
  private static final class Shard {
    private final String id;
    private final @Nullable String parent;
    private @Nullable String iterator;

    /// Whether the shard is closed and fully read.
    private boolean ended;

    private String last = "";

    /// Whether the next page starts by repeating the last record.
    private boolean repeatsLast;

    /// Whether the last page was empty.
    private boolean drained;

    Shard(String id, @Nullable String parent) {
      this.id = id;
      this.parent = parent;
    }
  }

  /// Whether records were trimmed before they were read, which makes further checks impossible.
  private boolean trimmed;

  /// The earliest time shown by the median of the nodes' clocks.
  private long earliestMicros = Long.MAX_VALUE;

  /// Whether the median clock has since advanced by more than the stream's retention period.
  private boolean hasDayPassed;

  private long polledAtNanos;

  public StreamFollower(Session session, List<SimulatedNode<Database>> machines) {
    this.machines = machines;
    this.session = session;
    this.random = session.region().simulator().stream("followed");
  }

  @Override
  public void start() {
    session.region().simulator().afterEachStep(this::pollClocks);
    new Client(session, "follower", this::act).start();
  }

  private void act(Client client) {
    if (trimmed) {
      return;
    }
    Step step = next(random.nextInt(NEW_ITERATOR_ONE_IN) == 0, random.nextBoolean());
    client
        .region()
        .call(
            step.operation,
            step.body,
            response -> {
              take(step, response);
              client.scheduleNext();
            });
  }

  /// @param shard the shard that the request is for, or null if it is for the whole stream
  private record Step(String operation, String body, @Nullable Shard shard) {}

  /// Returns the shards that can be read now.
  private List<Shard> open() {
    return shards.values().stream()
        .filter(shard -> {
          Shard parent = shard.parent == null ? null : shards.get(shard.parent);
          return !shard.ended && (parent == null || parent.ended);
        })
        .toList();
  }

  /// @param newIterator whether to request a new iterator
  /// @param at whether that iterator starts at the last record instead of after it
  private Step next(boolean newIterator, boolean at) {
    if (arn.isEmpty()) {
      return new Step("DescribeTable", "{\"TableName\":\"" + Session.TABLE + "\"}", null);
    }
    List<Shard> open = open();
    return open.isEmpty() || random.nextInt(DESCRIBED_ONE_IN) == 0
        ? describe()
        : next(
            open.size() == 1 ? open.getFirst() : open.get(random.nextInt(open.size())),
            newIterator,
            at);
  }

  private Step describe() {
    String from =
        describedUpTo.isEmpty() ? "" : ",\"ExclusiveStartShardId\":\"" + describedUpTo + "\"";
    return new Step("DescribeStream", "{\"StreamArn\":\"" + arn + "\"" + from + "}", null);
  }

  private Step next(Shard shard, boolean newIterator, boolean at) {
    String last = shard.last;
    if (shard.iterator == null || (newIterator && !last.isEmpty())) {
      shard.repeatsLast = !last.isEmpty() && at;
      String type =
          last.isEmpty() ? "TRIM_HORIZON" : at ? "AT_SEQUENCE_NUMBER" : "AFTER_SEQUENCE_NUMBER";
      String number = last.isEmpty() ? "" : ",\"SequenceNumber\":\"" + last + "\"";
      return new Step(
          "GetShardIterator",
          "{\"StreamArn\":\"%s\",\"ShardId\":\"%s\",\"ShardIteratorType\":\"%s\"%s}"
              .formatted(arn, shard.id, type, number),
          shard);
    }
    int limit = 1 + random.nextInt(PAGE_MAX);
    return new Step(
        "GetRecords",
        "{\"ShardIterator\":\"%s\",\"Limit\":%d}".formatted(shard.iterator, limit),
        shard);
  }

  private void pollClocks() {
    long now = session.region().simulator().nowNanos();
    if (now - polledAtNanos < POLL_NANOS) {
      return;
    }
    polledAtNanos = now;
    long[] all =
        machines.stream()
            .flatMapToLong(machine -> machine.wallMicros().stream())
            .sorted()
            .toArray();
    if (all.length > 0) {
      long median = all[(all.length - 1) / 2];
      earliestMicros = Math.min(earliestMicros, median);
      hasDayPassed |=
          median - earliestMicros > TimeUnit.MICROSECONDS.convert(TableStreams.RETENTION);
    }
  }

  private void take(Step step, ClientResponse response) {
    // A TRIM_HORIZON iterator skips trimmed records without an error.
    trimmed |= hasDayPassed && step.body.contains("TRIM_HORIZON");
    if (!response.isOk()) {
      onError(step, response);
      return;
    }
    String body = response.body();
    Shard shard = step.shard;
    if (shard == null) {
      if (step.operation.equals("DescribeTable")) {
        arn = found(ARN, body);
      } else {
        Matcher ids = SHARD.matcher(body);
        while (ids.find()) {
          String parent = ids.group(2);
          shards.computeIfAbsent(ids.group(1), id -> new Shard(id, parent));
        }
        Matcher last = LAST_SHARD.matcher(body);
        describedUpTo = last.find() ? last.group(1) : "";
      }
      return;
    }
    if (step.operation.equals("GetRecords")) {
      List<String> records = objects(body);
      shard.drained = records.isEmpty();
      for (String record : records) {
        take(shard, record);
      }
      if (!ITERATOR.matcher(body).find()) {
        shard.ended = true;
        shard.drained = true;
        session.region().hit("simulation.followed-to-a-split");
        return;
      }
    }
    shard.iterator = found(ITERATOR, body);
  }

  /// Handles an error. After a clock jump, iterators can expire and records can be trimmed early.
  private void onError(Step step, ClientResponse response) {
    if (step.shard != null) {
      step.shard.iterator = null;
    }
    switch (response.error()) {
      case "", "ServiceUnavailable", "InternalServerError" -> {}
      case "ExpiredIteratorException" -> session.region().hit("simulation.iterator-expired");
      case "TrimmedDataAccessException" -> trimmed = true;
      case "ResourceNotFoundException" -> {
        require(hasDayPassed, "has expired with its shard too early", step.body);
        trimmed = true;
      }
      default -> throw new AssertionError(step + " was answered " + response);
    }
  }

  private void take(Shard shard, String record) {
    String number = found(NUMBER, record);
    if (shard.repeatsLast) {
      shard.repeatsLast = false;
      require(number.equals(shard.last), "begins elsewhere than at " + shard.last, record);
      return;
    }
    require(number.compareTo(shard.last) > 0, "goes back behind " + shard.last, record);
    shard.last = number;
    String key = object("Keys", record);
    String before = object("OldImage", record);
    String after = object("NewImage", record);
    String known = items.getOrDefault(key, "");
    require(before.equals(known), "does not go on from " + known, record);
    require(!before.equals(after), "changes nothing", record);
    String name = before.isEmpty() ? "INSERT" : after.isEmpty() ? "REMOVE" : "MODIFY";
    require(found(NAME, record).equals(name), "is no " + name, record);
    if (record.contains("\"userIdentity\"")) {
      require(after.isEmpty() && hasExpired(before), "deletes what has not expired", record);
      session.region().hit("simulation.followed-an-expiry");
    }
    items.put(key, after);
    Matcher string = STRING.matcher(after);
    while (string.find()) {
      strings.add(string.group(1));
    }
    session.region().hit("simulation.followed-a-change");
  }

  private static boolean hasExpired(String item) {
    Matcher until = UNTIL.matcher(item);
    return until.find() && Long.parseLong(until.group(1)) <= Expiring.PAST;
  }

  private static void require(boolean holds, String message, String record) {
    if (!holds) {
      throw new AssertionError("a record of the stream " + message + ": " + record);
    }
  }

  /// Reads every shard to its end. Writes must have stopped.
  ///
  /// @param done called when finished
  public void drain(Runnable done) {
    shards.values().forEach(shard -> shard.drained = shard.ended);
    describedUpTo = "";
    drain(arn.isEmpty() ? next(false, false) : describe(), done);
  }

  private void drain(Step step, Runnable done) {
    session
        .region()
        .call(
            step.operation,
            step.body,
            response -> {
              take(step, response);
              Optional<Shard> open = open().stream().filter(shard -> !shard.drained).findFirst();
              boolean isDescribed =
                  step.operation.equals("DescribeStream")
                      && response.isOk()
                      && describedUpTo.isEmpty();
              if (trimmed || (open.isEmpty() && !shards.isEmpty() && isDescribed)) {
                done.run();
              } else if (open.isEmpty() && !shards.isEmpty()) {
                drain(describe(), done);
              } else {
                drain(
                    open.map(shard -> next(shard, false, false))
                        .orElseGet(() -> next(false, false)),
                    done);
              }
            });
  }

  /// Compares the items reconstructed from the stream with the quiescent table.
  ///
  /// @param scanned all of the table's items as JSON
  public void check(Set<String> scanned) {
    if (trimmed) {
      session.region().hit("simulation.records-trimmed");
      return;
    }
    Set<String> followed = new HashSet<>(items.values());
    followed.remove("");
    if (!followed.equals(scanned)) {
      Set<String> more = new HashSet<>(followed);
      more.removeAll(scanned);
      Set<String> less = new HashSet<>(scanned);
      less.removeAll(followed);
      throw new AssertionError(
          "the stream makes up another table, with %s, without %s".formatted(more, less));
    }
    for (String marker : session.acknowledged()) {
      if (!strings.contains(marker)) {
        throw new AssertionError("an acknowledged write is not in the stream: " + marker);
      }
    }
    for (String item : scanned) {
      if (hasExpired(item)) {
        throw new AssertionError("an item that has expired is still there: " + item);
      }
    }
  }

  /// Returns the items of a Scan response or the records of a GetRecords response.
  public static List<String> objects(String body) {
    List<String> objects = new ArrayList<>();
    int from = body.indexOf('[') + 1;
    while (from > 0 && from < body.length() && body.charAt(from) != ']') {
      from = body.charAt(from) == ',' ? from + 1 : from;
      String object = balanced(body, from);
      objects.add(object);
      from += object.length();
    }
    return objects;
  }

  private static String object(String member, String record) {
    int at = record.indexOf("\"" + member + "\":");
    return at < 0 ? "" : balanced(record, at + member.length() + 3);
  }

  /// Returns the JSON object that starts at `from`. Assumes that no string contains a brace.
  private static String balanced(String text, int from) {
    int depth = 0;
    for (int at = from; at < text.length(); at++) {
      depth += text.charAt(at) == '{' ? 1 : text.charAt(at) == '}' ? -1 : 0;
      if (depth == 0) {
        return text.substring(from, at + 1);
      }
    }
    throw new AssertionError("not balanced: " + text);
  }

  private static String found(Pattern pattern, String text) {
    Matcher matcher = pattern.matcher(text);
    if (!matcher.find()) {
      throw new AssertionError("no " + pattern + " in " + text);
    }
    return matcher.group(1);
  }
}
