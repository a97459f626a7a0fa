package dev.evenkeel.frontend.api.wire;

import dev.evenkeel.data.model.ApiException;
import java.util.List;
import tools.jackson.core.JsonParser;

/// An object or list that is parsed by a custom [ValueReader].
final class DelegatedShape<T> extends Shape<T> {
  final String model;
  private final ValueReader<T> reader;

  /// A placeholder for a value that its reader rejected. Holds the error until constraints are
  /// checked.
  private record Rejected(ApiException problem) {}

  DelegatedShape(String model, ValueReader<T> reader) {
    this.model = model;
    this.reader = reader;
  }

  @Override
  T read(JsonParser parser, boolean element) {
    if (parser.currentToken().isScalarValue()) {
      throw Json.unexpectedScalar(element);
    }
    int depth = parser.streamReadContext().getNestingDepth();
    try {
      return reader.read(parser);
    } catch (ApiException problem) {
      if (problem.kind() != ApiException.Kind.VALIDATION) {
        throw problem;
      }
      skipTo(parser, depth);
      return rejected(problem);
    }
  }

  @Override
  List<String> constraints() {
    return List.of();
  }

  @Override
  List<String> violated(T value) {
    return List.of();
  }

  @Override
  void checkWithin(T value, Violations violations) {
    if ((Object) value instanceof Rejected rejected) {
      violations.postpone(rejected.problem());
    }
  }

  @Override
  public String format(T value) {
    return model;
  }

  /// Skips tokens until the object or list at this depth is closed.
  private static void skipTo(JsonParser parser, int depth) {
    while (parser.streamReadContext().getNestingDepth() >= depth) {
      if (parser.nextToken() == null) {
        throw Json.malformed();
      }
    }
  }

  /// The unchecked cast is safe because [Members] throws the error instead of returning the
  /// placeholder.
  @SuppressWarnings("unchecked")
  private T rejected(ApiException problem) {
    return (T) new Rejected(problem);
  }
}
