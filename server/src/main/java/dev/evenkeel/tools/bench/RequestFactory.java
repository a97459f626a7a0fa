package dev.evenkeel.tools.bench;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.evenkeel.tools.client.Signer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Builds one driver's requests from templates: one per operation and, for updates, one per field.
final class RequestFactory {
  private static final String DIGITS = "#".repeat(ItemShape.KEY_DIGITS);
  private static final String SORT_DIGITS = "@".repeat(ItemShape.SORT_DIGITS);
  private static final String PARTITION_KEY = "{\"S\":\"" + ItemShape.KEY_PREFIX + DIGITS + "\"}";
  private static final int SHORT_SCAN_MAX = 100;
  private static final int POOL_BYTES = 1 << 16;

  private final Signer signer;
  private final String table;
  private final String consistency;
  private final ItemShape shape;
  private final RandomGenerator random;

  /// The number of items in the table.
  private final long items;

  /// Random characters from which field values are sliced.
  private final byte[] pool;

  private final Lazy<Keyed> read;
  private final Lazy<Filled> shortScan;
  private final Lazy<Keyed> query;
  private final Lazy<Puts> put;
  private final Lazy<Puts> batch;
  private final Lazy<Puts> transaction;
  private final Lazy<Puts> spread;

  /// The update templates, indexed by the field they set.
  private final List<Lazy<Filled>> updates = new ArrayList<>();

  /// A lazily created value. A driver needs only the templates for its own workload.
  private static final class Lazy<T extends Record> {
    private final Supplier<T> factory;
    private @Nullable T value;

    Lazy(Supplier<T> factory) {
      this.factory = factory;
    }

    T get() {
      T current = value;
      if (current == null) {
        current = factory.get();
        value = current;
      }
      return current;
    }
  }

  /// The offsets of a key's digits in a template.
  ///
  /// @param sortAt the offset of the sort key, or −1 if there is none
  /// @param collection the number of items per partition key
  private record KeyPosition(int keyAt, int sortAt, int collection) {
    void write(RequestTemplate template, long key) {
      template.number(keyAt, ItemShape.KEY_DIGITS, key / collection, '0');
      if (sortAt >= 0) {
        template.number(sortAt, ItemShape.SORT_DIGITS, key % collection, '0');
      }
    }
  }

  /// A template and the position of its key.
  private record Keyed(RequestTemplate template, KeyPosition position) {
    RequestTemplate with(long key) {
      position.write(template, key);
      return template;
    }
  }

  /// A keyed template with one more placeholder, at offset `at`.
  private record Filled(Keyed keyed, int at) {}

  /// A template that puts items.
  ///
  /// @param positions the positions of the items' keys
  /// @param valuesAt the offsets of all field values, item by item
  @SuppressWarnings("ArrayRecordComponent")
  private record Puts(RequestTemplate template, List<KeyPosition> positions, int[] valuesAt) {}

  /// @param options supplies the table names and the number of items
  RequestFactory(Signer signer, BenchOptions options, ItemShape shape, RandomGenerator random) {
    this.signer = signer;
    this.table = named(options.target().table());
    this.consistency = options.data().eventual() ? "" : ",\"ConsistentRead\":true";
    this.shape = shape;
    this.items = options.data().items();
    this.random = random;
    this.pool = letters(POOL_BYTES + longestValue(shape), random);

    String key = '{' + keyPattern() + '}';
    String name = options.target().table();
    read = new Lazy<>(() -> keyed("GetItem", table + ",\"Key\":" + key + consistency));
    shortScan = new Lazy<>(() -> shortScan(key));
    query = new Lazy<>(this::query);
    put = new Lazy<>(() -> puts("PutItem", table + ",\"Item\":" + itemPattern(), 1));
    batch = new Lazy<>(() -> puts("BatchWriteItem", batchPattern(name), Operation.BATCHED));
    transaction = new Lazy<>(() -> transaction(Collections.nCopies(Operation.TRANSACTED, name)));
    spread = new Lazy<>(() -> transaction(options.withWorkload(Workload.SPREAD).tables()));
    for (int field = 0; field < shape.fields(); field++) {
      int set = field;
      updates.add(new Lazy<>(() -> update(key, set)));
    }
  }

  /// Builds a GetItem request.
  byte[] read(long key) {
    return read.get().with(key).seal();
  }

  /// Builds a PutItem request with new random values.
  byte[] put(long key) {
    return put(put.get(), key);
  }

  /// Builds a BatchWriteItem request for `key` and other keys spread evenly over the key space.
  byte[] batch(long key) {
    return put(batch.get(), key);
  }

  /// Builds a TransactWriteItems request for `key` and other keys spread evenly over the key space.
  byte[] transaction(long key) {
    return put(transaction.get(), key);
  }

  /// Builds a TransactWriteItems request that puts each item into a different table.
  byte[] spread(long key) {
    return put(spread.get(), key);
  }

  /// Builds a Query request for the item collection that contains `key`.
  byte[] query(long key) {
    return query.get().with(key).seal();
  }

  /// Builds an UpdateItem request that sets a random field to a new random value.
  byte[] update(long key) {
    int field = random.nextInt(updates.size());
    Filled update = updates.get(field).get();
    RequestTemplate template = update.keyed().with(key);
    value(template, update.at(), shape.valueBytes(field));
    return template.seal();
  }

  /// Builds a Scan request for 1 to 100 items, starting at `key`.
  byte[] shortScan(long key) {
    Filled scan = shortScan.get();
    RequestTemplate template = scan.keyed().with(key);
    template.number(scan.at(), 3, 1L + random.nextInt(SHORT_SCAN_MAX), ' ');
    return template.seal();
  }

