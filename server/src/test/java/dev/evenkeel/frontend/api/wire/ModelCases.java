package dev.evenkeel.frontend.api.wire;

import dev.evenkeel.data.model.Limits;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Generates requests from the published service model that each violate exactly one rule. Covers
/// every constraint and every wrong JSON type of every nested member.
///
/// Values are represented as `Map`, `List`, `String`, `Number` or `Boolean`.
public final class ModelCases {
  /// A request with one error.
  ///
  /// @param path the path of the invalid member
  /// @param request the input's members
  /// @param problem the expected message, or the part of it that follows the value
  public record Case(String operation, String path, Map<?, ?> request, String problem) {
    public String body() {
      return json(request);
    }

    /// Returns the top-level member that contains the error.
    public String member() {
      return path.split("[. ]", 2)[0];
    }

    /// Returns the request body with another case's error added. That error must be in a different
    /// member.
    public String bodyWith(Case other) {
      Map<Object, @Nullable Object> both = new LinkedHashMap<>(request);
      both.put(other.member(), other.request.get(other.member()));
      return json(both);
    }

    public boolean isAbsence() {
      return problem.endsWith(Violation.ABSENT);
    }

    @Override
    public String toString() {
      String body = body();
      String shown = body.length() > SHOWN_MAX ? body.substring(0, SHOWN_MAX) + "…" : body;
      return operation + " " + path + ": " + shown;
    }
  }

  private static final int SHOWN_MAX = 300;
  private static final String ATTRIBUTE_VALUE = "AttributeValue";
  private static final String TABLE = "TableArn";

  private static final Pattern ITEM_OPERATION =
      Pattern.compile(
          "(Get|Put|Update|Delete|Batch.*)Item|Transact.*|Query|Scan|SearchVectors|.*Execute.*");

  /// The shape of expression value placeholders. They must start with a colon, which the model does
  /// not declare.
  private static final String VALUE_KEY = "ExpressionAttributeValueVariable";

  /// What `String.valueOf` returns for an error without a message.
  private static final String NO_MESSAGE = "null";

  private final ServiceModel model;
  private final String operation;
  private final List<Case> constraints = new ArrayList<>();
  private final List<Case> types = new ArrayList<>();
  private final List<Case> values = new ArrayList<>();

  private ModelCases(ServiceModel model, String operation) {
    this.model = model;
    this.operation = operation;
    String input = model.input(operation);
    members(input, "", request -> request);
  }

  public static ModelCases of(ServiceModel model, String operation) {
    return new ModelCases(model, operation);
  }

  /// Returns one case per constraint.
  public List<Case> constraints() {
    return constraints;
  }

  /// Returns the cases with a wrong JSON type.
  public List<Case> types() {
    return types;
  }

  /// Returns the cases with an empty attribute value.
  public List<Case> values() {
    return values;
  }

  /// A value's position in its container, which determines the path and wording of its violations.
  private record Position(String at, boolean element, boolean listed) {
    static Position member(String at) {
      return new Position(at, false, false);
    }

    static Position listElement(String list) {
      return new Position(list + ".1.member", true, true);
    }

    static Position mapValue(String map, String key) {
      String at = map + "." + key + ".member";
      return new Position(at, true, false);
    }
  }

  private void members(String structure, String at, UnaryOperator<Object> embed) {
    for (Map.Entry<String, String> member : model.members(structure).entrySet()) {
      String name = member.getKey();
      String path = at.isEmpty() ? name : at + "." + name;
      if (model.required(structure).contains(name)) {
        absent(path, embed.apply(with(structure, name, null)));
      }
      visit(
          member.getValue(),
          Position.member(path),
          value -> embed.apply(with(structure, name, value)));
    }
  }

  private void visit(String shape, Position position, UnaryOperator<Object> embed) {
    wrongTypes(shape, position, embed);
    if (shape.equals(ATTRIBUTE_VALUE)) {
      values.add(new Case(operation, position.at, (Map<?, ?>) embed.apply(Map.of()), ""));
      return;
    }
    ownConstraints(shape, position, embed);
    switch (model.type(shape)) {
      case "structure" -> members(shape, position.at, embed);
      case "list" -> {
        absent(position.at + ".1.member", embed.apply(one(null)));
        visit(
            model.part(shape, "member"),
            Position.listElement(position.at),
            value -> embed.apply(one(value)));
      }
      case "map" -> {
        String value = model.part(shape, "value");
        String keyShape = model.part(shape, "key");
        String key = (keyShape.equals(VALUE_KEY) ? ":" : "") + minimal(keyShape);
        if (!value.equals(ATTRIBUTE_VALUE)) {
          absent(position.at + "." + key + ".member", embed.apply(entry(key, null)));
          key(keyShape, value, position, embed);
        }
        visit(value, Position.mapValue(position.at, key), each -> embed.apply(entry(key, each)));
      }
      default -> {}
    }
  }

