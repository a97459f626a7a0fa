package dev.evenkeel.control.testing;

import dev.evenkeel.data.model.ApiException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// One fault on one request of a test, on one function's batches, or on one table's expired items.
///
/// Concurrent requests arrive in any order, and keys may be random. A request is therefore known by
/// its position among those with the same operation and tables.
///
/// @param position counts from 1
record Trial(Target target, int position, TrialKind kind) {
  private static final Pattern NAME =
      Pattern.compile("(\\w+):([\\w.+:$-]*):([1-9]\\d{0,8}):([a-z-]+)");

  /// @param tables the sorted names, joined by `+`; for a redelivery, the function
  record Target(String operation, String tables) {
    static Target of(RecordedCall call) {
      return new Target(call.operation(), String.join("+", call.tables()));
    }
  }

  static Trial redelivery(String function) {
    return new Trial(new Target("Invoke", function), 1, TrialKind.REDELIVERY);
  }

  static Trial noExpiry(String table) {
    return new Trial(new Target("Expire", table), 1, TrialKind.NO_EXPIRY);
  }

  /// @throws ApiException unless the text is a [#name]
  static Trial parse(String name) {
    Matcher parts = NAME.matcher(name);
    int kind = parts.matches() ? TrialKind.labels().indexOf(parts.group(4)) : -1;
    if (kind < 0) {
      throw ApiException.validation(
          "Invalid run '"
              + PlainText.line(name)
              + "'; copy its name from a sweep's report, such as PutItem:orders:1:error");
    }
    return new Trial(
        new Target(parts.group(1), parts.group(2)),
        Integer.parseInt(parts.group(3)),
        List.of(TrialKind.values()).get(kind));
  }

  String name() {
    return target.operation + ":" + target.tables + ":" + position + ":" + kind.label();
  }

  String description() {
    return "the fault "
        + kind.label()
        + " on "
        + switch (kind) {
          case REDELIVERY -> "function ";
          case NO_EXPIRY -> "table ";
          default -> target.operation + " number " + position + " to table ";
        }
        + target.tables;
  }

  Fault.Request fault() {
    boolean hasOneTable = !target.tables.isEmpty() && !target.tables.contains("+");
    return new Fault.Request(
        kind.fault(), hasOneTable ? target.tables : null, target.operation, 1, 1, null, false);
  }
}
