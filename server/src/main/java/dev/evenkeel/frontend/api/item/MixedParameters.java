package dev.evenkeel.frontend.api.item;

import dev.evenkeel.data.expression.ExpressionKind;
import dev.evenkeel.data.expression.ExpressionParameters;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Collects the expressions and legacy parameters of a request, to reject invalid combinations
/// before any of them is parsed. Add parameters in the order in which AWS lists them.
final class MixedParameters {
  private final List<String> legacy = new ArrayList<>();
  private final List<ExpressionKind> possible = new ArrayList<>();
  private final List<ExpressionKind> present = new ArrayList<>();
  private boolean names;
  private boolean values;

  /// @param parameter null if the operation has no such parameter
  MixedParameters legacy(Members in, @Nullable Member<?> parameter) {
    if (parameter != null && in.has(parameter)) {
      legacy.add(parameter.name());
    }
    return this;
  }

  /// @param parameter null if the operation has no such parameter
  MixedParameters expression(ExpressionKind kind, Members in, @Nullable Member<String> parameter) {
    if (parameter != null) {
      possible.add(kind);
      if (in.has(parameter)) {
        present.add(kind);
      }
    }
    return this;
  }

  /// @param parameter the `ExpressionAttributeNames` member
  MixedParameters names(Members in, Member<?> parameter) {
    names = in.has(parameter);
    return this;
  }

  /// @param parameter the `ExpressionAttributeValues` member
  MixedParameters values(Members in, Member<?> parameter) {
    values = in.has(parameter);
    return this;
  }

  /// @throws dev.evenkeel.data.model.ApiException a ValidationException if the parameters conflict
  void check() {
    // Without an expression, only names or values can be invalid.
    if (!present.isEmpty() || names || values) {
      new ExpressionParameters(possible, present, legacy, names, values).check();
    }
  }
}