  private void absent(String path, Object request) {
    add(path, request, Violation.ABSENT);
  }

  /// Adds a case for each of the shape's own constraints.
  private void ownConstraints(String shape, Position position, UnaryOperator<Object> embed) {
    violatingValues(shape)
        .forEach((constraint, value) -> own(shape, position, constraint, value, embed));
  }

  private void own(
      String shape,
      Position position,
      String constraint,
      Object value,
      UnaryOperator<Object> embed) {
    if (position.at.matches("RequestItems\\.[^.]+\\.member") && List.of().equals(value)) {
      add(position.at, embed.apply(value), "Map value must satisfy constraint: " + texts(shape));
    } else {
      add(
          position.at,
          embed.apply(value),
          position.listed ? "Member must satisfy constraint: " + texts(shape) : constraint);
    }
  }

  private boolean isOfItems() {
    return ITEM_OPERATION.matcher(operation).matches();
  }

  private void key(
      String keyShape, String valueShape, Position position, UnaryOperator<Object> embed) {
    violatingValues(keyShape)
        .values()
        .forEach(key ->
            add(
                position.at + " key",
                embed.apply(entry((String) key, minimal(valueShape))),
                keyShape.equals(TABLE)
                    ? "Member must have length"
                    : "Map keys must satisfy constraint: " + texts(keyShape)));
  }

  /// Returns a violating value for each constraint, keyed by the constraint's text.
  private Map<String, Object> violatingValues(String shape) {
    Map<String, Object> broken = new LinkedHashMap<>();
    String type = model.type(shape);
    long min = model.bound(shape, "min", 0);
    long max = model.bound(shape, "max", Long.MAX_VALUE);
    switch (type) {
      case "string" -> {
        if (!model.values(shape).isEmpty()) {
          broken.put(texts(shape).substring(1, texts(shape).length() - 1), "X");
          return broken;
        }
        if (model.pattern(shape) != null) {
          broken.put(patternText(shape), "a;" + "b".repeat((int) min));
        }
        if (min > 0) {
          boolean nameOfTable = shape.equals(TABLE) && !isOfItems();
          broken.put(
              lengthText("greater", nameOfTable ? Limits.TABLE_NAME_CHARS_MIN : min),
              "a".repeat((int) min - 1));
        }
        if (max < Long.MAX_VALUE) {
          String start = shape.equals(TABLE) ? "arn:" : "";
          broken.put(lengthText("less", max), start + "a".repeat((int) max + 1 - start.length()));
        }
      }
      case "list" -> {
        Object element = minimal(model.part(shape, "member"));
        if (min > 0) {
          broken.put(lengthText("greater", min), List.of());
        }
        if (max < Long.MAX_VALUE) {
          List<Object> many = new ArrayList<>();
          for (int i = 0; i <= max; i++) {
            many.add(element);
          }
          broken.put(lengthText("less", max), many);
        }
      }
      case "map" -> {
        if (min > 0) {
          broken.put(lengthText("greater", min), Map.of());
        }
      }
      case "integer", "long" -> {
        if (model.bound(shape, "min", Long.MIN_VALUE) != Long.MIN_VALUE) {
          broken.put("Member must have value greater than or equal to " + min, min - 1);
        }
        if (max < Long.MAX_VALUE) {
          broken.put("Member must have value less than or equal to " + max, max + 1);
        }
      }
      default -> {}
    }
    return broken;
  }

  /// Formats all constraints of a shape as messages list them.
  private String texts(String shape) {
    List<String> texts = new ArrayList<>();
    if (!model.values(shape).isEmpty()) {
      return "[Member must satisfy enum value set: [";
    }
    long max = model.bound(shape, "max", Long.MAX_VALUE);
    if (max < Long.MAX_VALUE) {
      texts.add(lengthText("less", max));
    }
    if (model.bound(shape, "min", 0) > 0) {
      texts.add(lengthText("greater", model.bound(shape, "min", 0)));
    }
    if (model.pattern(shape) != null) {
      texts.add(patternText(shape));
    }
    return texts.toString();
  }

  private static String lengthText(String comparison, long bound) {
    return "Member must have length " + comparison + " than or equal to " + bound;
  }

  private String patternText(String shape) {
    return "Member must satisfy regular expression pattern: " + model.pattern(shape);
  }

