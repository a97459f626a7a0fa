package dev.evenkeel.chaos;

import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The possible values of one item, as tracked by its only writer. Null means that the item does
/// not exist.
final class Register {
  private final String name;
  private final Set<@Nullable String> possible = new LinkedHashSet<>();

  Register(String name) {
    this.name = name;
    possible.add(null);
  }

  String name() {
    return name;
  }

  boolean isCertain() {
    return possible.size() == 1;
  }

  /// Returns the value. Valid only if [#isCertain].
  @Nullable String value() {
    return possible.iterator().next();
  }

  /// Records a value confirmed by an acknowledged write or a read.
  void becomes(@Nullable String value) {
    possible.clear();
    possible.add(value);
  }

  /// Records a write whose outcome is unknown.
  void mayBecome(@Nullable String value) {
    possible.add(value);
  }

  boolean mayBe(@Nullable String value) {
    return possible.contains(value);
  }

  /// Returns a value without its padding.
  static String brief(@Nullable String value) {
    return value == null ? "absent" : value.replaceFirst("x+$", "x…");
  }

  @Override
  public String toString() {
    return name + possible.stream().map(Register::brief).toList();
  }
}
