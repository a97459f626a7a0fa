package dev.evenkeel.simulation.control;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.SimulatedNode;
import dev.evenkeel.simulation.Simulator;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;

/// Sends requests to the processes of a simulated region. Bodies use `'` in place of `"`.
public final class Calls {
  public static final long MILLI = 1_000_000;
  public static final long SECOND = 1_000 * MILLI;

  /// The timeout for anything that the region should be able to do.
  public static final long TIMEOUT = 60 * SECOND;

  /// Part of the error message that a request handler returns for an unexpected exception.
  private static final String UNEXPECTED = "because of an unknown error";

  public final ZonedRegion region;
  public final Simulator simulator;
  private final RandomGenerator random;
  private final Set<String> operations = new TreeSet<>();

  public Calls(ZonedRegion region) {
    this.region = region;
    this.simulator = region.simulator();
    this.random = simulator.stream("calls");
  }

  /// Starts a region with the given number of nodes, and waits until it serves requests.
  public static Calls start(long seed, int nodes, int partitions) {
    return start(seed, nodes, partitions, _ -> {});
  }

  /// @param before configures the region before its first start
  public static Calls start(long seed, int nodes, int partitions, Consumer<ZonedRegion> before) {
    return start(new ZonedRegion(new Simulator(seed), nodes), partitions, before);
  }

  /// Like [#start], for a region that further nodes can join.
  public static Calls startGrowing(
      long seed, int nodes, int partitions, Consumer<ZonedRegion> before) {
    return start(
        ZonedRegion.growing(new Simulator(seed), nodes, ZonedRegion.LOG), partitions, before);
  }

  public static Calls start(ZonedRegion region, int partitions, Consumer<ZonedRegion> before) {
    region.partitions(partitions);
    before.accept(region);
    region.start();
    region.simulator().await("all processes serve", region::serves);
    return new Calls(region);
  }

  /// Returns the names of the operations called so far.
  public Set<String> operations() {
    return operations;
  }

  public static String arn(String table) {
    return "arn:aws:dynamodb:local:000000000000:table/" + table;
  }

  /// Returns a CreateTable request body for a table with the string key `p`.
  ///
  /// @param more extra JSON members, each preceded by a comma
  public static String creation(String table, String more) {
    return ("{'TableName':'%s','BillingMode':'PAY_PER_REQUEST',"
            + "'AttributeDefinitions':[{'AttributeName':'p','AttributeType':'S'}],"
            + "'KeySchema':[{'AttributeName':'p','KeyType':'HASH'}]%s}")
        .formatted(table, more);
  }

  public static String named(String table) {
    return "{'TableName':'%s'}".formatted(table);
  }

  /// Returns every value of a string member, at any depth.
  public static List<String> members(ClientResponse response, String name) {
    return Pattern.compile('"' + name + "\":\"([^\"]*)\"")
        .matcher(response.body())
        .results()
        .map(match -> match.group(1))
        .toList();
  }

  /// Returns the first value of [#members], or an empty string if there is none.
  public static String member(ClientResponse response, String name) {
    return members(response, name).stream().findFirst().orElse("");
  }

  /// Returns a timestamp member, at any depth, in µs.
  public static long time(ClientResponse response, String name) {
    return new BigDecimal(response.body().replaceAll(".*\"" + name + "\":([^,}]+).*", "$1"))
        .movePointRight(6)
        .longValue();
  }

  /// Returns a random process, preferring one that serves requests.
  public ZonedNode anyProcess() {
    List<ZonedNode> serving = region.nodes().stream().filter(ZonedNode::serves).toList();
    return serving.isEmpty() ? region.any(random) : serving.get(random.nextInt(serving.size()));
  }

  public void send(
      ZonedNode process, String operation, String body, Consumer<ClientResponse> reply) {
    operations.add(operation);
    region.call(
        process,
        operation,
        body.replace('\'', '"'),
        response -> {
          if (response.body().contains(UNEXPECTED)) {
            throw new AssertionError(operation + " threw an unexpected exception: " + body);
          }
          reply.accept(response);
        });
  }

  /// Sends one request and runs the simulation until the response arrives.
  public ClientResponse once(ZonedNode process, String operation, String body) {
    ClientResponse[] response = new ClientResponse[1];
    send(process, operation, body, received -> response[0] = received);
    await(operation + " responds", () -> response[0] != null);
    return response[0];
  }

