package dev.evenkeel.tools.migrate;

import static dev.evenkeel.tools.client.JsonText.object;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.platform.task.Backoff;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.Responses;
import dev.evenkeel.tools.client.TableShape;
import dev.evenkeel.tools.stream.HttpStream;
import dev.evenkeel.tools.template.TableDefinition;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Matcher;

/// The control-plane operations on the source or the target. Each change waits until it is
/// effective, and is safe to repeat.
///
/// @param firstId the ID that this process first saw under the name, or an empty string. It never
///   uses a later table.
public record RemoteTable(Endpoint endpoint, String name, AtomicReference<String> firstId) {
  /// The key of the tag that marks the target of an unfinished migration.
  static final String MARK = "evenkeel:migration";

  static final int TAGS_MAX = 50;

  private static final int MARK_POLLS_MAX = 7;
  private static final Backoff POLLING = Backoff.ofMillis(10, 2_000);

  public RemoteTable(Endpoint endpoint, String name) {
    this(endpoint, name, new AtomicReference<>(""));
  }

  /// A `TableDescription`.
  record Description(Map<String, AttributeValue> members) {
    TableShape shape() {
      return TableShape.of(members);
    }

    String id() {
      return shape().id();
    }

    String arn() {
      return Responses.text(members.get("TableArn"));
    }

    /// Returns the ARNs of the table's replicas in other regions.
    List<String> replicaArns() {
      return Responses.objects(members.get("Replicas")).stream()
          .map(each -> Responses.text(each.get("RegionName")))
          .map(region ->
              arn().replaceFirst("(?<=:dynamodb:)[^:]*", Matcher.quoteReplacement(region)))
          .filter(each -> !each.equals(arn()))
          .toList();
    }

    /// Returns an empty string unless a stream is enabled.
    String streamArn() {
      return streamView().isEmpty() ? "" : Responses.text(members.get("LatestStreamArn"));
    }

    /// Returns an empty string unless a stream is enabled.
    String streamView() {
      Map<String, AttributeValue> stream = Responses.members(members.get("StreamSpecification"));
      return Responses.isTrue(stream.get("StreamEnabled"))
          ? Responses.text(stream.get("StreamViewType"))
          : "";
    }

    /// Returns the provisioned capacity, or the maximum of an on-demand table, or 0 if it has none.
    long readUnitsMax() {
      long provisioned =
          Responses.number(
              Responses.members(members.get("ProvisionedThroughput")).get("ReadCapacityUnits"));
      return provisioned > 0
          ? provisioned
          : Math.max(
              0,
              Responses.number(
                  Responses.members(members.get("OnDemandThroughput")).get("MaxReadRequestUnits")));
    }
  }

  private interface Condition {
    boolean holds() throws IOException, InterruptedException;
  }

  Description describe() throws IOException, InterruptedException {
    Description table =
        new Description(
            Responses.members(
                endpoint.call("DescribeTable", object("TableName", name)).get("Table")));
    return require(firstId.updateAndGet(id -> id.isEmpty() ? table.id() : id), table);
  }

  boolean exists() throws IOException, InterruptedException {
    try {
      describe();
      return true;
    } catch (MigrationException e) {
      if (e.isNotFound()) {
        return false;
      }
      throw e;
    }
  }

  /// Fails if the name now belongs to another table. Requests address a table only by its name.
  Description require(String id) throws IOException, InterruptedException {
    return require(id, describe());
  }

  private Description require(String id, Description table) throws MigrationException {
    if (!table.id().equals(id)) {
      throw new MigrationException(
          this
              + " was deleted and created again, so this migration has ended; a new one needs an empty target");
    }
    return table;
  }

  /// Creates a table with the keys, indexes and capacity of another, but without a stream.
  void createLike(Description other) throws IOException, InterruptedException {
    Map<String, AttributeValue> request = TableDefinition.toRequest(other.members());
    request.put("TableName", new AttributeValue.S(name));
    request.remove("StreamSpecification");
    change("CreateTable", AttributeValue.M.of(request), this::exists);
  }

  void awaitActive() throws IOException, InterruptedException {
    await(() -> !describe().shape().status().equals("CREATING"));
  }

  boolean hasItems() throws IOException, InterruptedException {
    Map<String, AttributeValue> page =
        endpoint.call("Scan", object("TableName", name, "Limit", 1, "ConsistentRead", true));
    return !Responses.elements(page.get("Items")).isEmpty() || page.containsKey("LastEvaluatedKey");
  }

