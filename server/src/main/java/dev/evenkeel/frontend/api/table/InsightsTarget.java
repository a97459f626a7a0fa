package dev.evenkeel.frontend.api.table;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableIndex;
import dev.evenkeel.data.model.TableSettings.Insights;
import dev.evenkeel.frontend.api.wire.JsonOut;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The table or global index that a Contributor Insights request refers to.
///
/// Contributor Insights reports the most used and most throttled keys. The server always tracks
/// these and `evenkeel hot` shows them, so the operations only store the setting.
///
/// @param index null for the table itself
record InsightsTarget(Table table, @Nullable TableIndex index) {
  /// @param index the index name, or null
  /// @throws ApiException a ResourceNotFoundException if the table has no such global index
  static InsightsTarget of(Table table, @Nullable String index) {
    @Nullable TableIndex found = index == null ? null : table.derivedState().index(index);
    if (index != null && found == null) {
      throw ApiException.of(
          ApiException.Kind.RESOURCE_NOT_FOUND,
          "Requested resource not found: Index: "
              + index
              + " not found for table: "
              + table.name());
    }
    return new InsightsTarget(table, found);
  }

  /// Returns the table and those of its indexes that have Contributor Insights enabled.
  static List<InsightsTarget> enabledIn(Table table) {
    List<InsightsTarget> all = new ArrayList<>(List.of(new InsightsTarget(table, null)));
    table
        .derivedState()
        .globalIndexes()
        .forEach(index -> all.add(new InsightsTarget(table, index)));
    return all.stream().filter(target -> target.insights() != null).toList();
  }

  long number() {
    return index == null ? table.id() : index.id();
  }

  @Nullable Insights insights() {
    return table.settings().insights().get(number());
  }

  String status() {
    return insights() == null ? "DISABLED" : "ENABLED";
  }

  /// Returns a key that sorts by name, with each index after its table.
  String sortKey() {
    return index == null ? table.name() : table.name() + "/" + index.name();
  }

  /// Writes the members common to all responses.
  JsonOut write(JsonOut out) {
    return out.string("TableName", table.name())
        .string("IndexName", index == null ? null : index.name());
  }

  /// Returns the names of the CloudWatch rules that AWS creates: one for the accessed (`C`) and one
  /// for the throttled (`T`) values of the partition key (`PK`), and likewise with a sort key
  /// (`SK`).
  List<String> rules(Insights insights) {
    boolean hasSort =
        index == null
            ? table.schema().keys().hasSort()
            : !index.definition().keys().sort().isEmpty();
    return Stream.of("PKC", "SKC", "PKT", "SKT")
        .filter(rule ->
            (hasSort || rule.startsWith("PK")) && (!insights.throttledOnly() || rule.endsWith("T")))
        .map(rule ->
            "DynamoDBContributorInsights-"
                + rule
                + "-"
                + sortKey().replace('/', '-')
                + "-"
                + insights.changedMillis())
        .toList();
  }

  static String mode(Insights insights) {
    return insights.throttledOnly() ? "THROTTLED_KEYS" : "ACCESSED_AND_THROTTLED_KEYS";
  }
}