  /// Sends one request to a random process.
  public ClientResponse once(String operation, String body) {
    return once(anyProcess(), operation, body);
  }

  /// Retries on random processes until the request succeeds.
  public ClientResponse ok(String operation, String body) {
    return until(operation, body, ClientResponse::isOk);
  }

  /// Like [#ok], but also accepts an error that indicates an earlier attempt succeeded.
  public ClientResponse okOr(String error, String operation, String body) {
    return until(operation, body, response -> response.isOk() || outcome(response).equals(error));
  }

  /// Returns the response's error. A repeated restore finds its table in use until the first one
  /// ends, which also shows that the table exists.
  public static String outcome(ClientResponse response) {
    return response.error().equals("TableInUseException")
            && response.body().matches("(?s).*(being restored|process of being created).*")
        ? "TableAlreadyExistsException"
        : response.error();
  }

  /// Retries until the request succeeds with a body that satisfies the predicate.
  public ClientResponse untilOk(String operation, String body, Predicate<String> wanted) {
    return until(operation, body, response -> response.isOk() && wanted.test(response.body()));
  }

  /// Retries until the request succeeds with a body that contains the text.
  public ClientResponse untilOk(String operation, String body, String text) {
    return untilOk(operation, body, response -> response.contains(text));
  }

  /// Retries on random processes until the response satisfies the predicate.
  public ClientResponse until(String operation, String body, Predicate<ClientResponse> wanted) {
    return until(this::anyProcess, operation, body, wanted);
  }

  public ClientResponse until(
      Supplier<ZonedNode> process,
      String operation,
      String body,
      Predicate<ClientResponse> wanted) {
    long deadline = simulator.nowNanos() + TIMEOUT;
    for (long delay = 10 * MILLI; ; delay = Math.min(2 * delay, SECOND / 2)) {
      ClientResponse response = once(process.get(), operation, body);
      if (wanted.test(response)) {
        return response;
      }
      if (simulator.nowNanos() > deadline) {
        throw new AssertionError(
            "%s %.200s keeps returning %s %.20000s"
                .formatted(operation, body, response.kind(), response.body()));
      }
      sleep(delay);
    }
  }

  public void create(String table) {
    create(table, "");
  }

  public void create(String table, String more) {
    okOr("ResourceInUseException", "CreateTable", creation(table, more));
    awaitActive(table);
  }

  public void awaitActive(String table) {
    until(
        "DescribeTable",
        named(table),
        response -> member(response, "TableStatus").equals("ACTIVE"));
  }

  /// Deletes a table and waits until its name is free again.
  public void delete(String table) {
    until(
        "DeleteTable",
        named(table),
        response -> response.error().equals("ResourceNotFoundException"));
  }

  /// Returns the keys of a table's items.
  public Set<String> scan(String table) {
    return new TreeSet<>(firstPage(table).strings("p"));
  }

  /// Returns a table's items as JSON.
  public String items(String table) {
    return firstPage(table).body();
  }

  private ClientResponse firstPage(String table) {
    return ok("Scan", "{'TableName':'%s','ConsistentRead':true}".formatted(table));
  }

  /// Turns point-in-time recovery on or off.
  public void recovery(String table, boolean isOn) {
    ok(
        "UpdateContinuousBackups",
        "{'TableName':'%s','PointInTimeRecoverySpecification':{'PointInTimeRecoveryEnabled':%s}}"
            .formatted(table, isOn));
  }

  /// Returns the body of a RestoreTableToPointInTime request.
  public static String asOf(String table, String copy, long seconds) {
    return "{'SourceTableName':'%s','TargetTableName':'%s','RestoreDateTime':%d}"
        .formatted(table, copy, seconds);
  }

  public void restore(String table, String copy, long seconds) {
    okOr("TableAlreadyExistsException", "RestoreTableToPointInTime", asOf(table, copy, seconds));
    awaitActive(copy);
  }

  /// Returns the median of the nodes' clocks, in seconds since the epoch.
  public long seconds() {
    await(region::serves);
    return Math.round(millis() / 1e3);
  }

  /// Returns the median of the running nodes' clocks in ms since the epoch, or 0 if none is
  /// running.
  public long millis() {
    long[] all =
        region.nodes().stream()
            .map(ZonedNode::storage)
            .filter(Objects::nonNull)
            .mapToLong(storage -> storage.peers().time().wallMillis())
            .sorted()
            .toArray();
    return all.length == 0 ? 0 : all[all.length / 2];
  }