  /// Enables a stream unless the table has one, and returns its ARN.
  String enableStream(String view) throws IOException, InterruptedException {
    AttributeValue stream = object("StreamEnabled", true, "StreamViewType", view);
    change(
        "UpdateTable",
        object("TableName", name, "StreamSpecification", stream),
        () -> !describe().streamArn().isEmpty());
    String arn = describe().streamArn();
    await(() -> !new HttpStream(endpoint::send, arn).status().equals("ENABLING"));
    return arn;
  }

  /// Returns an empty string unless TTL is enabled.
  String ttlAttribute() throws IOException, InterruptedException {
    Map<String, AttributeValue> ttl =
        Responses.members(
            endpoint
                .call("DescribeTimeToLive", object("TableName", name))
                .get("TimeToLiveDescription"));
    return Responses.text(ttl.get("TimeToLiveStatus")).startsWith("ENABL")
        ? Responses.text(ttl.get("AttributeName"))
        : "";
  }

  /// Returns false if AWS rejects the change, because there was another within the hour.
  boolean setTtl(String attribute, boolean isEnabled) throws IOException, InterruptedException {
    AttributeValue ttl = object("Enabled", isEnabled, "AttributeName", attribute);
    try {
      change(
          "UpdateTimeToLive",
          object("TableName", name, "TimeToLiveSpecification", ttl),
          () -> ttlAttribute().equals(isEnabled ? attribute : ""));
      return true;
    } catch (MigrationException e) {
      if (String.valueOf(e.getMessage()).contains("modified multiple times")) {
        return false;
      }
      throw e;
    }
  }

  Map<String, String> tags() throws IOException, InterruptedException {
    Map<String, String> tags = new HashMap<>();
    String arn = describe().arn();
    AttributeValue request = object("ResourceArn", arn);
    while (true) {
      Map<String, AttributeValue> page = endpoint.call("ListTagsOfResource", request);
      for (Map<String, AttributeValue> tag : Responses.objects(page.get("Tags"))) {
        tags.put(Responses.text(tag.get("Key")), Responses.text(tag.get("Value")));
      }
      if (!(page.get("NextToken") instanceof AttributeValue.S token)) {
        return tags;
      }
      request = object("ResourceArn", arn, "NextToken", token);
    }
  }

  void tag(Map<String, String> tags) throws IOException, InterruptedException {
    List<AttributeValue.M> list =
        tags.entrySet().stream()
            .map(tag -> object("Key", tag.getKey(), "Value", tag.getValue()))
            .toList();
    change(
        "TagResource",
        object("ResourceArn", describe().arn(), "Tags", list),
        () -> tags().keySet().containsAll(tags.keySet()));
  }

  /// Returns a modifiable copy without the mark and the tags that AWS reserves.
  static SortedMap<String, String> ownTags(Map<String, String> tags) {
    SortedMap<String, String> own = new TreeMap<>(tags);
    own.keySet().removeIf(key -> key.equals(MARK) || key.startsWith("aws:"));
    return own;
  }

  void requireRoomForMark() throws IOException, InterruptedException {
    if (ownTags(tags()).size() >= TAGS_MAX) {
      throw new MigrationException(
          this + " has 50 tags; remove one, because the migration needs the tag " + MARK);
    }
  }

  /// Returns the ID of the migration that writes to this table, or an empty string.
  String mark() throws IOException, InterruptedException {
    return tags().getOrDefault(MARK, "");
  }

  /// Checks several times before it returns false, because AWS's tags are eventually consistent.
  boolean hasMark(String id) throws IOException, InterruptedException {
    for (int polls = 0; !mark().equals(id); polls++) {
      if (polls == MARK_POLLS_MAX) {
        return false;
      }
      Thread.sleep(POLLING.delay(polls));
    }
    return true;
  }

  void unmark() throws IOException, InterruptedException {
    change(
        "UntagResource",
        object("ResourceArn", describe().arn(), "TagKeys", List.of(MARK)),
        () -> mark().isEmpty());
  }

  private void change(String operation, AttributeValue request, Condition isEffective)
      throws IOException, InterruptedException {
    for (int retries = 0; !isEffective.holds(); retries++) {
      try {
        // The responses of the tag operations are empty, which is not valid JSON.
        endpoint.send(operation, JsonText.bytes(request), this::exists);
        await(isEffective);
        return;
      } catch (MigrationException e) {
        if (e.hasCode("ResourceInUseException")) {
          endpoint.pause(retries, operation + " must wait for another change of " + this);
        } else if (!isEffective.holds()) {
          // Otherwise, this was the retry of a request whose response was lost.
          throw e;
        }
      }
    }
  }

  private static void await(Condition condition) throws IOException, InterruptedException {
    for (int polls = 0; !condition.holds(); polls++) {
      Thread.sleep(POLLING.delay(polls));
    }
  }

  @Override
  public String toString() {
    return "table '" + name + "' at " + endpoint;
  }
}
