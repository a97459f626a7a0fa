package dev.evenkeel.frontend.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Finds the first table that a request names, without parsing the request. The result only selects
/// one of the [FairQueues], so it may be wrong.
final class TableHint {
  /// Only this many bytes at each end of the body are searched. Clients put the name before or
  /// after the item.
  private static final int SEARCHED_BYTES = 2 << 10;

  private static final byte[] TABLE_NAME = "\"TableName\"".getBytes(ISO_8859_1);
  private static final byte[] REQUEST_ITEMS = "\"RequestItems\"".getBytes(ISO_8859_1);

  /// Matches a table in PartiQL that is escaped as a JSON string.
  private static final Pattern IN_STATEMENT =
      Pattern.compile("(?i)(?:from|into|update)(?: |\\\\[nrt]){1,64}+(?:\\\\\")?([\\w.-]+)");

  private TableHint() {}

  /// Returns a hash of the table's name, or 0 if none was found.
  static int hash(String operation, byte[] body) {
    int head = Math.min(body.length, SEARCHED_BYTES);
    int hash = search(operation, body, 0, head);
    return hash != 0 || head == body.length
        ? hash
        : search(operation, body, body.length - SEARCHED_BYTES, body.length);
  }

  private static int search(String operation, byte[] body, int from, int to) {
    return switch (operation) {
      case "BatchGetItem", "BatchWriteItem" -> stringAfter(REQUEST_ITEMS, '{', body, from, to);
      case "ExecuteStatement", "BatchExecuteStatement", "ExecuteTransaction" -> {
        Matcher table = IN_STATEMENT.matcher(new String(body, from, to - from, ISO_8859_1));
        yield table.find() ? table.group(1).hashCode() : 0;
      }
      default -> stringAfter(TABLE_NAME, ':', body, from, to);
    };
  }

  /// An attribute that has the member's name is passed over, because its value is an object.
  ///
  /// @param separator may precede the string, like a colon and white space
  private static int stringAfter(byte[] member, char separator, byte[] body, int from, int to) {
    for (int start = from; start < to - member.length; start++) {
      int at = start + member.length;
      if (body[start + 1] == member[1]
          && Arrays.equals(body, start, at, member, 0, member.length)) {
        while (at < to && (body[at] <= ' ' || body[at] == ':' || body[at] == separator)) {
          at++;
        }
        if (at < to && body[at] == '"') {
          return hashOfString(body, at + 1, to);
        }
      }
    }
    return 0;
  }

  private static int hashOfString(byte[] body, int from, int to) {
    int hash = 0;
    for (int at = from; at < to && body[at] != '"'; at++) {
      hash = 31 * hash + body[at];
    }
    return hash;
  }
}