  private void wrongTypes(String shape, Position position, UnaryOperator<Object> embed) {
    String scalar = position.element ? "Unexpected value type in payload" : "Unexpected field type";
    String structure = "Start of structure or map found where not expected";

    switch (model.type(shape)) {
      case "string" -> {
        type(position, embed.apply(1L), "NUMBER_VALUE cannot be converted to String");
        type(position, embed.apply(true), "TRUE_VALUE cannot be converted to String");
        type(position, embed.apply(List.of()), NO_MESSAGE);
        type(position, embed.apply(Map.of()), structure);
      }
      case "integer", "long", "double" -> {
        String type = model.type(shape);
        String name = Character.toUpperCase(type.charAt(0)) + type.substring(1);
        type(position, embed.apply("1"), "STRING_VALUE cannot be converted to " + name);
        type(position, embed.apply(List.of()), NO_MESSAGE);
        type(position, embed.apply(Map.of()), structure);
      }
      case "timestamp" ->
          type(position, embed.apply("x"), "STRING_VALUE cannot be converted to Date");
      case "boolean" -> {
        type(position, embed.apply(1L), "NUMBER_VALUE cannot be converted to Boolean");
        type(position, embed.apply("yes"), "Unexpected token received from parser");
        type(position, embed.apply(List.of()), NO_MESSAGE);
        type(position, embed.apply(Map.of()), structure);
      }
      case "list" -> {
        type(position, embed.apply("x"), scalar);
        type(position, embed.apply(Map.of()), structure);
      }
      case "structure", "map" -> {
        type(position, embed.apply("x"), scalar);
        type(position, embed.apply(1L), scalar);
        type(position, embed.apply(List.of()), NO_MESSAGE);
      }
      default -> throw new IllegalStateException(shape + " is " + model.type(shape));
    }
  }

  private void type(Position position, Object request, String problem) {
    types.add(new Case(operation, position.at, (Map<?, ?>) request, problem));
  }

  private void add(String path, Object request, String problem) {
    constraints.add(new Case(operation, path, (Map<?, ?>) request, problem));
  }

  /// Returns the smallest valid structure, with one member set to the given value.
  private Map<String, @Nullable Object> with(
      String structure, String name, @Nullable Object value) {
    Map<String, @Nullable Object> members = new LinkedHashMap<>();
    for (String required : model.required(structure)) {
      members.put(required, minimal(model.members(structure).get(required)));
    }
    members.put(name, value);
    return members;
  }

  private static List<@Nullable Object> one(@Nullable Object element) {
    List<@Nullable Object> list = new ArrayList<>();
    list.add(element);
    return list;
  }

  private static Map<String, @Nullable Object> entry(String key, @Nullable Object value) {
    Map<String, @Nullable Object> map = new LinkedHashMap<>();
    map.put(key, value);
    return map;
  }

  /// Returns the smallest value that satisfies a shape.
  private Object minimal(@Nullable String shape) {
    if (shape == null) {
      throw new IllegalStateException("a required member is not in the model");
    }
    if (shape.equals(ATTRIBUTE_VALUE)) {
      return Map.of("S", "a");
    }
    if (shape.equals("TransactWriteItem")) {
      // The model does not declare that one action is required.
      return Map.of("Delete", minimal("Delete"));
    }
    long min = model.bound(shape, "min", 0);
    return switch (model.type(shape)) {
      case "string" ->
          model.values(shape).isEmpty()
              ? "a".repeat((int) Math.max(min, shape.equals(TABLE) ? 3 : 1))
              : model.values(shape).getFirst();
      case "integer", "long", "double" -> Math.max(min, 1);
      case "boolean" -> false;
      case "timestamp" -> 1;
      case "list" -> min == 0 ? List.of() : List.of(minimal(model.part(shape, "member")));
      case "map" ->
          min == 0
              ? Map.of()
              : Map.of(
                  (String) minimal(model.part(shape, "key")), minimal(model.part(shape, "value")));
      default -> {
        Map<String, Object> members = new LinkedHashMap<>();
        for (String required : model.required(shape)) {
          members.put(required, minimal(model.members(shape).get(required)));
        }
        yield members;
      }
    };
  }

  private static String json(@Nullable Object value) {
    return switch (value) {
      case Map<?, ?> map ->
          map.entrySet().stream()
              .map(entry -> "\"" + entry.getKey() + "\":" + json(entry.getValue()))
              .collect(Collectors.joining(",", "{", "}"));
      case List<?> list ->
          list.stream().map(ModelCases::json).collect(Collectors.joining(",", "[", "]"));
      case String text -> "\"" + text + "\"";
      case null, default -> String.valueOf(value);
    };
  }
}
