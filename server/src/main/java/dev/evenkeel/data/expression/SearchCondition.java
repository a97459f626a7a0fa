package dev.evenkeel.data.expression;

import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.KeySchema.KeyAttribute;
import dev.evenkeel.data.model.VectorSpec;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A SearchConditionExpression, checked against a vector index and divided into its two parts.
///
/// @param hash the value of the index's HASH attribute, or null if it has none
/// @param filter the condition on inline filters, or null. Test it on [#filterValues].
public record SearchCondition(@Nullable AttributeValue hash, @Nullable Condition filter) {
  private static final int CONDITIONS_MAX = 50;

  /// The largest double that is a valid number.
  private static final double NUMBER_MAX = Math.nextDown(1e126);

  /// @param given null if the request has no condition
  /// @throws ApiException a ValidationException if the index does not support the condition
  public static SearchCondition of(@Nullable Condition given, VectorSpec index) {
    @Nullable KeyAttribute hash = index.hash();
    if (given == null) {
      if (hash != null) {
        throw ApiException.validation(
            "SearchConditionExpression must be provided when SearchSchema has a HASH key");
      }
      return new SearchCondition(null, null);
    }
    List<Condition> terms = new ArrayList<>();
    addTerms(given, terms);
    Reader reader = new Reader(index);
    List<AttributeValue> hashValues = new ArrayList<>();
    List<Condition> filters = new ArrayList<>();
    for (Condition term : terms) {
      Condition checked = reader.condition(term);
      if (hash == null || !term.attributes().contains(hash.name())) {
        filters.add(checked);
      } else if (term instanceof Condition.Comparison(var operator, _, Operand.Literal(var value))
          && operator == Condition.Comparator.EQ) {
        hashValues.add(value);
      } else {
        throw notOneEquality(hash);
      }
    }
    if (hash != null && hashValues.size() != 1) {
      throw notOneEquality(hash);
    }
    return new SearchCondition(
        hash == null ? null : hashValues.getFirst(),
        filters.isEmpty()
            ? null
            : filters.size() == 1 ? filters.getFirst() : new Condition.And(filters));
  }

  private static void addTerms(Condition condition, List<Condition> terms) {
    if (condition instanceof Condition.And(var all)) {
      all.forEach(each -> addTerms(each, terms));
    } else {
      terms.add(condition);
    }
  }

  private static ApiException notOneEquality(KeyAttribute hash) {
    return invalid(
        "The HASH attribute must have exactly one equality condition, joined to the others with AND; attribute: "
            + hash.name());
  }

  private static ApiException invalid(String problem) {
    return ExpressionKind.SEARCH_CONDITION.invalid(problem);
  }

  /// Returns the inline filter attributes of an entry, as a filter compares them.
  public static BinaryItem filterValues(BinaryItem entry, List<String> attributes) {
    Map<String, AttributeValue> values = new HashMap<>();
    for (String attribute : attributes) {
      @Nullable AttributeValue value = entry.get(attribute);
      if (value != null) {
        values.put(attribute, rounded(value));
      }
    }
    return values.isEmpty() ? BinaryItem.EMPTY : BinaryItem.of(values);
  }

  /// Numbers compare as doubles.
  private static AttributeValue rounded(AttributeValue value) {
    return value instanceof AttributeValue.N(var number)
        ? new AttributeValue.N(
            BigDecimal.valueOf(Math.clamp(number.doubleValue(), -NUMBER_MAX, NUMBER_MAX)))
        : value;
  }

  /// Checks the conditions of one expression, and rounds their numbers.
  private static final class Reader {
    private final VectorSpec index;
    private int conditions;

    Reader(VectorSpec index) {
      this.index = index;
    }

    Condition condition(Condition condition) {
      boolean isLeaf =
          !(condition instanceof Condition.And
              || condition instanceof Condition.Or
              || condition instanceof Condition.Not);
      if (isLeaf && ++conditions > CONDITIONS_MAX) {
        throw invalid("The expression has more than " + CONDITIONS_MAX + " conditions");
      }
      return switch (condition) {
        case Condition.And(var terms) ->
            new Condition.And(terms.stream().map(this::condition).toList());
        case Condition.Or(var terms) ->
            new Condition.Or(terms.stream().map(this::condition).toList());
        case Condition.Not(var term) -> new Condition.Not(condition(term));
        case Condition.Comparison(var operator, var left, var right) ->
            new Condition.Comparison(operator, left, value(left, right));
        case Condition.Between(var path, var low, var high) ->
            new Condition.Between(path, value(path, low), value(path, high));
        case Condition.In(var path, var candidates) ->
            new Condition.In(path, candidates.stream().map(each -> value(path, each)).toList());
        case Condition.Predicate(var call) -> {
          if (call.function() != Function.ATTRIBUTE_EXISTS
              && call.function() != Function.ATTRIBUTE_NOT_EXISTS) {
            throw invalid("The function is not supported; function: " + call.function().text());
          }
          attribute(call.argument(0));
          yield condition;
        }
      };
    }

    private Operand value(Operand path, Operand operand) {
      KeyAttribute attribute = attribute(path);
      if (!(operand instanceof Operand.Literal(var value))) {
        throw notAttributeAndValue();
      }
      if (value.type() != attribute.type()) {
        throw invalid(
            "The value has type "
                + value.type()
                + ", but attribute "
                + attribute.name()
                + " has type "
                + attribute.type());
      }
      return new Operand.Literal(rounded(value));
    }

    private KeyAttribute attribute(Operand operand) {
      if (!(operand instanceof Path path) || path.isNested()) {
        throw notAttributeAndValue();
      }
      return index.schema().stream()
          .map(VectorSpec.Element::attribute)
          .filter(each -> each.name().equals(path.head()))
          .findAny()
          .orElseThrow(() ->
              ApiException.validation(
                  "SearchConditionExpression must not contain any attributes that is not in SearchSchema. Invalid attribute: "
                      + path.head()));
    }

    private static ApiException notAttributeAndValue() {
      return invalid(
          "A condition must have a top-level attribute on its left and values on its right");
    }
  }
}
