package dev.evenkeel.tools.migrate;

import static dev.evenkeel.tools.client.JsonText.object;
import static dev.evenkeel.tools.client.Responses.members;
import static dev.evenkeel.tools.client.Responses.objects;
import static dev.evenkeel.tools.client.Responses.text;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/// Presents the records of a real stream as AWS would: in shards that roll over, are listed late
/// and in pages, return empty pages, and have iterators that expire. Not thread-safe.
final class ImitatedStream {
  private static final int LANES = 2;
  private static final int SHARDS_PER_PAGE = 5;
  private static final int RECORDS_PER_PAGE = 40;

  private final DynamoClient upstream;
  private final String arn;
  private final SplittableRandom random;
  private final int shardRecords;
  private final Map<String, @Nullable String> upstreamIterators = new HashMap<>();
  private final List<Shard> shards = new ArrayList<>();
  private final List<Shard> open = new ArrayList<>();
  private int listings;

  /// Iterators of earlier generations have expired.
  final AtomicInteger generation = new AtomicInteger();

  /// From this position on, an iterator that was not taken at `LATEST` returns only empty pages.
  volatile int emptyFrom = Integer.MAX_VALUE;

  private static final class Shard {
    final int number;
    final @Nullable Shard parent;
    final int firstListing;
    final List<AttributeValue> records = new ArrayList<>();
    int trimmed;

    Shard(int number, @Nullable Shard parent, int firstListing) {
      this.number = number;
      this.parent = parent;
      this.firstListing = firstListing;
    }

    String id() {
      return "shardId-%020d".formatted(number);
    }
  }

  /// @param shardRecords the number of records after which a shard rolls over
  ImitatedStream(DynamoClient upstream, String arn, SplittableRandom random, int shardRecords) {
    this.upstream = upstream;
    this.arn = arn;
    this.random = random;
    this.shardRecords = shardRecords;
    for (int lane = 0; lane < LANES; lane++) {
      open.add(newShard(null));
    }
  }

  int rollovers() {
    return shards.size() - LANES;
  }

  /// Removes all records, as the retention period would.
  void trim() throws ClientException, InterruptedException {
    pull();
    shards.forEach(shard -> shard.trimmed = shard.records.size());
  }

  AttributeValue describe(Map<String, AttributeValue> request)
      throws ClientException, InterruptedException {
    pull();
    String after = text(request.get("ExclusiveStartShardId"));
    listings += after.isEmpty() ? 1 : 0;
    List<Shard> page =
        shards.stream()
            .filter(shard -> shard.id().compareTo(after) > 0 && shard.firstListing <= listings)
            .limit(SHARDS_PER_PAGE)
            .toList();
    Map<String, AttributeValue> description =
        new HashMap<>(
            object("StreamStatus", "ENABLED", "Shards", page.stream().map(this::json).toList())
                .values());
    if (page.size() == SHARDS_PER_PAGE) {
      description.put("LastEvaluatedShardId", new AttributeValue.S(page.getLast().id()));
    }
    return object("StreamDescription", AttributeValue.M.of(description));
  }

  private AttributeValue json(Shard shard) {
    AttributeValue none = AttributeValue.Null.INSTANCE;
    return object(
        "ShardId", shard.id(),
        "ParentShardId", shard.parent == null ? none : shard.parent.id(),
        "SequenceNumberRange",
            object(
                "StartingSequenceNumber",
                "0",
                "EndingSequenceNumber",
                open.contains(shard) ? none : "" + shard.records.size()));
  }

  AttributeValue iterator(Map<String, AttributeValue> request)
      throws ClientException, InterruptedException {
    pull();
    Shard shard =
        shards.get(Integer.parseInt(text(request.get("ShardId")).replace("shardId-", "")));
    String number = text(request.get("SequenceNumber"));
    int position =
        switch (text(request.get("ShardIteratorType"))) {
          case "LATEST" -> shard.records.size();
          case "TRIM_HORIZON" -> shard.trimmed;
          case "AT_SEQUENCE_NUMBER" -> Integer.parseInt(number);
          default -> Integer.parseInt(number) + 1;
        };
    boolean isLatest = text(request.get("ShardIteratorType")).equals("LATEST");
    return object(
        "ShardIterator",
        arn + "|" + shard.number + "|" + position + "|" + generation + "|" + isLatest);
  }

