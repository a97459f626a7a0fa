package dev.evenkeel.suite;

import dev.evenkeel.kit.NewTable;
import java.util.SplittableRandom;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Builds request bodies, with the same keys as `evenkeel bench`.
final class Requests {
  static final int BATCH = 25;

  private static final int VALUE_BYTES = 980;

  /// The source of values. It is large, so that a block of the store does not compress well.
  private static final String LETTERS =
      new SplittableRandom(1)
          .ints(1 << 20, 'a', 'z' + 1)
          .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
          .toString();

  private Requests() {}

  /// Returns the key attribute, without the braces of an item.
  static String key(int number) {
    return "\"pk\":{\"S\":\"user" + Long.toString(1_000_000_000_000L + number).substring(1) + "\"}";
  }

  /// Returns the attributes of an item of 1 KB.
  static String item(int number) {
    int at = random(LETTERS.length() - VALUE_BYTES);
    return key(number)
        + ",\"field0\":{\"S\":\""
        + at
        + "\"},\"field1\":{\"S\":\""
        + LETTERS.substring(at, at + VALUE_BYTES)
        + "\"}";
  }

  /// Returns a text of words, which depends only on the number.
  static String words(int number, int length) {
    int at = (int) (number * 7_919L % (LETTERS.length() - length));
    return LETTERS.substring(at, at + length).replace('q', ' ').replace('x', ' ').replace('z', ',');
  }

  static int random(int bound) {
    return ThreadLocalRandom.current().nextInt(bound);
  }

  static String get(String table, String key) {
    return "{\"TableName\":\"" + table + "\",\"ConsistentRead\":true,\"Key\":{" + key + "}}";
  }

  static String put(String table, String attributes) {
    return "{\"TableName\":\"" + table + "\",\"Item\":{" + attributes + "}}";
  }

  /// Returns an UpdateItem request that increments a number in item 0.
  static String increment(String table, String path) {
    return "{\"TableName\":\""
        + table
        + "\",\"Key\":{"
        + key(0)
        + "},\"UpdateExpression\":\"SET "
        + path
        + " = "
        + path
        + " + :n\",\"ExpressionAttributeValues\":{\":n\":{\"N\":\"1\"}}}";
  }

  static String putRequest(String attributes) {
    return "{\"PutRequest\":{\"Item\":{" + attributes + "}}}";
  }

  static String deleteRequest(String key) {
    return "{\"DeleteRequest\":{\"Key\":{" + key + "}}}";
  }

  /// Returns a BatchWriteItem request for consecutive numbers.
  static String batch(String table, int first, IntFunction<String> request) {
    return IntStream.range(first, first + BATCH)
        .mapToObj(request)
        .collect(Collectors.joining(",", "{\"RequestItems\":{\"" + table + "\":[", "]}}"));
  }

  /// Returns a CreateTable request with the key `pk`, and optionally the numeric sort key `sk`.
  static String table(String name, boolean isSorted) {
    return NewTable.of(name, isSorted ? "pk:S sk:N" : "pk:S").json();
  }
}
