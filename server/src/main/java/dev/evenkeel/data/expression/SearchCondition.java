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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A SearchConditionExpression, checked against a vector index and divided into its two parts.
///
/// @param hash the value of the index's HASH attribute, or null if it has none
/// @param filter the condition on inline filters, or null. Test it on [#filterValues].
public record SearchCondition(@Nullable AttributeValue hash, @Nullable Condition filter) {
  private static final int CONDITIONS_MAX = 50;

  /// The largest double that is a valid number.
  private static final double NUMBER_MAX = Math.nextDown(1e126);

  /// Performs the checks that do not need the index.
  ///
  /// Source: [SearchConditionExpression
  /// reference](https://docs.aws.amazon.com/amazondynamodb/latest/developerguide/VectorSearchFilterReference.html)
  public static void checkForm(Condition condition) {
    int count = checkLeaves(condition);
    if (count > CONDITIONS_MAX) {
      throw invalid(
          "The expression contains too many conditions; number of conditions: "
              + count
              + ", maximum: "
              + CONDITIONS_MAX);
    }
  }

  /// Returns their number.
  private static int checkLeaves(Condition condition) {
    return switch (condition) {
      case Condition.And(var terms) -> terms.stream().mapToInt(SearchCondition::checkLeaves).sum();
      case Condition.Or(var terms) -> terms.stream().mapToInt(SearchCondition::checkLeaves).sum();
      case Condition.Not(var term) -> checkLeaves(term);
      case Condition.Comparison(_, var left, var right) ->
          checkLeaf(
              isValueFirst(left) ? right : left,
              List.of(isValueFirst(left) ? left : right),
              "Invalid condition in SearchConditionExpression: Multiple attribute names used in one condition");
      case Condition.Between(var path, var low, var high) ->
          checkLeaf(
              path,
              List.of(low, high),
              "The BETWEEN operator bounds must be expression attribute values (:value), not attribute names");
      case Condition.In(var path, var candidates) ->
          checkLeaf(
              path,
              candidates,
              "The IN operator list must contain only expression attribute values (:value), not attribute names");
      case Condition.Predicate(var call) ->
          checkLeaf(
              call.function() == Function.ATTRIBUTE_EXISTS
                      || call.function() == Function.ATTRIBUTE_NOT_EXISTS
                  ? call.argument(0)
                  : call,
              List.of(),
              "");
    };
  }

  private static boolean isValueFirst(Operand left) {
    return left instanceof Operand.Literal;
  }

  private static int checkLeaf(Operand left, List<Operand> values, String ifNotValues) {
    for (Operand operand : Stream.concat(Stream.of(left), values.stream()).toList()) {
      if (operand instanceof Operand.Call call) {
        throw invalid(
            "The function is not allowed in a search condition; function: "
                + call.function().text());
      }
    }
    if (!(left instanceof Path path)) {
      throw invalid("A condition must have an attribute on its left and values on its right");
    }
    if (path.isNested()) {
      throw invalid("SearchConditionExpression cannot have conditions on nested attributes");
    }
    if (!values.stream().allMatch(Operand.Literal.class::isInstance)) {
      throw invalid(ifNotValues);
    }
    return 1;
  }

  /// @param given has passed [#checkForm]; null if the request has no condition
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
    @Nullable AttributeValue hashValue = hash == null ? null : hashValue(terms, hash.name());
    List<Condition> filters = new ArrayList<>();
    for (Condition term : terms) {
      Condition checked = new Reader(index).condition(term);
      if (hash == null || !term.attributes().contains(hash.name())) {
        filters.add(checked);
      }
    }
    return new SearchCondition(
        hashValue,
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

  private static AttributeValue hashValue(List<Condition> terms, String name) {
    List<AttributeValue> values = new ArrayList<>();
    for (Condition term : terms.stream().filter(it -> it.attributes().contains(name)).toList()) {
      if (!(term instanceof Condition.Comparison(var operator, var left, var right))
          || !((isValueFirst(left) ? left : right) instanceof Operand.Literal(var value))
          || operator != Condition.Comparator.EQ) {
        throw ApiException.validation(
            "SearchConditionExpression must use = on the HASH attribute, not inside OR or NOT; HASH attribute: "
                + name);
      }
      values.add(value);
    }
    if (values.size() != 1) {
      throw ApiException.validation(
          values.isEmpty()
              ? "SearchConditionExpression must have all HASH attributes in configured SearchSchema"
              : "SearchConditionExpression must contain only one condition on the HASH attribute; to search more than one HASH value, make one SearchVectors call for each value");
    }
    return values.getFirst();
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
  private record Reader(VectorSpec index) {
    Condition condition(Condition condition) {
      return switch (condition) {
        case Condition.And(var terms) ->
            new Condition.And(terms.stream().map(this::condition).toList());
        case Condition.Or(var terms) ->
            new Condition.Or(terms.stream().map(this::condition).toList());
        case Condition.Not(var term) -> new Condition.Not(condition(term));
        case Condition.Comparison(var operator, var left, var right) ->
            isValueFirst(left)
                ? comparison(right, operator.mirrored(), left, operator.text())
                : comparison(left, operator, right, operator.text());
        case Condition.Between(var path, var low, var high) ->
            new Condition.Between(number(path, "BETWEEN"), value(path, low), value(path, high));
        case Condition.In(var path, var candidates) ->
            new Condition.In(path, candidates.stream().map(each -> value(path, each)).toList());
        case Condition.Predicate(var call) -> {
          attribute(call.argument(0));
          yield condition;
        }
      };
    }

    /// @param written the operator as the expression has it
    private Condition comparison(
        Operand path, Condition.Comparator operator, Operand operand, String written) {
      return new Condition.Comparison(
          operator, operator.orders() ? number(path, written) : path, value(path, operand));
    }

    private Operand number(Operand path, String operator) {
      KeyAttribute attribute = attribute(path);
      if (attribute.type() != AttributeValue.Type.N) {
        throw ApiException.validation(
            "SearchConditionExpression allows this operator only on Number (N) attributes; operator: "
                + operator
                + ", attribute: "
                + attribute.name()
                + ", attribute type: "
                + attribute.type());
      }
      return path;
    }

    private Operand value(Operand path, Operand operand) {
      KeyAttribute attribute = attribute(path);
      AttributeValue value = ((Operand.Literal) operand).value();
      if (value.type() != attribute.type()) {
        throw ApiException.validation(
            "Type of '"
                + attribute.name()
                + "' attribute in SearchConditionExpression ("
                + value.type()
                + ") does not match type in search schema ("
                + attribute.type()
                + ")");
      }
      return new Operand.Literal(rounded(value));
    }

    private KeyAttribute attribute(Operand operand) {
      Path path = (Path) operand;
      return index.schema().stream()
          .map(VectorSpec.Element::attribute)
          .filter(each -> each.name().equals(path.head()))
          .findAny()
          .orElseThrow(() ->
              ApiException.validation(
                  "SearchConditionExpression must not contain any attributes that is not in SearchSchema. Invalid attribute: "
                      + path.head()));
    }
  }
}
