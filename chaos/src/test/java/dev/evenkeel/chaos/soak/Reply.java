package dev.evenkeel.chaos.soak;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.Responses;
import java.math.BigDecimal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A JSON response, or a part of one.
record Reply(@Nullable AttributeValue json) {
  /// Returns a nested member, which may be absent.
  Reply at(String... path) {
    @Nullable AttributeValue value = json;
    for (String name : path) {
      value = Responses.members(value).get(name);
    }
    return new Reply(value);
  }

  boolean isPresent() {
    return json != null;
  }

  /// Returns an empty string if the member is absent.
  String text(String... path) {
    return Responses.text(at(path).json);
  }

  /// Returns a timestamp in µs since the epoch.
  long micros(String... path) {
    return new BigDecimal(at(path).toString()).movePointRight(6).longValue();
  }

  List<Reply> list(String... path) {
    return Responses.elements(at(path).json).stream().map(Reply::new).toList();
  }

  @Override
  public String toString() {
    return json == null ? "null" : new String(JsonText.bytes(json), UTF_8);
  }
}
