package dev.evenkeel.data.partiql;

import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.expression.Path;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.Numbers;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;

/// Converts literals and one request's parameters into attribute values.
final class Values {
  /// The name that AWS's error messages use for the top-level value.
  private static final String ROOT = "root";

  private static final String INVALID = "One or more parameter values were invalid: ";

  private static final String UNSUPPORTED_ELEMENT =
      "Unsupported data type in Bag. DynamoDB only supports either numbers or strings in bags";

  private final List<AttributeValue> parameters;

  /// @param parameters one value per placeholder in the statement
  Values(List<AttributeValue> parameters) {
    this.parameters = parameters;
  }

  /// Whether the term is a literal or parameter, and so does not depend on the item.
  static boolean isValue(Term term) {
    return switch (term) {
      case Term.Constant _,
          Term.Numeral _,
          Term.Parameter _,
          Term.Unsupported _,
          Term.ListOf _,
          Term.SetOf _,
          Term.MapOf _ ->
          true;
      default -> false;
    };
  }

  /// @throws ApiException a ValidationException if the term is not a valid attribute value
  AttributeValue of(Term term) {
    AttributeValue value = of(term, ROOT);
    if (value instanceof AttributeValue.L || value instanceof AttributeValue.M) {
      checkNesting(value);
    }
    return value;
  }

  /// Converts a map term into an item.
  BinaryItem item(Term term) {
    if (term instanceof Term.MapOf(List<Term.Entry> entries, Token _)) {
      SequencedMap<String, AttributeValue> attributes = new LinkedHashMap<>();
      for (Term.Entry entry : entries) {
        put(attributes, name(entry, ROOT), of(entry.value(), ROOT), ROOT, entry.key().at());
      }
      return BinaryItem.of(attributes);
    }
    if (term instanceof Term.Parameter && of(term, ROOT) instanceof AttributeValue.M map) {
      return BinaryItem.of(map.values());
    }
    throw StatementErrors.at(
        "Unsupported format in item expression. Please use struct format {...} to express item values for insert statement.",
        term.at());
  }

  private AttributeValue of(Term term, String location) {
    return switch (term) {
      case Term.Constant(AttributeValue value, Token _) -> value;
      case Term.Numeral(BigDecimal value, Token _) -> number(value, location);
      case Term.Parameter(int index, Token _) -> parameters.get(index);
      case Term.ListOf(List<Term> elements, Token _) -> list(elements, location);
      case Term.SetOf(List<Term> elements, Token _) -> set(elements, location);
      case Term.MapOf map -> map(map, location);
      case Term.Unsupported(String problem, Token at) ->
          throw StatementErrors.at(problem + " under key " + location, at);
      case Term.Call(String name, List<Term> _, Token at) -> throw notAValue(name, location, at);
      case Term.Attribute(Path path, Token at) when !path.isNested() ->
          throw notAValue(path.head(), location, at);
      case Term.Attribute _, Term.Missing _ -> throw notAValue(term, location);
      default -> throw notAValue(term.at().text(), location, term.at());
    };
  }

  /// Converts an element of a list or a map. It cannot be a parameter, and AWS's error does not
  /// repeat a name.
  private AttributeValue nested(Term term, String location) {
    if (term instanceof Term.Attribute || term instanceof Term.Parameter) {
      throw notAValue(term, location);
    }
    return of(term, location);
  }

  private static String name(Term.Entry entry, String location) {
    Term key = entry.key();
    if (key instanceof Term.Constant(AttributeValue.S(String name), Token _)) {
      return name;
    }
    String type =
        switch (key) {
          case Term.Constant(AttributeValue value, Token _) -> value.type().name();
          case Term.Numeral(BigDecimal value, Token _) -> value.scale() == 0 ? "INT" : "DECIMAL";
          default -> StatementErrors.kind(key);
        };
    throw StatementErrors.at(
        "Tuple keys must be of type String. Actual type: " + type + " under " + location, key.at());
  }

  private static AttributeValue number(BigDecimal value, String location) {
    try {
      return new AttributeValue.N(Numbers.checked(value));
    } catch (ApiException problem) {
      throw ApiException.validation(problem.getMessage() + " under " + location);
    }
  }

  private AttributeValue list(List<Term> elements, String location) {
    List<AttributeValue> values = new ArrayList<>(elements.size());
    for (int i = 0; i < elements.size(); i++) {
      values.add(nested(elements.get(i), location + "[" + i + "]"));
    }
    return new AttributeValue.L(values);
  }

  private AttributeValue map(Term.MapOf map, String location) {
    SequencedMap<String, AttributeValue> members = new LinkedHashMap<>();
    for (Term.Entry entry : map.entries()) {
      String name = name(entry, location);
      put(members, name, nested(entry.value(), location + "." + name), location, map.at());
    }
    return new AttributeValue.M(members);
  }

  /// @param at the token whose position is reported for a duplicate name
  private static void put(
      Map<String, AttributeValue> map,
      String name,
      AttributeValue value,
      String location,
      Token at) {
    if (map.putIfAbsent(name, value) != null) {
      throw StatementErrors.at("Duplicate keys in tuple. Key: " + name + " under " + location, at);
    }
  }

  private AttributeValue set(List<Term> elements, String location) {
    if (elements.isEmpty()) {
      throw ApiException.validation("Empty bags are not supported");
    }
    List<AttributeValue> values = new ArrayList<>(elements.size());
    if (elements.getFirst() instanceof Term.Attribute(Path _, Token at)) {
      throw StatementErrors.at(UNSUPPORTED_ELEMENT, at);
    }
    elements.forEach(element ->
        values.add(
            element instanceof Term.Parameter ? of(element, location) : nested(element, location)));
    AttributeValue.Type type = values.getFirst().type();
    for (AttributeValue value : values) {
      if (value.type() != type) {
        throw ApiException.validation(UNSUPPORTED_ELEMENT);
      }
    }
    checkDistinct(values);
    return switch (type) {
      case S ->
          new AttributeValue.SS(
              values.stream().map(each -> ((AttributeValue.S) each).value()).toList());
      case N ->
          new AttributeValue.NS(
              values.stream().map(each -> ((AttributeValue.N) each).value()).toList());
      case B ->
          new AttributeValue.BS(
              values.stream().map(each -> ((AttributeValue.B) each).value()).toList());
      case SS, NS, BS, L, M, BOOL, NULL -> throw ApiException.validation(UNSUPPORTED_ELEMENT);
    };
  }

  private static void checkDistinct(List<AttributeValue> values) {
    if (new HashSet<>(values).size() == values.size()) {
      return;
    }
    if (values.getFirst() instanceof AttributeValue.S) {
      List<String> shown = values.stream().map(each -> ((AttributeValue.S) each).value()).toList();
      throw ApiException.validation(
          INVALID + "Input collection [" + String.join(", ", shown) + "] contains duplicates.");
    }
    throw ApiException.validation("Input collection contains duplicates");
  }

  /// Checks the nesting depth by encoding the value, which fails if it is too deep.
  private static void checkNesting(AttributeValue value) {
    BinaryItem.of(Map.of(ROOT, value));
  }

  private static ApiException notAValue(Term term, String location) {
    return notAValue(StatementErrors.kind(term), location, term.at());
  }

  private static ApiException notAValue(String kind, String location, Token at) {
    return StatementErrors.at("Unsupported data type: " + kind + " under key " + location, at);
  }
}
