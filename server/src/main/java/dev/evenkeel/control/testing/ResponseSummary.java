package dev.evenkeel.control.testing;

import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.platform.text.JsonParsers;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/// What a client received, read from the response itself so that it holds for every operation.
///
/// @param error null on success
/// @param items the items or stream records in the response
/// @param hasMore whether the response has a key or a token for a further page
record ResponseSummary(
    @Nullable String error, @Nullable String message, long items, boolean hasMore) {
  static final ResponseSummary NONE = new ResponseSummary(null, null, 0, false);

  static ResponseSummary of(Response response, int messageCharsMax) {
    @Nullable String message = null;
    long items = 0;
    boolean hasMore = false;
    if (response.length() > "{}".length()) {
      try (JsonParser in = JsonParsers.OF_ITEMS.open(response.body())) {
        in.nextToken();
        for (String name = in.nextName(); name != null; name = in.nextName()) {
          in.nextToken();
          if (name.equalsIgnoreCase("message")) {
            message = PlainText.cut(in.getString(), messageCharsMax);
          } else {
            hasMore |= name.equals("LastEvaluatedKey") || name.equals("NextToken");
            items += count(name, in);
          }
        }
      }
    }
    return new ResponseSummary(
        response.error().isEmpty() ? null : response.error(), message, items, hasMore);
  }

  /// Counts the items in the member at which the parser is, and moves to the member's end.
  private static long count(String name, JsonParser in) {
    return switch (name) {
      case "Items", "Records", "SearchResults" -> elements(in);
      case "Responses" -> in.currentToken() == JsonToken.START_ARRAY ? responses(in) : tables(in);
      default -> {
        boolean isItem =
            in.currentToken() == JsonToken.START_OBJECT
                && (name.equals("Item") || name.equals("Attributes"));
        in.skipChildren();
        yield isItem ? 1 : 0;
      }
    };
  }

  private static long elements(JsonParser in) {
    long items = 0;
    for (; in.nextToken() != JsonToken.END_ARRAY; in.skipChildren()) {
      items++;
    }
    return items;
  }

  /// BatchGetItem returns a list of items for each table.
  private static long tables(JsonParser in) {
    long items = 0;
    while (in.nextName() != null) {
      in.nextToken();
      items += elements(in);
    }
    return items;
  }

  /// Transactions and batches of statements return one object for each action.
  private static long responses(JsonParser in) {
    long items = 0;
    for (JsonToken token = in.nextToken(); token != JsonToken.END_ARRAY; token = in.nextToken()) {
      while (token == JsonToken.START_OBJECT && in.nextToken() == JsonToken.PROPERTY_NAME) {
        String name = in.currentName();
        in.nextToken();
        items += count(name, in);
      }
    }
    return items;
  }
}
