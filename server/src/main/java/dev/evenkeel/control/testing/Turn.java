package dev.evenkeel.control.testing;

import dev.evenkeel.data.model.ApiException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// One request in the order of a race.
///
/// A *wave* is the requests that an action sends before it waits for a response. Most waves have
/// one request. Parallel requests arrive in any order, so a wave is sorted by their operations and
/// keys.
///
/// @param action counts from 1
/// @param slot the request's position in its wave, from 1
/// @param size the number of requests in the wave
/// @param target the request's operation and tables; null if the order comes from a user
record Turn(int action, int slot, int size, Trial.@Nullable Target target) {
  private static final Pattern NAME =
      Pattern.compile("([1-9])(?::([1-9]\\d{0,3})/([1-9]\\d{0,3}))?");

  /// @throws ApiException unless the text is a [#name] of an order of these actions
  static List<Turn> parse(String order, int actions) {
    List<Turn> turns = new ArrayList<>();
    for (String each : order.split(",", -1)) {
      Matcher parts = NAME.matcher(each);
      if (!parts.matches() || number(parts, 1) > actions || number(parts, 2) > number(parts, 3)) {
        throw ApiException.validation(
            "Invalid order '"
                + PlainText.line(order)
                + "'; copy it from a race's report, such as 1,2,2,1");
      }
      turns.add(new Turn(number(parts, 1), number(parts, 2), number(parts, 3), null));
    }
    return turns;
  }

  private static int number(Matcher parts, int group) {
    return Integer.parseInt(Objects.requireNonNullElse(parts.group(group), "1"));
  }

  /// Returns an order as text, such as `1,2:2/2,2:1/2`.
  static String name(List<Turn> order) {
    return order.stream()
        .map(turn -> turn.action + (turn.size == 1 ? "" : ":" + turn.slot + "/" + turn.size))
        .collect(Collectors.joining(","));
  }
}
