package dev.evenkeel.tools.client;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.platform.text.JsonParsers;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/// A response to a Scan, which is decoded one item at a time.
///
/// @param count the number of its items
/// @param next its `LastEvaluatedKey` in DynamoDB JSON, or null on the last page
public record ItemPage(int count, @Nullable AttributeValue next) {
  @FunctionalInterface
  public interface Visitor {
    /// @param from where the item's JSON starts in the response
    /// @param to where it ends
    void visit(AttributeValue.M item, int from, int to)
        throws ClientException, InterruptedException;
  }

  public static ItemPage read(byte[] response, Visitor visitor)
      throws ClientException, InterruptedException {
    int count = -1;
    @Nullable AttributeValue next = null;
    try (JsonParser json = JsonParsers.OF_ITEMS.open(response)) {
      json.nextToken();
      for (String name = json.nextName(); name != null; name = json.nextName()) {
        JsonToken start = json.nextToken();
        if (name.equals("Items") && start == JsonToken.START_ARRAY) {
          for (count = 0; json.nextToken() != JsonToken.END_ARRAY; count++) {
            int from = (int) json.currentTokenLocation().getByteOffset();
            AttributeValue.M item = DynamoJson.readItem(json);
            visitor.visit(item, from, (int) json.currentLocation().getByteOffset());
          }
        } else if (name.equals("LastEvaluatedKey") && start != JsonToken.VALUE_NULL) {
          next = JsonText.read(json);
        } else {
          json.skipChildren();
        }
      }
    } catch (JacksonException e) {
      throw invalid(e.getOriginalMessage());
    }
    if (count < 0) {
      throw invalid("member 'Items' is missing");
    }
    return new ItemPage(count, next);
  }

  private static ClientException invalid(String reason) {
    return new ClientException(
        ClientException.UNREACHABLE, "a server returned an invalid response: " + reason);
  }
}
