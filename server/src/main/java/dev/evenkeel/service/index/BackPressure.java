package dev.evenkeel.service.index;

import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.GlobalIndex;
import dev.evenkeel.data.model.Table;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;

/// Builds the error that a table returns for writes while its indexes lag too far.
///
/// Source: [Throttling
/// reasons](https://docs.aws.amazon.com/amazondynamodb/latest/APIReference/API_ThrottlingReason.html)
record BackPressure(Catalogue catalogue) {
  private static final String TEXT =
      "The level of configured provisioned throughput for one or more global secondary indexes of"
          + " the table was exceeded. Consider increasing your provisioning level for the"
          + " under-provisioned global secondary indexes with the UpdateTable API";

  /// Returns the throttling error, which lists the ARN of each lagging index.
  ///
  /// @param tableId the table ID
  /// @param lagging the lagging indexes; not empty
  ApiException rejection(long tableId, List<GlobalIndex> lagging) {
    Table table = catalogue.owner(tableId);
    List<Map<String, String>> reasons =
        table == null ? List.of() : lagging.stream().map(index -> reason(table, index)).toList();
    // The ARNs are unavailable if this node's catalogue does not have the table yet.
    return ApiException.with(
        ApiException.Kind.PROVISIONED_THROUGHPUT_EXCEEDED,
        TEXT,
        reasons.isEmpty() ? Map.of() : Map.of("ThrottlingReasons", reasons));
  }

  /// Returns one throttling reason, with its members in the order AWS uses.
  private static Map<String, String> reason(Table table, GlobalIndex index) {
    SequencedMap<String, String> reason = new LinkedHashMap<>();
    reason.put("reason", "IndexWriteProvisionedThroughputExceeded");
    reason.put("resource", table.indexArn(index.name()));
    return reason;
  }
}
