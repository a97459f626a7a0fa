package dev.evenkeel.frontend.api.wire;

/// A member of a [Structure], with its name and shape. Also serves as the key for looking up its
/// value in [Members].
///
/// @param <T> the Java type of its value
public final class Member<T> {
  private final String name;
  private final Shape<T> shape;
  private final boolean required;

  /// The member's zero-based position in the structure.
  final int ordinal;

  /// Set only while the structure is being declared.
  private boolean isSensitive;

  Member(String name, Shape<T> shape, boolean required, int ordinal) {
    this.name = name;
    this.shape = shape;
    this.required = required;
    this.ordinal = ordinal;
  }

  /// The name on the wire.
  public String name() {
    return name;
  }

  /// Marks a member that may contain item data or secrets, and so is never logged.
  public Member<T> sensitive() {
    isSensitive = true;
    return this;
  }

  boolean isSensitive() {
    return isSensitive;
  }

  Shape<T> shape() {
    return shape;
  }

  boolean required() {
    return required;
  }

  @Override
  public String toString() {
    return name;
  }
}
