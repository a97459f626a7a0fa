package dev.evenkeel.control.trigger;

import dev.evenkeel.data.text.JsonTree;
import dev.evenkeel.platform.text.JsonParsers;
import java.io.IOException;
import java.io.StringWriter;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import software.amazon.event.ruler.Machine;
import software.amazon.event.ruler.MachineComplexityEvaluator;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/// Matches records against a trigger's EventBridge patterns. Thread-safe.
public final class EventFilter {
  public static final int PATTERN_CHARS_MAX = 4_096;

  private static final JsonFactory GENERATORS = new JsonFactory();

  /// Bounds the time that wildcards can add to each character of a record.
  private static final int COMPLEXITY_MAX = 20;

  /// A pattern compiles to the product of its `$or` alternatives. AWS has the same limit.
  private static final int COMBINATIONS_MAX = 1_000;

  /// Null if every record matches.
  private final @Nullable Machine machine;

  /// The names in the patterns, split at dots as the machine does.
  private final Set<String> names = new HashSet<>();

  private EventFilter(@Nullable Machine machine, List<String> patterns) {
    patterns.forEach(pattern -> addNames(JsonTree.read(pattern)));
    this.machine = machine;
  }

  /// @throws IllegalArgumentException if a pattern is invalid, with the reason as its message
  public static EventFilter of(List<String> patterns) {
    if (patterns.isEmpty()) {
      return new EventFilter(null, patterns);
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
    return new EventFilter(machine, patterns);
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
      return machine == null || !machine.rulesForJSONEvent(namedMembers(record)).isEmpty();
    } catch (Exception e) {
      throw new IOException("the filter cannot be applied to a record: " + e, e);
    }
  }

  private void addNames(@Nullable Object pattern) {
    if (pattern instanceof Map<?, ?> members) {
      members.keySet().forEach(name -> names.addAll(parts(String.valueOf(name))));
      members.values().forEach(this::addNames);
    } else if (pattern instanceof List<?> elements) {
      elements.forEach(this::addNames);
    }
  }

  private static List<String> parts(String name) {
    return List.of(name.split("\\.", -1));
  }

  /// Removes the members that no pattern names. The machine's parser rejects long names, and keeps
  /// thousands of others in memory.
  private String namedMembers(byte[] record) {
    StringWriter text = new StringWriter();
    try (JsonParser in = JsonParsers.OF_ITEMS.open(record);
        JsonGenerator out = GENERATORS.createGenerator(ObjectWriteContext.empty(), text)) {
      while (in.nextToken() != null) {
        if (in.hasToken(JsonToken.PROPERTY_NAME)
            && (in.currentName().length() > PATTERN_CHARS_MAX
                || !names.containsAll(parts(in.currentName())))) {
          in.nextToken();
          in.skipChildren();
        } else {
          out.copyCurrentEventExact(in);
        }
      }
    }
    return text.toString();
  }
}
