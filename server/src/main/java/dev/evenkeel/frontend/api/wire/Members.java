package dev.evenkeel.frontend.api.wire;

import dev.evenkeel.data.model.ApiException;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The member values of a structure, parsed from one request. Immutable after parsing.
///
/// An error inside a delegated value, such as an item, is thrown when its member is read. The order
/// in which an operation reads members therefore determines which error the client sees.
public final class Members {
  private final Structure structure;

  /// Indexed by ordinal; null for absent members.
  private final @Nullable Object[] values;

  /// The deferred errors of delegated values, indexed by ordinal. Null if there are none.
  private @Nullable ApiException @Nullable [] problems;

  private boolean isRegular = true;

  Members(Structure structure, int size) {
    this.structure = structure;
    this.values = new @Nullable Object[size];
  }

  /// Returns the member's value, or null if it is absent.
  ///
  /// @throws ApiException a ValidationException if the member contains an invalid delegated value
  public <T> @Nullable T get(Member<T> member) {
    requireValid(member);
    return raw(member);
  }

  /// Validates a member whose value is not needed yet.
  ///
  /// @throws ApiException in the same cases as [#get]
  public void requireValid(Member<?> member) {
    checkOwner(member);
    @Nullable ApiException problem = problems == null ? null : problems[member.ordinal];
    if (problem != null) {
      throw problem;
    }
  }

  /// Returns the member's value, or `absent` if the request omits it.
  public <T> T get(Member<T> member, T absent) {
    @Nullable T value = get(member);
    return value == null ? absent : value;
  }

  /// Returns the value of a member that is required or known to be present.
  public <T> T need(Member<T> member) {
    @Nullable T value = get(member);
    if (value == null) {
      throw new IllegalStateException(member + " is absent");
    }
    return value;
  }

  public boolean has(Member<?> member) {
    checkOwner(member);
    return values[member.ordinal] != null;
  }

  /// Returns a string member by name, or null if the request or its structure has none.
  public @Nullable String text(String name) {
    return find(name) instanceof String text ? text : null;
  }

  /// Returns a member by name, or null if the request or its structure has none.
  public @Nullable Object find(String name) {
    for (Member<?> member : structure.members()) {
      if (member.name().equals(name)) {
        return values[member.ordinal];
      }
    }
    return null;
  }

  /// Returns the members as a [dev.evenkeel.data.text.JsonTree], with null in place of items, keys,
  /// attribute values and sensitive members.
  public Map<String, @Nullable Object> toTree() {
    Map<String, @Nullable Object> tree = new LinkedHashMap<>();
    for (Member<?> member : structure.members()) {
      if (has(member)) {
        tree.put(member.name(), member.isSensitive() ? null : toTree(values[member.ordinal]));
      }
    }
    return tree;
  }

  private static @Nullable Object toTree(@Nullable Object value) {
    return switch (value) {
      case Members members -> members.toTree();
      case List<?> list -> list.stream().map(Members::toTree).toList();
      case Map<?, ?> map -> {
        Map<Object, @Nullable Object> tree = new LinkedHashMap<>();
        map.forEach((name, each) -> tree.put(name, toTree(each)));
        yield tree;
      }
      case Double number -> Double.isFinite(number) ? BigDecimal.valueOf(number) : null;
      case Number number -> BigDecimal.valueOf(number.longValue());
      case String _, Boolean _ -> value;
      case null, default -> null;
    };
  }

  /// Whether AWS's newer validation layer can read this request; see [ItemValidation].
  public boolean isRegular() {
    return isRegular;
  }

  void markIrregular() {
    isRegular = false;
  }

  void set(Member<?> member, Object value) {
    values[member.ordinal] = value;
  }

  /// Returns the member's value without checking for deferred errors.
  @SuppressWarnings("unchecked")
  <T> @Nullable T raw(Member<T> member) {
    return (T) values[member.ordinal];
  }

  void reject(Member<?> member, ApiException problem) {
    if (problems == null) {
      problems = new @Nullable ApiException[values.length];
    }
    problems[member.ordinal] = problem;
  }

  private void checkOwner(Member<?> member) {
    if (!structure.owns(member)) {
      throw new IllegalArgumentException(member + " is not a member of " + structure.name());
    }
  }
}
