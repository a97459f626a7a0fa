package dev.evenkeel.fuzz;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.stream.Stream;

/// The first inputs of the fuzzers.
public final class Seeds {
  private Seeds() {}

  /// @param texts with `'` for `"`
  public static Stream<byte[]> of(String... texts) {
    return Stream.of(texts).map(text -> text.replace('\'', '"').getBytes(UTF_8));
  }
}
