package dev.evenkeel.metrics;

import java.util.Map;
import java.util.Optional;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.SdkRequest;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.core.interceptor.SdkExecutionAttribute;
import software.amazon.awssdk.metrics.MetricCategory;
import software.amazon.awssdk.metrics.MetricLevel;
import software.amazon.awssdk.metrics.SdkMetric;

/** Adds the table name and the error name to a call's metrics, because the SDK records neither. */
final class CallDetails implements ExecutionInterceptor {
  static final SdkMetric<String> TABLE = metric("EvenkeelTable");
  static final SdkMetric<String> ERROR = metric("EvenkeelError");

  private static SdkMetric<String> metric(String name) {
    return SdkMetric.create(name, String.class, MetricLevel.TRACE, MetricCategory.CUSTOM);
  }

  @Override
  public void beforeExecution(Context.BeforeExecution context, ExecutionAttributes attributes) {
    table(context.request()).ifPresent(table -> report(attributes, TABLE, table));
  }

  /** Returns the table of a single-table operation or batch. */
  private static Optional<String> table(SdkRequest request) {
    return request
        .getValueForField("TableName", String.class)
        .or(() ->
            request
                .getValueForField("RequestItems", Map.class)
                .filter(items -> items.size() == 1)
                .map(items -> String.valueOf(items.keySet().iterator().next())));
  }

  @Override
  public void onExecutionFailure(Context.FailedExecution context, ExecutionAttributes attributes) {
    if (context.exception() instanceof AwsServiceException failure) {
      Optional.ofNullable(failure.awsErrorDetails())
          .map(AwsErrorDetails::errorCode)
          .ifPresent(code -> report(attributes, ERROR, code));
    }
  }

  private static void report(
      ExecutionAttributes attributes, SdkMetric<String> metric, String value) {
    attributes
        .getOptionalAttribute(SdkExecutionAttribute.API_CALL_METRIC_COLLECTOR)
        .ifPresent(collector -> collector.reportMetric(metric, value));
  }
}