  /// Returns all pages of a stream, with those of parent shards first.
  public List<ClientResponse> readStream(String arn) {
    return readShards(arn).values().stream().flatMap(List::stream).toList();
  }

  /// Returns the pages of each shard of a stream, with parent shards first.
  public Map<String, List<ClientResponse>> readShards(String arn) {
    awaitSplits();
    // The catalogue records a split and its new shards only shortly after the split happens.
    sleep(2 * SECOND);
    return readListedShards(arn);
  }

  public void awaitSplits() {
    until("ListJobs", "{}", jobs -> jobs.isOk() && !jobs.body().contains("\"split\""));
  }

  /// Like [#readShards], but can miss the shards of a recent split.
  public Map<String, List<ClientResponse>> readListedShards(String arn) {
    Map<String, List<ClientResponse>> found = new LinkedHashMap<>();
    for (String shard : Shards.inOrder(describeStream(arn))) {
      String request =
          "{'StreamArn':'%s','ShardId':'%s','ShardIteratorType':'TRIM_HORIZON'}"
              .formatted(arn, shard);
      // A shard may expire after it was listed.
      found.put(
          shard,
          readShard(
              member(
                  okOr("ResourceNotFoundException", "GetShardIterator", request),
                  "ShardIterator")));
    }
    return found;
  }

  /// Returns the pages from an iterator up to the end of its shard or the first empty page.
  public List<ClientResponse> readShard(String from) {
    List<ClientResponse> pages = new ArrayList<>();
    for (String iterator = from; !iterator.isEmpty(); ) {
      ClientResponse page = ok("GetRecords", "{'ShardIterator':'%s'}".formatted(iterator));
      pages.add(page);
      iterator = page.strings("p").isEmpty() ? "" : member(page, "NextShardIterator");
    }
    return pages;
  }

  /// Returns all pages of a stream's description.
  public List<Map<String, AttributeValue>> describeStream(String arn) {
    List<Map<String, AttributeValue>> pages = new ArrayList<>();
    String last = "";
    do {
      String from = last.isEmpty() ? "" : ",'ExclusiveStartShardId':'%s'".formatted(last);
      ClientResponse page = ok("DescribeStream", "{'StreamArn':'%s'%s}".formatted(arn, from));
      pages.add(page.json());
      last = member(page, "LastEvaluatedShardId");
    } while (!last.isEmpty());
    return pages;
  }

  /// Backs up a table, and checks the keys of a restored copy. Deletes the backup and the copy.
  public void checkBackup(String table, String copy, Set<String> keys) {
    ClientResponse created =
        ok("CreateBackup", "{'TableName':'%s','BackupName':'reused'}".formatted(table));
    String backupArn = member(created, "BackupArn");
    String backup = "{'BackupArn':'%s'}".formatted(backupArn);
    until("DescribeBackup", backup, response -> response.body().contains("\"AVAILABLE\""));
    okOr(
        "TableAlreadyExistsException",
        "RestoreTableFromBackup",
        "{'BackupArn':'%s','TargetTableName':'%s'}".formatted(backupArn, copy));
    awaitActive(copy);
    assertThat(scan(copy)).as("the restored items").isEqualTo(keys);
    delete(copy);
    okOr("BackupNotFoundException", "DeleteBackup", backup);
  }

  /// Shuts down all processes gracefully, and waits until they have exited.
  public void stopRegion() {
    region.nodes().forEach(ZonedNode::stopGracefully);
    await("all processes exit", () -> region.machines().stream().noneMatch(SimulatedNode::isUp));
  }

  public void startRegion() {
    region.nodes().forEach(node -> node.resume(false));
    await("all processes serve", region::serves);
  }

  public void await(BooleanSupplier condition) {
    simulator.await(condition);
  }

  public void await(String what, BooleanSupplier condition) {
    simulator.await(what, condition);
  }

  /// Sets all clocks ahead for good, and has the cluster trust them.
  public void advanceClocksTo(long errorMicros) {
    region.clockError(errorMicros);
    acceptClock();
  }

  /// Waits until all processes have seen the latest step of the clocks, and accepts it.
  public void acceptClock() {
    sleep(SECOND / 2);
    ok("AcceptClock", "{}");
    sleep(SECOND / 2);
  }

  public void sleep(long nanos) {
    simulator.sleep(nanos);
  }
}
