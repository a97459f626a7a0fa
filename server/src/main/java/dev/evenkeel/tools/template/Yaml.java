package dev.evenkeel.tools.template;

import static dev.evenkeel.tools.client.JsonText.object;
import static dev.evenkeel.tools.client.Responses.members;
import static dev.evenkeel.tools.client.Responses.objects;
import static dev.evenkeel.tools.client.Responses.text;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.AttributeValue.Bool;
import dev.evenkeel.data.model.AttributeValue.L;
import dev.evenkeel.data.model.AttributeValue.M;
import dev.evenkeel.data.model.AttributeValue.Null;
import dev.evenkeel.data.model.AttributeValue.S;
import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.tools.client.DynamoJson;
import dev.evenkeel.tools.client.JsonText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.MappingStartEvent;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.events.SequenceStartEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/// Converts YAML to the values of its JSON form. A tag such as `!Sub` becomes CloudFormation's long
/// form.
public final class Yaml {
  private static final int CHARS_MAX = 3 << 20;
  private static final int QUOTED_HYPHENS_MAX = 32;
  private static final int WARNINGS_MAX = 10;
  private static final Set<String> TEXT_SECTIONS = Set.of("Parameters", "Mappings", "Conditions");
  private static final String MERGE = "<<";
  private static final Set<String> NULLS = Set.of("", "~", "null", "Null", "NULL");

  private final Iterator<Event> events;
  private final Budget budget = new Budget();
  private final Map<String, Anchored> anchors = new HashMap<>();
  private final List<String> warnings = new ArrayList<>();
  private int line;

  /// The number of collections around the current value.
  private int depth;

  /// Whether the current value may become part of a name, so that `1.10` must not become `1.1`.
  private boolean keepsText;

  private record Anchored(AttributeValue value, long chars) {}

  private Yaml(String text) {
    events =
        new Parse(LoadSettings.builder().setCodePointLimit(CHARS_MAX).build())
            .parseString(text)
            .iterator();
  }

  /// Returns a list if the text has several documents, or none.
  public static AttributeValue parse(String text, Consumer<String> warnings)
      throws SyntaxException {
    if (text.length() > CHARS_MAX) {
      throw new SyntaxException("a YAML file can have at most 3 MB");
    }
    StringBuilder source = new StringBuilder(text);
    for (int quoted = 0; ; quoted++) {
      Yaml yaml = new Yaml(source.toString());
      try {
        AttributeValue content = yaml.documents();
        yaml.warnings.forEach(warnings);
        return content;
      } catch (MarkedYamlEngineException e) {
        if (quoted == QUOTED_HYPHENS_MAX || !quoteHyphen(source, e.getProblemMark())) {
          throw new SyntaxException(
              "line " + lineOf(e.getProblemMark()) + ": invalid YAML: " + e.getProblem());
        }
      } catch (YamlEngineException | SyntaxException e) {
        throw new SyntaxException("line " + Math.max(1, yaml.line) + ": " + e.getMessage());
      }
    }
  }

  private AttributeValue documents() throws SyntaxException {
    List<AttributeValue> documents = new ArrayList<>();
    while (events.hasNext()) {
      if (events.next() instanceof NodeEvent first) {
        documents.add(value(first));
      }
    }
    return documents.size() == 1 ? documents.getFirst() : new L(documents);
  }

  /// AWS's tools read YAML 1.1, in which the hyphen of `!Join [-, …]` is a string. YAML 1.2 rejects
  /// it. Returns false if the error has another cause.
  private static boolean quoteHyphen(StringBuilder source, Optional<Mark> error) {
    int points = error.map(Mark::getIndex).orElse(Integer.MAX_VALUE);
    if (points >= source.codePointCount(0, source.length()) - 1) {
      return false;
    }
    int at = source.offsetByCodePoints(0, points);
    boolean isBare = source.substring(at, at + 2).matches("-[,\\]}]");
    if (isBare) {
      source.replace(at, at + 1, "'-'");
    }
    return isBare;
  }

