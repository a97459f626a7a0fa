package dev.evenkeel.control.trigger;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.frontend.api.wire.JsonTree;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import software.amazon.event.ruler.Machine;
import software.amazon.event.ruler.MachineComplexityEvaluator;
import tools.jackson.core.JacksonException;

/// Matches records against a trigger's EventBridge patterns. Thread-safe.
public final class EventFilter {
  /// Bounds the time that wildcards can add to each character of a record.
  private static final int COMPLEXITY_MAX = 20;

  /// A pattern compiles to the product of its `$or` alternatives. AWS has the same limit.
  private static final int COMBINATIONS_MAX = 1_000;

  /// Null if every record matches.
  private final @Nullable Machine machine;

  private EventFilter(@Nullable Machine machine) {
    this.machine = machine;
  }

  /// @throws IllegalArgumentException if a pattern is invalid, with the reason as its message
  public static EventFilter of(List<String> patterns) {
    if (patterns.isEmpty()) {
      return new EventFilter(null);
    }
    Machine machine =
        Machine.builder().withAdditionalNameStateReuse(true).withStructuredMatching(true).build();
    for (int i = 0; i < patterns.size(); i++) {
      try {
        if (combinations(JsonTree.read(patterns.get(i))) > COMBINATIONS_MAX) {
          throw new IllegalArgumentException("its $or alternatives have over 1,000 combinations");
        }
        machine.addRule("filter-" + i, patterns.get(i));
      } catch (JacksonException e) {
        throw new IllegalArgumentException("invalid JSON", e);
      } catch (IOException | RuntimeException e) {
        String reason = String.valueOf(e.getMessage()).lines().findFirst().orElse("");
        throw new IllegalArgumentException(reason, e);
      }
    }
    if (machine.evaluateComplexity(new MachineComplexityEvaluator(COMPLEXITY_MAX))
        >= COMPLEXITY_MAX) {
      throw new IllegalArgumentException("it has too many wildcards");
    }
    return new EventFilter(machine);
  }

  private static double combinations(@Nullable Object pattern) {
    double product = 1;
    if (pattern instanceof Map<?, ?> members) {
      for (Map.Entry<?, ?> member : members.entrySet()) {
        product *=
            "$or".equals(member.getKey()) && member.getValue() instanceof List<?> alternatives
                ? alternatives.stream().mapToDouble(EventFilter::combinations).sum()
                : combinations(member.getValue());
      }
    }
    return product;
  }

  /// @param record as passed to the function
  boolean matches(byte[] record) throws IOException {
    try {
      return machine == null || !machine.rulesForJSONEvent(new String(record, UTF_8)).isEmpty();
    } catch (Exception e) {
      throw new IOException("the filter cannot be applied to a record: " + e, e);
    }
  }
}
