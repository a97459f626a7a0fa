package dev.evenkeel.data.expression;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.data.codec.WireWriter;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Encodes bound conditions and updates for messages between nodes. Passing an unbound tree is a
/// bug. The package documentation describes the format.
public final class ExpressionEncoder {
  private final WireWriter out;

  /// All uses of a placeholder share one object, and hashing a large value would be slow.
  private final Parts literals =
      new Parts(
          ExpressionFormat.LITERAL, ExpressionFormat.LITERAL_REFERENCE, new IdentityHashMap<>(2));

  /// Names are compared by value, because the expression cache decides which of them share an
  /// object. A retry must get the same encoding.
  private final Parts names =
      new Parts(ExpressionFormat.NAME, ExpressionFormat.NAME_REFERENCE, new HashMap<>(2));

  /// @param number the position among the parts of its kind that were written in full
  private record Written(int number, int bytes) {}

  /// The values or the names of an expression. Each can be used over a thousand times.
  private final class Parts {
    private final int tag;
    private final int referenceTag;
    private final Map<Object, Written> written;
    private int count;

    Parts(int tag, int referenceTag, Map<Object, Written> written) {
      this.tag = tag;
      this.referenceTag = referenceTag;
      this.written = written;
    }

    void write(Object part, Supplier<byte[]> encoding) {
      @Nullable Written earlier = written.get(part);
      if (earlier != null && !out.tryRepeat(earlier.bytes)) {
        out.int8(referenceTag).varint(earlier.number);
        return;
      }
      byte[] bytes = encoding.get();
      written.put(part, new Written(count++, bytes.length));
      out.int8(tag).bytes(bytes);
    }
  }

  private ExpressionEncoder(WireWriter out) {
    this.out = out;
  }

  public static void write(Condition condition, WireWriter out) {
    new ExpressionEncoder(out.int8(ExpressionFormat.VERSION)).condition(condition);
  }

  public static void write(Update update, WireWriter out) {
    new ExpressionEncoder(out.int8(ExpressionFormat.VERSION)).update(update);
  }

  private void condition(Condition condition) {
    switch (condition) {
      case Condition.And(List<Condition> terms) -> {
        out.int8(ExpressionFormat.AND).varint(terms.size());
        terms.forEach(this::condition);
      }
      case Condition.Or(List<Condition> terms) -> {
        out.int8(ExpressionFormat.OR).varint(terms.size());
        terms.forEach(this::condition);
      }
      case Condition.Not(Condition term) -> {
        out.int8(ExpressionFormat.NOT);
        condition(term);
      }
      case Condition.Comparison(Condition.Comparator comparator, Operand left, Operand right) -> {
        out.int8(ExpressionFormat.COMPARISON);
        out.int8(ExpressionFormat.COMPARATORS.indexOf(comparator));
        operand(left);
        operand(right);
      }
      case Condition.Between(Operand value, Operand low, Operand high) -> {
        out.int8(ExpressionFormat.BETWEEN);
        operand(value);
        operand(low);
        operand(high);
      }
      case Condition.In(Operand value, List<Operand> candidates) -> {
        out.int8(ExpressionFormat.IN);
        operand(value);
        out.varint(candidates.size());
        candidates.forEach(this::operand);
      }
      case Condition.Predicate(Operand.Call call) -> {
        out.int8(ExpressionFormat.PREDICATE);
        call(call);
      }
    }
  }

  private void update(Update update) {
    out.int8(ExpressionFormat.WORDINGS.indexOf(update.wording()));
    out.varint(update.actions().size());
    update.actions().forEach(this::action);
  }

  private void action(UpdateAction action) {
    switch (action) {
      case UpdateAction.Set(Path path, Operand value) -> action(ExpressionFormat.SET, path, value);
      case UpdateAction.Remove(Path path) -> {
        out.int8(ExpressionFormat.REMOVE);
        path(path);
      }
      case UpdateAction.Add(Path path, Operand value) -> action(ExpressionFormat.ADD, path, value);
      case UpdateAction.Delete(Path path, Operand value) ->
          action(ExpressionFormat.DELETE, path, value);
    }
  }

  private void action(int kind, Path path, Operand value) {
    out.int8(kind);
    path(path);
    operand(value);
  }

  private void operand(Operand operand) {
    switch (operand) {
      case Path path -> {
        out.int8(ExpressionFormat.PATH);
        path(path);
      }
      case Operand.Literal(var value) -> literals.write(value, () -> out.encode(value).bytes());
      case Operand.Call call -> {
        out.int8(ExpressionFormat.CALL);
        call(call);
      }
      case Operand.Placeholder placeholder ->
          throw new IllegalStateException("operand not bound: " + placeholder);
    }
  }

  private void call(Operand.Call call) {
    if (call.arguments().size() != call.function().operands()) {
      throw new IllegalStateException("wrong number of operands: " + call);
    }
    out.int8(ExpressionFormat.FUNCTIONS.indexOf(call.function()));
    call.arguments().forEach(this::operand);
  }

  private void path(Path path) {
    out.varint(path.elements().size());
    for (Path.Element element : path.elements()) {
      switch (element) {
        case Path.Element.Name(String name) -> names.write(name, () -> name.getBytes(UTF_8));
        case Path.Element.Index(int index) -> out.int8(ExpressionFormat.INDEX).varint(index);
        case Path.Element.Alias alias -> throw new IllegalStateException("not bound: " + alias);
      }
    }
  }
}