  private static int lineOf(Optional<Mark> mark) {
    return mark.map(Mark::getLine).orElse(0) + 1;
  }

  private AttributeValue value(NodeEvent first) throws SyntaxException {
    line = lineOf(first.getStartMark());
    if (first instanceof AliasEvent alias) {
      @Nullable Anchored anchored = anchors.get(alias.getAlias().getValue());
      if (anchored == null) {
        throw new SyntaxException("no complete value has the anchor &" + alias.getAlias());
      }
      budget.spend(anchored.chars);
      return anchored.value;
    }
    long before = budget.spent();
    AttributeValue value =
        budget.nested(() ->
            switch (first) {
              case ScalarEvent scalar ->
                  tagged(
                      scalar.getTag(),
                      scalar.isPlain() && scalar.getTag().isEmpty()
                          ? plain(scalar.getValue())
                          : new S(scalar.getValue()));
              case MappingStartEvent start ->
                  tagged(start.getTag(), inside(start.getTag(), this::mapping));
              default -> {
                Optional<String> tag = ((SequenceStartEvent) first).getTag();
                yield tagged(tag, inside(tag, this::sequence));
              }
            });
    first
        .getAnchor()
        .ifPresent(
            name -> anchors.put(name.getValue(), new Anchored(value, budget.spent() - before)));
    return value;
  }

  /// Reads the content of a collection.
  private AttributeValue inside(Optional<String> tag, Budget.Step content) throws SyntaxException {
    boolean before = keepsText;
    keepsText |= tag.filter(name -> !name.equals("!ToJsonString")).isPresent();
    depth++;
    AttributeValue value = content.run();
    depth--;
    keepsText = before;
    return value;
  }

  /// Keeps the text of a number such as `007`, which may be a part of a name.
  private AttributeValue plain(String scalar) {
    if (scalar.matches("(?i)true|false")) {
      return new Bool(Boolean.parseBoolean(scalar));
    }
    if (scalar.matches("-?(0|[1-9]\\d*)(\\.\\d+)?([eE][-+]?\\d+)?")) {
      @Nullable AttributeValue number = DynamoJson.number(scalar);
      return number == null || (keepsText && !JsonText.text(number).equals(scalar))
          ? new S(scalar)
          : number;
    }
    return NULLS.contains(scalar) ? Null.INSTANCE : new S(scalar);
  }

  private static AttributeValue tagged(Optional<String> given, AttributeValue value)
      throws SyntaxException {
    String tag = given.orElse("");
    if (tag.endsWith(":binary")) {
      throw new SyntaxException("!!binary is not supported; use DynamoDB JSON for binary values");
    }
    if (!tag.matches("!\\w+")) {
      return value;
    }
    return object((tag.matches("!(Ref|Condition)") ? "" : "Fn::") + tag.substring(1), value);
  }

  private AttributeValue sequence() throws SyntaxException {
    List<AttributeValue> all = new ArrayList<>();
    while (events.next() instanceof NodeEvent first) {
      all.add(value(first));
    }
    return new L(all);
  }

  private AttributeValue mapping() throws SyntaxException {
    Map<String, AttributeValue> all = new LinkedHashMap<>();
    while (events.next() instanceof NodeEvent key) {
      AttributeValue parsed = value(key);
      String name = key instanceof ScalarEvent scalar ? scalar.getValue() : Trees.scalar(parsed);
      if (all.containsKey(name) && warnings.size() < WARNINGS_MAX) {
        warnings.add("line " + line + ": duplicate key '" + name + "'; its last value is used");
      }
      boolean before = keepsText;
      keepsText |= (depth == 1 && TEXT_SECTIONS.contains(name)) || name.matches("Fn::(?!ToJson).*");
      all.put(name, value((NodeEvent) events.next()));
      keepsText = before;
    }
    @Nullable AttributeValue merged = all.remove(MERGE);
    members(merged).forEach(all::putIfAbsent);
    objects(merged).forEach(each -> each.forEach(all::putIfAbsent));
    return M.of(all);
  }
}
