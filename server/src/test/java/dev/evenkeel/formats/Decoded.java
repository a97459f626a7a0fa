package dev.evenkeel.formats;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/// What the production code reads from a [Sample], and how it writes that value again.
public final class Decoded {
  final Object value;
  final List<String> marks = new ArrayList<>();
  final List<Output> outputs = new ArrayList<>();

  /// Encodes the decoded value with the production code.
  @FunctionalInterface
  public interface Encoder {
    byte[] encode() throws IOException;
  }

  @SuppressWarnings("ArrayRecordComponent")
  record Output(byte[] expected, Encoder encoder) {}

  public Decoded(Object value) {
    this.value = value;
  }

  /// Adds a property of the bytes that the value does not show, such as a version or a key pattern.
  public Decoded mark(String mark) {
    marks.add(mark);
    return this;
  }

  /// Requires the encoder to reproduce the bytes. Omit this if the encoding is not deterministic.
  public Decoded writes(byte[] expected, Encoder encoder) {
    outputs.add(new Output(expected, encoder));
    return this;
  }

  /// Like [#writes], for text.
  public Decoded writesText(String expected, Supplier<String> encoder) {
    return writes(expected.getBytes(UTF_8), () -> encoder.get().getBytes(UTF_8));
  }
}