  /// @param isEmpty whether to return an empty page in any case
  AttributeValue records(String iterator, boolean isEmpty)
      throws ClientException, InterruptedException {
    pull();
    List<String> parts = List.of(iterator.split("\\|", -1));
    Shard shard = shards.get(Integer.parseInt(parts.get(1)));
    int from = Integer.parseInt(parts.get(2));
    if (from < shard.trimmed) {
      throw new ClientException("TrimmedDataAccessException", "trimmed", 400, false);
    }
    boolean isLatest = Boolean.parseBoolean(parts.get(4));
    if (Integer.parseInt(parts.get(3)) < generation.get()
        || (!isLatest && random.nextInt(30) == 0)) {
      throw new ClientException("ExpiredIteratorException", "expired", 400, false);
    }
    int count = isEmpty || random.nextInt(5) == 0 ? 0 : RECORDS_PER_PAGE;
    int to =
        Math.min(
            shard.records.size(),
            isLatest ? from + count : Math.clamp(emptyFrom, from, from + count));
    List<AttributeValue> page = shard.records.subList(from, to);
    return to == shard.records.size() && !open.contains(shard)
        ? object("Records", page)
        : object(
            "Records",
            page,
            "NextShardIterator",
            arn + "|" + shard.number + "|" + to + "|" + generation + "|" + isLatest);
  }

  /// Reads all new records of the real stream, and each parent shard before its children.
  private void pull() throws ClientException, InterruptedException {
    AttributeValue description =
        call("DescribeStream", object("StreamArn", arn)).get("StreamDescription");
    for (Map<String, AttributeValue> shard : objects(members(description).get("Shards"))) {
      String id = text(shard.get("ShardId"));
      String parent = text(shard.get("ParentShardId"));
      boolean isParentFinished =
          parent.isEmpty()
              || (upstreamIterators.containsKey(parent) && upstreamIterators.get(parent) == null);
      if (isParentFinished && !upstreamIterators.containsKey(id)) {
        AttributeValue.M request =
            object("StreamArn", arn, "ShardId", id, "ShardIteratorType", "TRIM_HORIZON");
        upstreamIterators.put(id, text(call("GetShardIterator", request).get("ShardIterator")));
      }
      boolean hasMore = true;
      while (hasMore && upstreamIterators.get(id) != null) {
        String iterator = upstreamIterators.get(id);
        Map<String, AttributeValue> page = call("GetRecords", object("ShardIterator", iterator));
        String next = text(page.get("NextShardIterator"));
        upstreamIterators.put(id, next.isEmpty() ? null : next);
        objects(page.get("Records")).forEach(this::append);
        hasMore = !objects(page.get("Records")).isEmpty();
      }
    }
  }

  private void append(Map<String, AttributeValue> record) {
    Map<String, AttributeValue> body = new HashMap<>(members(record.get("dynamodb")));
    int lane = Math.floorMod(members(body.get("Keys")).hashCode(), LANES);
    Shard shard = open.get(lane);
    body.put("SequenceNumber", new AttributeValue.S(Integer.toString(shard.records.size())));
    Map<String, AttributeValue> renumbered = new HashMap<>(record);
    renumbered.put("dynamodb", AttributeValue.M.of(body));
    shard.records.add(AttributeValue.M.of(renumbered));
    if (shard.records.size() == shardRecords) {
      open.set(lane, newShard(shard));
    }
  }

  private Shard newShard(@Nullable Shard parent) {
    // A child may be listed before its parent.
    shards.add(new Shard(shards.size(), parent, parent == null ? 0 : listings + random.nextInt(4)));
    return shards.getLast();
  }

  private Map<String, AttributeValue> call(String operation, AttributeValue.M request)
      throws ClientException, InterruptedException {
    return upstream.call(Endpoint.STREAMS + operation, request.values());
  }
}
