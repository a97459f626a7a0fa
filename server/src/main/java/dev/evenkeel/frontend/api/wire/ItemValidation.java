package dev.evenkeel.frontend.api.wire;

import dev.evenkeel.data.expression.LegacyParameters;
import dev.evenkeel.data.model.ApiException;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Selects and words the violated constraints that an item operation reports.
///
/// AWS has two validation layers. The newer one reads only a *regular* request: no required member
/// is missing, each attribute value has exactly one type, and the JSON has fewer than 128 levels.
/// Any other request goes to the older layer, which lists all violations of the service model and
/// adds no prefix to other errors. The newer layer responds from the first stage that finds a
/// fault:
///
/// 1. lengths and ranges, one at a time and without the value
/// 2. the table name and the return options
/// 3. the legacy conditions
/// 4. everything else
record ItemValidation(String operation, Violations violations, Members request) {
  /// The members of the second stage, in the order in which they are listed.
  private static final List<String> OPTIONS =
      List.of(
          "TableName",
          "ReturnConsumedCapacity",
          "ReturnValues",
          "ReturnItemCollectionMetrics",
          "ReturnValuesOnConditionCheckFailure");

  /// The members of the second stage in UpdateItem, which reports only the first.
  private static final List<String> UPDATE_OPTIONS =
      List.of(
          "TableName",
          "ReturnValues",
          "ReturnValuesOnConditionCheckFailure",
          "ReturnItemCollectionMetrics",
          "ReturnConsumedCapacity",
          "Action");

  private static final String INVALID_RETURN_VALUES =
      "Failed to satisfy constraint: "
          + ApiException.enumConstraint(
              List.of("ALL_OLD", "UPDATED_OLD", "ALL_NEW", "UPDATED_NEW", "NONE"));

  static boolean covers(String operation) {
    return switch (operation) {
      case "GetItem", "PutItem", "UpdateItem", "DeleteItem", "Query", "Scan", "SearchVectors" ->
          true;
      case "BatchGetItem", "BatchWriteItem", "TransactGetItems", "TransactWriteItems" -> true;
      case "ExecuteStatement", "BatchExecuteStatement", "ExecuteTransaction" -> true;
      default -> false;
    };
  }

  /// Whether the operation writes a single item.
  static boolean isWrite(String operation) {
    return switch (operation) {
      case "PutItem", "UpdateItem", "DeleteItem" -> true;
      default -> false;
    };
  }

  ApiException error() {
    if (!violations.isRegular() || first(Violation::isAbsence).isPresent()) {
      return missingField().orElseGet(this::ofOlderLayer);
    }
    return first(this::isCheckedFirst)
        .map(violation -> ApiException.counted(List.of(violation.bareText())))
        .or(this::ofOptions)
        .or(this::ofLegacyConditions)
        .or(this::ofAttributeName)
        .orElseGet(() -> ApiException.counted(firstOfEachValue(violations.all())));
  }

  /// A write applies the naming rules only if the request satisfies the service model.
  private ApiException ofOlderLayer() {
    List<Violation> ofModel =
        violations.all().stream().filter(each -> !each.isOfNamingRules()).toList();
    return ValidationMessages.listing(
        isWrite(operation) && !ofModel.isEmpty() ? ofModel : violations.all());
  }

  /// SearchVectors has no older layer, so the client receives the error of the newer one's parser.
  private Optional<ApiException> missingField() {
    return violations.all().stream()
        .filter(each ->
            operation.equals("SearchVectors") && each.isAbsence() && each.path().size() == 1)
        .map(each -> (Member<?>) each.path().getFirst())
        .min(Comparator.comparingInt(member -> member.ordinal))
        .map(member -> Json.missingField(violations.body(), member));
  }

  private boolean isCheckedFirst(Violation violation) {
    return violation.isOutOfBounds()
        && switch (violation.member()) {
          case "TableName", "IndexName", "AttributesToGet", "SearchVector" -> true;
          case "RequestItems", "Keys", "TransactItems", "ClientRequestToken" -> true;
          case "Limit", "Segment", "TotalSegments" ->
              operation.equals("Query") || operation.equals("Scan");
          default -> false;
        };
  }

  private Optional<ApiException> ofOptions() {
    return switch (operation) {
      case "UpdateItem" ->
          of(UPDATE_OPTIONS).stream().findFirst().map(ItemValidation::ofUpdateOption);
      case "GetItem", "PutItem", "DeleteItem", "Query", "Scan" ->
          Optional.of(firstOfEachValue(of(OPTIONS)))
              .filter(texts -> !texts.isEmpty())
              .map(ApiException::counted);
      case "SearchVectors" ->
          first(each -> each.isOf("ReturnConsumedCapacity") && violations.all().size() == 1)
              .map(violation -> ApiException.complete(violation.text()));
      default -> Optional.empty();
    };
  }

  private static ApiException ofUpdateOption(Violation violation) {
    return switch (violation.member()) {
      case "ReturnValuesOnConditionCheckFailure", "ReturnConsumedCapacity" ->
          ApiException.complete(violation.text());
      default ->
          ApiException.counted(
              violation.expanded(true).reversed().stream().map(ItemValidation::text).toList());
    };
  }

  private Optional<ApiException> ofLegacyConditions() {
    boolean hasOneCondition =
        Stream.of("Expected", "QueryFilter", "ScanFilter")
            .anyMatch(name ->
                request.find(name) instanceof Map<?, ?> conditions && conditions.size() == 1);
    if (hasOneCondition && request.find("ConditionalOperator") != null) {
      return Optional.of(LegacyParameters.singleCondition());
    }
    return first(each -> each.isOf("ConditionalOperator"))
        .map(violation -> violation.with(ApiException.enumConstraint(List.of("AND", "OR"))))
        .or(() -> first(each -> each.member().equals("ComparisonOperator")))
        .map(violation -> ApiException.validation(violation.text()));
  }

  /// The newer layer does not apply the service model's limit to names, but the limit of items.
  private Optional<ApiException> ofAttributeName() {
    ApiException tooLarge = ApiException.attributeNameTooLarge();
    return first(each -> each.member().equals("ExpressionAttributeNames"))
        .map(each ->
            ApiException.validation(
                tooLarge.getMessage() + " for key " + each.path().get(each.path().size() - 2)))
        .or(() ->
            first(each -> each.isOfMapKeys() && !each.isOf("RequestItems")).map(_ -> tooLarge));
  }

  private Optional<Violation> first(Predicate<Violation> test) {
    return violations.all().stream().filter(test).findFirst();
  }

  /// Returns the violations of these members, in their order.
  private List<Violation> of(List<String> members) {
    return violations.all().stream()
        .filter(each -> members.contains(each.member()))
        .sorted(Comparator.comparingInt(each -> members.indexOf(each.member())))
        .toList();
  }

  /// Formats only the first constraint that each value violates.
  private static List<String> firstOfEachValue(List<Violation> found) {
    Set<List<Object>> paths = new HashSet<>();
    return found.stream()
        .filter(each -> paths.add(each.path()))
        .map(each -> text(each.expanded(true).getFirst()))
        .toList();
  }

  private static String text(Violation violation) {
    return violation.isOf("ReturnValues") ? INVALID_RETURN_VALUES : violation.text();
  }
}
