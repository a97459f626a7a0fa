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
      entries.forEach(entry -> put(attributes, entry.name(), of(entry.value(), ROOT)));
      return BinaryItem.of(attributes);
    }
    if (isValue(term) && of(term, ROOT) instanceof AttributeValue.M map) {
      return BinaryItem.of(map.values());
    }
    throw ApiException.validation("The value of an INSERT must be a map of attributes");
  }

  private AttributeValue of(Term term, String location) {
    return switch (term) {
      case Term.Constant(AttributeValue value, Token _) -> value;
      case Term.Numeral(BigDecimal value, Token _) -> number(value, location);
      case Term.Parameter(int index, Token _) -> parameters.get(index);
      case Term.ListOf(List<Term> elements, Token _) -> list(elements, location);
      case Term.SetOf(List<Term> elements, Token _) -> set(elements, location);
      case Term.MapOf(List<Term.Entry> entries, Token _) -> map(entries, location);
      case Term.Call(String _, List<Term> _, Token at) -> throw notAValue("Call", location, at);
      case Term.Missing(Token at) -> throw notAValue("Missing", location, at);
      case Term.Attribute(Path path, Token at) ->
          throw notAValue(path.isNested() ? "Path" : path.head(), location, at);
      default -> throw notAValue(term.at().text(), location, term.at());
    };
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
      values.add(of(elements.get(i), location + "[" + i + "]"));
    }
    return new AttributeValue.L(values);
  }

  private AttributeValue map(List<Term.Entry> entries, String location) {
    SequencedMap<String, AttributeValue> members = new LinkedHashMap<>();
    entries.forEach(
        entry -> put(members, entry.name(), of(entry.value(), location + "." + entry.name())));
    return new AttributeValue.M(members);
  }

  private static void put(Map<String, AttributeValue> map, String name, AttributeValue value) {
    if (map.putIfAbsent(name, value) != null) {
      throw ApiException.validation("Two members of a map have the same name: " + name);
    }
  }

  private AttributeValue set(List<Term> elements, String location) {
    if (elements.isEmpty()) {
      throw ApiException.validation("Empty bags are not supported");
    }
    List<AttributeValue> values = new ArrayList<>(elements.size());
    elements.forEach(element -> values.add(of(element, location)));
    AttributeValue.Type type = values.getFirst().type();
    for (AttributeValue value : values) {
      if (value.type() != type) {
        throw unsupportedElement();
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
      case SS, NS, BS, L, M, BOOL, NULL -> throw unsupportedElement();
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

  private static ApiException unsupportedElement() {
    return ApiException.validation(
        "Unsupported data type in Bag. DynamoDB only supports either numbers or strings in bags");
  }

  private static ApiException notAValue(String kind, String location, Token at) {
    return StatementErrors.at("Unsupported data type: " + kind + " under key " + location, at);
  }
}
