package dev.evenkeel.data.expression;

import dev.evenkeel.data.codec.WireReader;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Limits;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// Decodes the output of [ExpressionEncoder]. Returns only trees that can be evaluated, and throws
/// an [IOException] for any other input. Each instance decodes one expression.
public final class ExpressionDecoder {
  /// Maximum nesting of conditions and operands. Every level except the innermost is an operator or
  /// a function.
  private static final int LEVELS_MAX = Limits.EXPRESSION_OPERATORS_MAX + 1;

  /// Cap on a list's initial capacity. Legacy parameters have no length limit, so longer lists grow
  /// as they are read.
  private static final int INITIAL_CAPACITY_MAX = 64;

  private final WireReader in;
  private final ExpressionKind kind;
  private final List<Operand> literals = new ArrayList<>();
  private final List<Path.Element> names = new ArrayList<>();
  private int levels;

  private ExpressionDecoder(WireReader in, ExpressionKind kind) throws IOException {
    this.in = in;
    this.kind = kind;
    int version = in.int8();
    if (version != ExpressionFormat.VERSION) {
      throw in.malformed("unknown expression format version " + version);
    }
  }

  public static Condition condition(WireReader in) throws IOException {
    return new ExpressionDecoder(in, ExpressionKind.CONDITION).condition();
  }

  public static Update update(WireReader in) throws IOException {
    return new ExpressionDecoder(in, ExpressionKind.UPDATE).update();
  }

  private Condition condition() throws IOException {
    enter();
    int tag = in.int8();
    Condition condition =
        switch (tag) {
          case ExpressionFormat.AND -> new Condition.And(readList(this::condition));
          case ExpressionFormat.OR -> new Condition.Or(readList(this::condition));
          case ExpressionFormat.NOT -> new Condition.Not(condition());
          case ExpressionFormat.COMPARISON ->
              new Condition.Comparison(
                  readListed(ExpressionFormat.COMPARATORS), operand(), operand());
          case ExpressionFormat.BETWEEN -> new Condition.Between(operand(), operand(), operand());
          case ExpressionFormat.IN -> new Condition.In(operand(), readList(this::operand));
          case ExpressionFormat.PREDICATE -> new Condition.Predicate(predicate());
          default -> throw in.malformed("unknown condition " + tag);
        };
    levels--;
    return condition;
  }

  private Update update() throws IOException {
    Update.Wording wording = readListed(ExpressionFormat.WORDINGS);
    List<UpdateAction> actions = readList(this::action);
    try {
      return Update.of(actions, wording);
    } catch (ApiException e) {
      throw in.malformed(String.valueOf(e.getMessage()));
    }
  }

  private UpdateAction action() throws IOException {
    int tag = in.int8();
    return switch (tag) {
      case ExpressionFormat.SET -> new UpdateAction.Set(path(), operand());
      case ExpressionFormat.REMOVE -> new UpdateAction.Remove(path());
      case ExpressionFormat.ADD -> new UpdateAction.Add(path(), operand());
      case ExpressionFormat.DELETE -> new UpdateAction.Delete(path(), operand());
      default -> throw in.malformed("unknown action " + tag);
    };
  }

  private Operand operand() throws IOException {
    enter();
    int tag = in.int8();
    Operand operand =
        switch (tag) {
          case ExpressionFormat.PATH -> path();
          case ExpressionFormat.LITERAL -> remember(literals, new Operand.Literal(in.value()));
          case ExpressionFormat.LITERAL_REFERENCE -> reference(literals);
          case ExpressionFormat.CALL -> valueCall();
          default -> throw in.malformed("unknown operand " + tag);
        };
    levels--;
    return operand;
  }

  private Operand.Call predicate() throws IOException {
    Function function = readListed(ExpressionFormat.FUNCTIONS);
    if (!function.isPredicate()) {
      throw in.malformed("not a predicate: " + function);
    }
    return call(function);
  }

  /// Reads a call to a value-returning function and checks that this kind of expression allows it.
  private Operand.Call valueCall() throws IOException {
    Function function = readListed(ExpressionFormat.FUNCTIONS);
    boolean ofCondition = function == Function.SIZE;
    if (function.isPredicate() || ofCondition != (kind == ExpressionKind.CONDITION)) {
      throw in.malformed("not a valid operand: " + function);
    }
    return call(function);
  }

  private Operand.Call call(Function function) throws IOException {
    List<Operand> arguments = new ArrayList<>(function.operands());
    for (int left = function.operands(); left > 0; left--) {
      arguments.add(operand());
    }
    return new Operand.Call(function, arguments);
  }

  private Path path() throws IOException {
    int count = in.count(Path.ELEMENTS_MAX);
    List<Path.Element> elements = new ArrayList<>(count);
    for (int left = count; left > 0; left--) {
      elements.add(element());
    }
    if (elements.isEmpty() || !(elements.getFirst() instanceof Path.Element.Name)) {
      throw in.malformed("a path that does not begin with a name");
    }
    return new Path(elements);
  }

  private Path.Element element() throws IOException {
    int tag = in.int8();
    return switch (tag) {
      case ExpressionFormat.NAME -> remember(names, new Path.Element.Name(in.text()));
      case ExpressionFormat.NAME_REFERENCE -> reference(names);
      case ExpressionFormat.INDEX -> new Path.Element.Index(in.varint());
      default -> throw in.malformed("unknown path element " + tag);
    };
  }

  private static <T> T remember(List<T> earlier, T part) {
    earlier.add(part);
    return part;
  }

  private <T> T reference(List<T> earlier) throws IOException {
    int number = in.varint();
    if (number >= earlier.size()) {
      throw in.malformed("unknown reference " + number);
    }
    return earlier.get(number);
  }

  /// Reads one list element.
  private interface Part<T> {
    T read() throws IOException;
  }

  private <T> List<T> readList(Part<T> part) throws IOException {
    int count = in.count();
    List<T> parts = new ArrayList<>(Math.min(count, INITIAL_CAPACITY_MAX));
    for (int left = count; left > 0; left--) {
      parts.add(part.read());
    }
    return parts;
  }

  private <T> T readListed(List<T> values) throws IOException {
    int ordinal = in.int8();
    if (ordinal < 0 || ordinal >= values.size()) {
      throw in.malformed(ordinal + " is not a valid index into " + values);
    }
    return values.get(ordinal);
  }

  private void enter() throws IOException {
    levels++;
    if (levels > LEVELS_MAX) {
      throw in.malformed("nested too deep");
    }
  }
}
