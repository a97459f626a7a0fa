package dev.evenkeel.tools.template;

import static dev.evenkeel.tools.client.Responses.text;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.AttributeValue.Bool;
import dev.evenkeel.data.model.AttributeValue.M;
import dev.evenkeel.data.model.AttributeValue.N;
import dev.evenkeel.data.model.AttributeValue.Null;
import dev.evenkeel.data.model.AttributeValue.S;
import dev.evenkeel.data.text.SyntaxException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/// Gives the members of a request their types, because templates may quote any value.
final class RequestMembers {
  private static final Pattern NUMBER =
      Pattern.compile(
          "(Read|Write)(CapacityUnits|UnitsPerSecond)|Max(Read|Write)RequestUnits|Dimensions|BatchSize|ParallelizationFactor|MaximumRetryAttempts|(MaximumBatchingWindow|MaximumRecordAge|TumblingWindow)InSeconds");
  private static final Pattern BOOLEAN =
      Pattern.compile("(Stream|DeletionProtection)?Enabled|BisectBatchOnFunctionError");
  private static final Set<String> OTHERS =
      Set.of(
          """
          TableName AttributeDefinitions AttributeName AttributeType KeySchema KeyType BillingMode
          LocalSecondaryIndexes GlobalSecondaryIndexes IndexName Projection ProjectionType
          NonKeyAttributes ProvisionedThroughput OnDemandThroughput WarmThroughput TableClass
          StreamSpecification StreamViewType SSESpecification SSEType KMSMasterKeyId Tags Key Value
          ResourcePolicy GlobalTableSourceArn GlobalTableSettingsReplicationMode VectorIndexes
          VectorAttribute SearchSchema SearchSchemaElementType DistanceFunction
          TimeToLiveSpecification StartingPosition FunctionResponseTypes FilterCriteria Filters
          Pattern
          """
              .split("\\s+", -1));

  private final Consumer<String> unknown;
  private final Budget budget = new Budget();

  private RequestMembers(Consumer<String> unknown) {
    this.unknown = unknown;
  }

  /// Returns a modifiable copy.
  ///
  /// @param unknown receives the name of each member that is left out
  static Map<String, AttributeValue> typed(
      Map<String, AttributeValue> request, Consumer<String> unknown) throws SyntaxException {
    return new RequestMembers(unknown).convertAll(request);
  }

  private Map<String, AttributeValue> convertAll(Map<String, AttributeValue> given)
      throws SyntaxException {
    Map<String, AttributeValue> all = new LinkedHashMap<>();
    for (Map.Entry<String, AttributeValue> member : given.entrySet()) {
      String name = member.getKey();
      AttributeValue value = member.getValue();
      if (value instanceof Null) {
        continue;
      }
      if (NUMBER.matcher(name).matches()) {
        all.put(
            name,
            value instanceof N
                ? value
                : N.of(require(name, value, "-?\\d{1,18}", "a whole number")));
      } else if (BOOLEAN.matcher(name).matches()) {
        all.put(
            name,
            value instanceof Bool
                ? value
                : new Bool(
                    require(name, value, "(?i)true|yes|on|false|no|off", "true or false")
                        .matches("(?i)true|yes|on")));
      } else if (OTHERS.contains(name)) {
        all.put(name, convert(value));
      } else {
        unknown.accept(name);
      }
    }
    return all;
  }

  private AttributeValue convert(AttributeValue value) throws SyntaxException {
    return budget.nested(() ->
        switch (value) {
          case M(var all) -> M.of(convertAll(all));
          case N _, Bool _ -> new S(Trees.scalar(value));
          default -> Trees.map(value, this::convert);
        });
  }

  private static String require(String name, AttributeValue value, String pattern, String expected)
      throws SyntaxException {
    if (!text(value).matches(pattern)) {
      throw new SyntaxException(name + " must be " + expected);
    }
    return text(value);
  }
}