  /// Builds a request for one page of a Scan segment, starting at `startKey` (JSON).
  byte[] scanPage(int segment, int segments, @Nullable String startKey) {
    String from = startKey == null ? "" : ",\"ExclusiveStartKey\":" + startKey;
    String part = segments == 1 ? "" : ",\"Segment\":" + segment + ",\"TotalSegments\":" + segments;
    return RequestTemplate.of(signer, "Scan", '{' + table + part + from + consistency + '}').seal();
  }

  private byte[] put(Puts puts, long key) {
    RequestTemplate template = puts.template();
    int count = puts.positions().size();
    for (int i = 0; i < count; i++) {
      puts.positions()
          .get(i)
          .write(template, count == 1 ? key : (key + i * (items / count)) % items);
    }
    for (int i = 0; i < puts.valuesAt().length; i++) {
      value(template, puts.valuesAt()[i], shape.valueBytes(i % shape.fields()));
    }
    return template.seal();
  }

  private static String named(String table) {
    return "\"TableName\":\"" + table + '"';
  }

  private Keyed keyed(String operation, String members) {
    RequestTemplate template = RequestTemplate.of(signer, operation, '{' + members + '}');
    return new Keyed(template, keyPosition(template, template.find(DIGITS)));
  }

  private KeyPosition keyPosition(RequestTemplate template, int keyAt) {
    boolean isSorted = shape.collection() > 1;
    return new KeyPosition(
        keyAt, isSorted ? template.find(SORT_DIGITS, keyAt) : -1, shape.collection());
  }

  private static Filled filled(Keyed keyed, String placeholder) {
    return new Filled(keyed, keyed.template().find(placeholder));
  }

  private Filled shortScan(String key) {
    String start = ",\"Limit\":~~~,\"ExclusiveStartKey\":";
    return filled(keyed("Scan", table + start + key + consistency), "~~~");
  }

  private Filled update(String key, int field) {
    return filled(
        keyed("UpdateItem", table + ",\"Key\":" + key + updatePattern(field)),
        "~".repeat(shape.valueBytes(field)));
  }

  private Keyed query() {
    String condition =
        ",\"KeyConditionExpression\":\"pk = :p\",\"ExpressionAttributeValues\":{\":p\":";
    RequestTemplate template =
        RequestTemplate.of(
            signer, "Query", '{' + table + condition + PARTITION_KEY + '}' + consistency + '}');
    return new Keyed(template, new KeyPosition(template.find(DIGITS), -1, shape.collection()));
  }

  private Puts transaction(List<String> tables) {
    String puts =
        tables.stream()
            .map(each -> "{\"Put\":{" + named(each) + ",\"Item\":" + itemPattern() + "}}")
            .collect(Collectors.joining(","));
    return puts("TransactWriteItems", "\"TransactItems\":[" + puts + ']', tables.size());
  }

  private String batchPattern(String name) {
    String request = "{\"PutRequest\":{\"Item\":" + itemPattern() + "}}";
    String requests = String.join(",", Collections.nCopies(Operation.BATCHED, request));
    return "\"RequestItems\":{\"" + name + "\":[" + requests + "]}";
  }

  private Puts puts(String operation, String members, int count) {
    RequestTemplate template = RequestTemplate.of(signer, operation, '{' + members + '}');
    List<KeyPosition> positions = new ArrayList<>();
    int[] valuesAt = new int[count * shape.fields()];
    int at = template.find(DIGITS);
    for (int i = 0; i < valuesAt.length; i++) {
      int field = i % shape.fields();
      if (field == 0) {
        at = template.find(DIGITS, at);
        positions.add(keyPosition(template, at));
        at += DIGITS.length();
      }
      String opening = '"' + ItemShape.name(field) + "\":{\"S\":\"";
      at = template.find(opening, at) + opening.length();
      valuesAt[i] = at;
    }
    return new Puts(template, positions, valuesAt);
  }

  private String keyPattern() {
    String sort =
        shape.collection() > 1
            ? ",\"" + ItemShape.SORT_KEY + "\":{\"S\":\"" + SORT_DIGITS + "\"}"
            : "";
    return "\"pk\":" + PARTITION_KEY + sort;
  }

  private String itemPattern() {
    StringBuilder item = new StringBuilder("{").append(keyPattern());
    for (int field = 0; field < shape.fields(); field++) {
      item.append(",\"").append(ItemShape.name(field)).append("\":{\"S\":\"");
      item.repeat('~', shape.valueBytes(field)).append("\"}");
    }
    return item.append('}').toString();
  }

  private String updatePattern(int field) {
    return ",\"UpdateExpression\":\"SET "
        + ItemShape.name(field)
        + " = :v\",\"ExpressionAttributeValues\":{\":v\":{\"S\":\""
        + "~".repeat(shape.valueBytes(field))
        + "\"}}";
  }

  private void value(RequestTemplate template, int at, int length) {
    template.copy(at, pool, random.nextInt(POOL_BYTES), length);
  }

  private static int longestValue(ItemShape shape) {
    int longest = 0;
    for (int field = 0; field < shape.fields(); field++) {
      longest = Math.max(longest, shape.valueBytes(field));
    }
    return longest;
  }

  private static byte[] letters(int count, RandomGenerator random) {
    byte[] alphabet =
        "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789".getBytes(ISO_8859_1);
    byte[] letters = new byte[count];
    for (int i = 0; i < count; i++) {
      letters[i] = alphabet[random.nextInt(alphabet.length)];
    }
    return letters;
  }
}
