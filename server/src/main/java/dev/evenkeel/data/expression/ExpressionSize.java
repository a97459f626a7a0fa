package dev.evenkeel.data.expression;

import dev.evenkeel.data.model.Limits;
import java.util.List;

/// The size that AWS counts for an update expression, apart from the item that results.
///
/// AWS does not document this sum. It is inferred from the largest updates that AWS accepts.
public final class ExpressionSize {
  private static final long EXPRESSION_BYTES = 3;
  private static final long ADDITIVE_ACTION_BYTES = 19;
  private static final long REMOVING_ACTION_BYTES = 1;
  private static final long STEP_BYTES = 4;
  private static final long CALL_BYTES = 49;
  private static final long IF_NOT_EXISTS_BYTES = 54;

  private ExpressionSize() {}

  /// Returns the size in bytes, or a smaller size that already exceeds the limit of an item.
  public static long of(Update update) {
    long bytes = EXPRESSION_BYTES;
    for (UpdateAction action : update.actions()) {
      if (bytes <= Limits.ITEM_BYTES_MAX) {
        bytes += of(action.path()) + withoutPath(action);
      }
    }
    return bytes;
  }

  private static long withoutPath(UpdateAction action) {
    return switch (action) {
      case UpdateAction.Set(Path _, Operand value) -> ADDITIVE_ACTION_BYTES + of(value);
      case UpdateAction.Add(Path _, Operand value) -> ADDITIVE_ACTION_BYTES + of(value);
      case UpdateAction.Remove _, UpdateAction.Delete _ -> REMOVING_ACTION_BYTES;
    };
  }

  private static long of(Operand operand) {
    return switch (operand) {
      case Operand.Literal _, Operand.Placeholder _ -> SizeBudget.literals(operand);
      case Operand.Call(Function function, List<Operand> arguments) ->
          (function == Function.IF_NOT_EXISTS ? IF_NOT_EXISTS_BYTES : CALL_BYTES)
              + arguments.stream().mapToLong(ExpressionSize::of).sum();
      case Path(List<Path.Element> elements) ->
          STEP_BYTES * (elements.size() - 1)
              + elements.stream()
                  .mapToLong(each ->
                      each instanceof Path.Element.Name(String name) ? SizeBudget.utf8(name) : 1)
                  .sum();
    };
  }
}
