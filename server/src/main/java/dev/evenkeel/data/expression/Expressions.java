package dev.evenkeel.data.expression;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.data.model.Limits;
import dev.evenkeel.platform.memory.HeapCache;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Parses and binds expressions. Caches the unbound trees of recently seen texts, because
/// applications reuse a few texts with many different values. Thread-safe.
///
/// Every method throws a ValidationException with AWS's message if the expression is invalid.
public final class Expressions {
  /// The densest texts, such as `a,b,c`, have a path and its strings for every two characters.
  private static final long TREE_BYTES_PER_CHAR = 80;

  /// Maximum number of UTF-8 bytes per `char`.
  private static final long UTF_8_BYTES_MAX = 3;

  private record Text(ExpressionKind kind, String text) implements HeapCache.Key<Syntax> {
    @Override
    public long heapBytes(Syntax syntax) {
      return TREE_BYTES_PER_CHAR * text.length();
    }
  }

  /// A parsed expression, before names and values are bound.
  private sealed interface Syntax {
    record Test(Condition condition) implements Syntax {}

    record Actions(List<UpdateAction> actions) implements Syntax {}

    record Paths(List<Path> paths) implements Syntax {}
  }

  private final HeapCache cache;

  /// Whether the error for an oversized condition includes its size.
  private final boolean sizesShown;

  /// Creates an instance that caches nothing.
  public Expressions() {
    this(HeapCache.NONE);
  }

  public Expressions(HeapCache cache) {
    this(cache, false);
  }

  private Expressions(HeapCache cache, boolean sizesShown) {
    this.cache = cache;
    this.sizesShown = sizesShown;
  }

  /// Returns a variant for transactions, where AWS's error for an oversized condition includes its
  /// size. The variant shares this instance's cache.
  public Expressions showingSizes() {
    return new Expressions(cache, true);
  }

  /// Rejects an empty expression. Call this for every expression in a Query or Scan before parsing
  /// any of them, because an empty expression is reported ahead of other errors.
  ///
  /// @param text null if the request omits the expression
  public static void rejectEmpty(ExpressionKind kind, @Nullable String text) {
    if (text != null && text.isEmpty()) {
      throw kind.invalid("The expression can not be empty;");
    }
  }

  /// Parses a ConditionExpression.
  public Condition condition(String text, ExpressionScope scope) {
    return test(ExpressionKind.CONDITION, text, scope);
  }

  /// Parses a FilterExpression.
  public Condition filter(String text, ExpressionScope scope) {
    return test(ExpressionKind.FILTER, text, scope);
  }

  /// Parses a KeyConditionExpression without checking its attributes against a table.
  public KeyExpression keyCondition(String text, ExpressionScope scope) {
    return new KeyExpression(
        KeyConditionReader.read(test(ExpressionKind.KEY_CONDITION, text, scope)));
  }

  /// Parses a SearchConditionExpression. See also [SearchCondition].
  public Condition searchCondition(String text, ExpressionScope scope) {
    return test(ExpressionKind.SEARCH_CONDITION, text, scope);
  }

  /// Parses an UpdateExpression.
  public Update update(String text, ExpressionScope scope) {
    if (syntax(ExpressionKind.UPDATE, text) instanceof Syntax.Actions(List<UpdateAction> actions)) {
      return new UpdateBinder(ExpressionKind.UPDATE, scope).bind(actions);
    }
    throw new IllegalStateException(text);
  }

  /// Parses a ProjectionExpression.
  public Projection projection(String text, ExpressionScope scope) {
    if (syntax(ExpressionKind.PROJECTION, text) instanceof Syntax.Paths(List<Path> paths)) {
      Binder binder = new Binder(ExpressionKind.PROJECTION, scope);
      List<Path> bound = new ArrayList<>(paths.size());
      paths.forEach(path -> bound.add(binder.bind(path)));
      return Projection.of(bound);
    }
    throw new IllegalStateException(text);
  }

  private Condition test(ExpressionKind kind, String text, ExpressionScope scope) {
    if (syntax(kind, text) instanceof Syntax.Test(Condition condition)) {
      return new ConditionBinder(kind, scope).bind(condition);
    }
    throw new IllegalStateException(text);
  }

  private Syntax syntax(ExpressionKind kind, String text) {
    checkSize(kind, text);
    return cache.get(new Text(kind, text), Expressions::parse);
  }

  private static Syntax parse(Text text) {
    return switch (text.kind) {
      case CONDITION, FILTER, KEY_CONDITION, SEARCH_CONDITION ->
          new Syntax.Test(ConditionParser.parse(text.kind, text.text));
      case UPDATE -> new Syntax.Actions(UpdateParser.parse(text.text));
      case PROJECTION -> new Syntax.Paths(ProjectionParser.parse(text.text));
      case STATEMENT -> throw new IllegalStateException("statements use a separate grammar");
    };
  }

  private void checkSize(ExpressionKind kind, String text) {
    rejectEmpty(kind, text);
    if (text.length() * UTF_8_BYTES_MAX <= Limits.EXPRESSION_BYTES_MAX) {
      return;
    }
    int bytes = text.getBytes(UTF_8).length;
    if (bytes > Limits.EXPRESSION_BYTES_MAX) {
      boolean shown = sizesShown && kind != ExpressionKind.UPDATE;
      throw kind.invalid(
          "Expression size has exceeded the maximum allowed size;"
              + (shown ? " expression size: " + bytes : ""));
    }
  }
}
