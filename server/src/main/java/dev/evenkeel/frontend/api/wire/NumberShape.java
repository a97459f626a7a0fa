package dev.evenkeel.frontend.api.wire;

import java.util.List;
import java.util.function.LongFunction;
import tools.jackson.core.JsonParser;
import tools.jackson.core.exc.InputCoercionException;

/// An integer with a range. As on AWS, fractions are truncated. A number outside the type's range
/// is clamped to it, so it either fails the range check or remains an extreme value.
///
/// @param <T> Integer or Long
public final class NumberShape<T extends Number> extends Shape<T> {
  final long min;
  final long max;
  final boolean wide;
  private final LongFunction<T> boxed;

  private NumberShape(long min, long max, boolean wide, LongFunction<T> boxed) {
    this.min = min;
    this.max = max;
    this.wide = wide;
    this.boxed = boxed;
  }

  static NumberShape<Integer> ofInt(int min, int max) {
    return new NumberShape<>(
        min,
        max,
        false,
        value -> (int) Math.clamp(value, (long) Integer.MIN_VALUE, (long) Integer.MAX_VALUE));
  }

  static NumberShape<Long> ofLong(long min, long max) {
    return new NumberShape<>(min, max, true, value -> value);
  }

  @Override
  T read(JsonParser parser, boolean element) {
    return switch (parser.currentToken()) {
      case VALUE_NUMBER_INT -> boxed.apply(whole(parser));
      case VALUE_NUMBER_FLOAT -> boxed.apply((long) parser.getDoubleValue());
      case null, default ->
          throw Json.unexpected(parser, wide ? "java.lang.Long" : "java.lang.Integer");
    };
  }

  @Override
  List<String> constraints() {
    return List.of(atMost(), atLeast());
  }

  @Override
  List<String> violated(T value) {
    long number = value.longValue();
    if (number < min) {
      return List.of(atLeast());
    }
    return number > max ? List.of(atMost()) : List.of();
  }

  private String atLeast() {
    return "Member must have value greater than or equal to " + min;
  }

  private String atMost() {
    return "Member must have value less than or equal to " + max;
  }

  private static long whole(JsonParser parser) {
    try {
      return parser.getLongValue();
    } catch (InputCoercionException _) {
      return parser.getString().startsWith("-") ? Long.MIN_VALUE : Long.MAX_VALUE;
    }
  }
}
