package dev.evenkeel.frontend.api.capacity;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.ApiException.Kind;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;

/// The reasons for throttling a request, with the matching errors.
///
/// Source: [Throttling
/// reasons](https://docs.aws.amazon.com/amazondynamodb/latest/APIReference/API_ThrottlingReason.html)
public enum Throttle {
  /// The provisioned throughput is exhausted.
  PROVISIONED("ProvisionedThroughput", "ProvisionedThroughputExceeded"),
  /// A partition is at its throughput limit, or traffic to an on-demand table is growing too fast.
  KEY_RANGE("KeyRangeThroughput", "KeyRangeThroughputExceeded"),
  /// An on-demand table has reached its configured maximum throughput.
  ON_DEMAND_MAXIMUM("MaxOnDemandThroughput", "MaxOnDemandThroughputExceeded");

  private static final String TABLE_FULL =
      "The level of configured provisioned throughput for the table was exceeded. Consider"
          + " increasing your provisioning level with the UpdateTable API.";
  private static final String INDEX_FULL =
      "The level of configured provisioned throughput for one or more global secondary indexes of"
          + " the table was exceeded. Consider increasing your provisioning level for the"
          + " under-provisioned global secondary indexes with the UpdateTable API.";
  private static final String KEYS_FULL =
      "Throughput exceeds the current capacity of your table or index. DynamoDB is automatically"
          + " scaling your table or index so please try again shortly. If exceptions persist, check"
          + " if you have a hot key:"
          + " https://docs.aws.amazon.com/amazondynamodb/latest/developerguide/bp-partition-key-design.html.";
  private static final String AT_MAXIMUM =
      "Throughput exceeds the maximum OnDemandThroughput configured on table or index";

  private final String metric;
  private final String reason;

  Throttle(String metric, String reason) {
    this.metric = metric;
    this.reason = reason;
  }

  /// Returns the part of the CloudWatch metric name between `Read` or `Write` and `ThrottleEvents`.
  String metric() {
    return metric;
  }

  ApiException error(Resource resource) {
    boolean provisioned = !resource.capacity().onDemand();
    String message =
        switch (this) {
          case PROVISIONED, KEY_RANGE ->
              provisioned ? (resource.index() == null ? TABLE_FULL : INDEX_FULL) : KEYS_FULL;
          case ON_DEMAND_MAXIMUM -> AT_MAXIMUM;
        };
    return ApiException.with(
        provisioned ? Kind.PROVISIONED_THROUGHPUT_EXCEEDED : Kind.THROTTLING,
        message,
        members(resource, provisioned));
  }

  /// Returns the error's throttling reasons. AWS omits them for hot-key reads on an on-demand
  /// table.
  private Map<String, Object> members(Resource resource, boolean provisioned) {
    if (this == KEY_RANGE && !provisioned && !resource.writes()) {
      return Map.of();
    }
    SequencedMap<String, String> reasons = new LinkedHashMap<>();
    reasons.put(
        "reason",
        (resource.index() == null ? "Table" : "Index")
            + (resource.writes() ? "Write" : "Read")
            + reason);
    reasons.put("resource", resource.arn());
    return Map.of(provisioned ? "ThrottlingReasons" : "throttlingReasons", List.of(reasons));
  }
}
