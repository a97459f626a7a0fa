package dev.evenkeel.frontend.api.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.kit.Json;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Loads a published AWS service model and compares declared structures with it.
public final class ServiceModel {
  private final Map<String, Object> operations;
  private final Map<String, Object> shapes;

  private ServiceModel(Map<?, ?> model) {
    operations = map(model, "operations");
    shapes = map(model, "shapes");
  }

  /// Loads the DynamoDB model.
  public static ServiceModel load() {
    return load("/model/dynamodb-service.json");
  }

  /// Loads the DynamoDB Streams model.
  public static ServiceModel streams() {
    return load("/model/dynamodb-streams-service.json");
  }

  /// Loads the Application Auto Scaling model.
  public static ServiceModel scaling() {
    return load("/model/application-autoscaling-service.json");
  }

  private static ServiceModel load(String resource) {
    try (InputStream in =
        Objects.requireNonNull(ServiceModel.class.getResourceAsStream(resource))) {
      Object model =
          Json.mapped(
              Json.object(new String(in.readAllBytes(), UTF_8)),
              each ->
                  each instanceof BigDecimal number && number.scale() == 0
                      ? number.longValueExact()
                      : each);
      return new ServiceModel((Map<?, ?>) model);
    } catch (IOException e) {
      throw new java.io.UncheckedIOException(e);
    }
  }

  /// Returns the names of all operations.
  public Set<String> operations() {
    return operations.keySet();
  }

  /// Returns the name of an operation's input shape.
  public String input(String operation) {
    return shapeOf(map(operations, operation), "input");
  }

  /// Returns the names of an operation's declared errors.
  public Set<String> errors(String operation) {
    return elements(map(operations, operation).get("errors")).stream()
        .map(error -> (String) Objects.requireNonNull(error.get("shape")))
        .collect(Collectors.toSet());
  }

  /// Returns the members that an operation's response may have.
  public Set<String> outputMembers(String operation) {
    Map<String, Object> described = map(operations, operation);
    return described.containsKey("output")
        ? members(shapeOf(described, "output")).keySet()
        : Set.of();
  }

  /// Returns a shape's type, such as `structure`, `list`, `map` or `string`.
  public String type(String shape) {
    return (String) Objects.requireNonNull(map(shapes, shape).get("type"));
  }

  /// Maps each member of a structure to the name of its shape.
  public Map<String, String> members(String structure) {
    Map<String, Object> declared = map(map(shapes, structure), "members");
    Map<String, String> members = new LinkedHashMap<>();
    declared.keySet().forEach(name -> members.put(name, shapeOf(declared, name)));
    return members;
  }

  /// Returns a structure's required members.
  public List<String> required(String structure) {
    return strings(map(shapes, structure).get("required"));
  }

  /// Returns the shape of a list's elements (`member`), or of a map's keys (`key`) or values
  /// (`value`).
  public String part(String shape, String part) {
    return shapeOf(map(shapes, shape), part);
  }

  /// Returns an enum's values, or an empty list for any other shape.
  public List<String> values(String shape) {
    return strings(map(shapes, shape).get("enum"));
  }

  /// Returns a shape's regular expression, or null if it has none.
  public @Nullable String pattern(String shape) {
    return (String) map(shapes, shape).get("pattern");
  }

  /// Returns a shape's `min` or `max` bound, or `otherwise` if it has none.
  public long bound(String shape, String bound, long otherwise) {
    return map(shapes, shape).get(bound) instanceof Long number ? number : otherwise;
  }

  /// Returns the differences between an operation's input in the model and its declaration.
  public List<String> differences(String operation, Structure declared) {
    List<String> found = new ArrayList<>();
    String input = (String) map(map(operations, operation), "input").get("shape");
    if (!declared.name().equals(input)) {
      found.add(operation + ": input is " + input + ", not " + declared.name());
    }
    compare(operation, declared, Objects.requireNonNull(input), found);
    return found;
  }

