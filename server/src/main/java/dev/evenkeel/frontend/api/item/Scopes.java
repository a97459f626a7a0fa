package dev.evenkeel.frontend.api.item;

import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.expression.ExpressionScope;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/// Builds the scope of attribute name and value placeholders for a request's expressions.
final class Scopes {
  private Scopes() {}

  /// Validates the names, then the values.
  ///
  /// @param values null if the operation has no such member
  /// @throws dev.evenkeel.data.model.ApiException a ValidationException if a name or value is
  ///   invalid
  static ExpressionScope of(
      Members in, Member<SequencedMap<String, String>> names, @Nullable Member<BinaryItem> values) {
    @Nullable SequencedMap<String, String> given = in.get(names);
    ExpressionScope.checkNames(given);
    return ExpressionScope.ofRequest(given, values == null ? null : in.get(values));
  }
}
