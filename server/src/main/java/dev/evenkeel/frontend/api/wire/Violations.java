package dev.evenkeel.frontend.api.wire;

import dev.evenkeel.data.model.ApiException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Collects the constraint violations of one request, and tracks the path currently being
/// validated.
public final class Violations {
  private static final int PATH_MAX = 64;

  /// Validation stops after this many violations.
  static final int REPORTED_MAX = 10;

  /// The maximum number of characters shown for a value, to keep the response small.
  static final int SHOWN_MAX = 65_536;

  private final byte[] body;
  private final String region;

  /// The path from the request to the value being checked, as in [Violation#path].
  private final Object[] path = new Object[PATH_MAX];

  private int depth;
  private @Nullable List<Violation> found;
  private @Nullable ApiException postponed;

  /// See [ItemValidation].
  private boolean isRegular = true;

  /// @param body the raw request body
  /// @param region the region that ARNs must name, or an empty string for any
  Violations(byte[] body, String region) {
    this.region = region;

    this.body = body;
  }

  private static String lengthAtLeast(int min) {
    return "Member must have length greater than or equal to " + min;
  }

  private static String lengthAtMost(int max) {
    return "Member must have length less than or equal to " + max;
  }

  /// Returns the bound that a length violates, if any.
  static List<String> ofLength(int length, int min, int max) {
    if (length < min) {
      return List.of(lengthAtLeast(min));
    }
    return length > max ? List.of(lengthAtMost(max)) : List.of();
  }

  /// Returns a mutable list of the length constraints for these bounds.
  static List<String> lengthBetween(int min, int max) {
    List<String> constraints = new ArrayList<>();
    if (max < Shape.UNBOUNDED) {
      constraints.add(lengthAtMost(max));
    }
    if (min > 0) {
      constraints.add(lengthAtLeast(min));
    }
    return constraints;
  }

  /// Returns the region that ARNs must name, or an empty string for any.
  String region() {
    return region;
  }

  byte[] body() {
    return body;
  }

  /// Whether every attribute value has exactly one type, and none is nested extremely deeply.
  boolean isRegular() {
    return isRegular;
  }

  /// Descends into a member of the current value.
  void enter(Member<?> member) {
    path[depth++] = member;
  }

  /// Descends into an element of the current value.
  void enterElement(Object numberOrKey) {
    path[depth++] = numberOrKey;
    path[depth++] = "member";
  }

  void leave() {
    depth--;
  }

  void leaveElement() {
    depth -= 2;
  }

  /// Records that a required value is missing.
  void addAbsent() {
    add(null, Violation.ABSENT);
  }

  /// Records the violations of one value.
  ///
  /// @param constraints the violated constraints in reporting order; not empty
  void add(String value, List<String> constraints) {
    constraints.forEach(constraint -> add(value, constraint));
  }

  /// Records the violations of one key of the current map, at that key's path.
  void addOfKey(String key, List<String> constraints) {
    path[depth++] = shortened(key);
    add(key, constraints);
    depth--;
  }

  /// Records that some key of the current map violates one of these constraints.
  void addOfKeys(List<String> constraints) {
    addOfPart(Json.member(body, path[0].toString()), Violation.MAP_KEYS, constraints);
  }

  /// Records that an element or key is invalid. The message lists all of its constraints.
  void addOfPart(String value, String subject, List<String> constraints) {
    add(value, subject + " must satisfy constraint: [" + String.join(", ", constraints) + "]");
  }

  private void add(@Nullable String value, String constraint) {
    if (found == null) {
      found = new ArrayList<>();
    }
    if (!isFull()) {
      List<Object> at = Arrays.asList(path).subList(0, depth);
      found.add(new Violation(at, value == null ? null : shortened(value), constraint));
    }
  }

  /// Defers an error from a delegated value until [#takePostponed] is called. Only the first error
  /// is kept.
  void postpone(ApiException problem) {
    isRegular &= !problem.isComplete();
    if (postponed == null) {
      postponed = problem;
    }
  }

  /// Returns and clears the deferred error, or returns null if there is none.
  @Nullable ApiException takePostponed() {
    @Nullable ApiException taken = postponed;
    postponed = null;
    return taken;
  }

  /// Whether the limit on reported violations has been reached.
  boolean isFull() {
    return found != null && found.size() == REPORTED_MAX;
  }

  /// Returns the violations in the order in which they were recorded.
  List<Violation> all() {
    return found == null ? List.of() : found;
  }

  private static String shortened(String value) {
    if (value.length() <= SHOWN_MAX) {
      return value;
    }
    return value.substring(0, SHOWN_MAX)
        + (value.startsWith("[") && value.endsWith("]") ? "…]" : "…");
  }
}