  private void compare(String path, Shape<?> declared, String modelled, List<String> found) {
    Map<String, Object> model = map(shapes, modelled);
    String type = (String) model.get("type");
    switch (declared) {
      case Structure structure -> compareStructure(path, structure, modelled, model, found);
      case StringShape string -> {
        expect(path + " type", "string", type, found);
        expect(path + " min", (long) string.min, model.getOrDefault("min", 0L), found);
        expect(
            path + " max",
            (long) string.max,
            model.getOrDefault("max", (long) Shape.UNBOUNDED),
            found);
        expect(
            path + " pattern",
            string.name ? StringShape.NAME_PATTERN : null,
            model.get("pattern"),
            found);
        expect(
            path + " values",
            new TreeSet<>(string.values),
            new TreeSet<>(strings(model.get("enum"))),
            found);
      }
      case TableNameShape _ -> expect(path + " shape", "TableArn", modelled, found);
      case NumberShape<?> number -> {
        expect(path + " type", number.wide ? "long" : "integer", type, found);
        expect(
            path + " min",
            number.min,
            model.getOrDefault("min", number.wide ? Long.MIN_VALUE : (long) Integer.MIN_VALUE),
            found);
        expect(
            path + " max",
            number.max,
            model.getOrDefault("max", number.wide ? Long.MAX_VALUE : (long) Integer.MAX_VALUE),
            found);
      }
      case TimestampShape _ -> expect(path + " type", "timestamp", type, found);
      case DecimalShape _ -> expect(path + " type", "double", type, found);
      case BooleanShape _ -> expect(path + " type", "boolean", type, found);
      case ListShape<?> list -> {
        expect(path + " type", "list", type, found);
        bounds(path, list.min, list.max, model, found);
        compare(path + "[]", list.element, shapeOf(model, "member"), found);
      }
      case MapShape<?> map -> {
        expect(path + " type", "map", type, found);
        bounds(path, map.min, map.max, model, found);
        compare(path + " key", map.key, shapeOf(model, "key"), found);
        compare(path + "{}", map.value, shapeOf(model, "value"), found);
      }
      case DelegatedShape<?> delegated -> expect(path + " shape", delegated.model, modelled, found);
      default -> found.add(path + ": unknown kind of shape");
    }
  }

  private void compareStructure(
      String path,
      Structure structure,
      String modelled,
      Map<String, Object> model,
      List<String> found) {
    expect(path + " name", structure.name(), modelled, found);
    Map<String, Object> members = map(model, "members");
    List<String> required = strings(model.get("required"));
    for (Member<?> member : structure.members()) {
      String at = path + "." + member.name();
      if (!members.containsKey(member.name())) {
        found.add(at + " is not in the model");
        continue;
      }
      expect(at + " required", member.required(), required.contains(member.name()), found);
      compare(at, member.shape(), shapeOf(members, member.name()), found);
    }
    for (String name : members.keySet()) {
      if (structure.members().stream().noneMatch(member -> member.name().equals(name))) {
        found.add(path + "." + name + " is missing");
        return;
      }
    }
    expect(
        path + " order",
        structure.members().stream().map(Member::name).toList(),
        List.copyOf(members.keySet()),
        found);
  }

  private static void bounds(
      String path, int min, int max, Map<String, Object> model, List<String> found) {
    expect(path + " min", (long) min, model.getOrDefault("min", 0L), found);
    expect(path + " max", (long) max, model.getOrDefault("max", (long) Shape.UNBOUNDED), found);
  }

  private static void expect(
      String what, @Nullable Object ours, @Nullable Object theirs, List<String> found) {
    if (!Objects.equals(ours, theirs)) {
      found.add(what + " is " + theirs + " in the model, not " + ours);
    }
  }

  private static String shapeOf(Map<String, Object> parent, String name) {
    return (String) Objects.requireNonNull(map(parent, name).get("shape"));
  }

  @SuppressWarnings("unchecked")
  private static Map<String, Object> map(Map<?, ?> parent, String name) {
    return (Map<String, Object>)
        Objects.requireNonNull(parent.get(name), () -> name + " is not in the model");
  }

  @SuppressWarnings("unchecked")
  private static List<String> strings(@Nullable Object list) {
    return list == null ? List.of() : (List<String>) list;
  }

  @SuppressWarnings("unchecked")
  private static List<Map<String, Object>> elements(@Nullable Object list) {
    return list == null ? List.of() : (List<Map<String, Object>>) list;
  }
}
