package dev.evenkeel.simulation;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.text.JsonRecords;
import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.Responses;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The outcome of a request, as the client sees it.
///
/// @param error the error name, or empty on success or if there was no response
/// @param body the JSON response body
public record ClientResponse(Kind kind, String error, String body) {
  static final ClientResponse NEVER_SENT = new ClientResponse(Kind.NEVER_SENT, "", "");
  static final ClientResponse LOST = new ClientResponse(Kind.LOST, "", "");

  /// The kind of outcome.
  public enum Kind {
    OK,
    ERROR,
    /// The node was not accepting requests.
    NEVER_SENT,
    /// The node crashed while handling the request.
    LOST
  }

  public boolean isOk() {
    return kind == Kind.OK;
  }

  public boolean isServerError() {
    return error.equals("InternalServerError")
        || error.equals("ServiceUnavailable")
        || error.equals("ServiceFailure");
  }

  /// Returns the members of the body, or throws what the product's client would.
  public Map<String, AttributeValue> jsonOrThrow() throws ClientException {
    if (!isOk()) {
      throw new ClientException(
          error, body, error.isEmpty() ? 0 : isServerError() ? 500 : 400, false);
    }
    return json();
  }

  /// Returns the members of the body.
  public Map<String, AttributeValue> json() {
    try {
      return Responses.members(JsonText.parse(body));
    } catch (SyntaxException e) {
      throw new AssertionError(body, e);
    }
  }

  /// Returns the body as a record of [dev.evenkeel.data.admin].
  public <T> T as(Class<T> type) {
    try {
      return JsonRecords.read(type, body);
    } catch (SyntaxException e) {
      throw new AssertionError(body, e);
    }
  }

  public boolean isConditionFailed() {
    return error.equals("ConditionalCheckFailedException");
  }

  /// Whether the outcome is unknown: a write may have been applied, or may still appear after a
  /// restart.
  public boolean isUnknown() {
    return kind == Kind.LOST || error.equals("InternalServerError");
  }

  /// Returns the value of the first string attribute with this name, or null if there is none.
  public @Nullable String string(String attribute) {
    List<String> values = strings(attribute);
    return values.isEmpty() ? null : values.getFirst();
  }

  /// Returns the values of all string attributes with this name, in order.
  public List<String> strings(String attribute) {
    return all(attribute, "S");
  }

  /// Returns the value of the first number attribute with this name, or null if there is none.
  public @Nullable String number(String attribute) {
    List<String> values = all(attribute, "N");
    return values.isEmpty() ? null : values.getFirst();
  }

  private List<String> all(String attribute, String type) {
    Matcher matcher =
        Pattern.compile("\"" + attribute + "\":\\{\"" + type + "\":\"([^\"]*)\"\\}").matcher(body);
    List<String> values = new ArrayList<>();
    while (matcher.find()) {
      values.add(matcher.group(1));
    }
    return values;
  }

  /// Returns the value of the body's last integer member with the given name.
  public long integer(String name) {
    return Long.parseLong(body.replaceAll(".*\"" + name + "\":(\\d+).*", "$1"));
  }
}
