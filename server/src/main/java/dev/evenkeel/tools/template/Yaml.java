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
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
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
  private static final String MERGE = "<<";
  private static final Set<String> NULLS = Set.of("", "~", "null", "Null", "NULL");

  private final Iterator<Event> events;
  private final Budget budget = new Budget();
  private final Map<String, Anchored> anchors = new HashMap<>();
  private int line;

  private record Anchored(AttributeValue value, long chars) {}

  private Yaml(String text) {
    events =
        new Parse(LoadSettings.builder().setCodePointLimit(CHARS_MAX).build())
            .parseString(text)
            .iterator();
  }

  /// Returns a list if the text has several documents, or none.
  public static AttributeValue parse(String text) throws SyntaxException {
    if (text.length() > CHARS_MAX) {
      throw new SyntaxException("a YAML file can have at most 3 MB");
    }
    Yaml yaml = new Yaml(text);
    List<AttributeValue> documents = new ArrayList<>();
    try {
      while (yaml.events.hasNext()) {
        if (yaml.events.next() instanceof NodeEvent first) {
          documents.add(yaml.value(first));
        }
      }
    } catch (MarkedYamlEngineException e) {
      throw new SyntaxException(
          "line " + lineOf(e.getProblemMark()) + ": invalid YAML: " + e.getProblem());
    } catch (YamlEngineException | SyntaxException e) {
      throw new SyntaxException("line " + Math.max(1, yaml.line) + ": " + e.getMessage());
    }
    return documents.size() == 1 ? documents.getFirst() : new L(documents);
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
              case MappingStartEvent start -> tagged(start.getTag(), mapping());
              default -> tagged(((SequenceStartEvent) first).getTag(), sequence());
            });
    first
        .getAnchor()
        .ifPresent(
            name -> anchors.put(name.getValue(), new Anchored(value, budget.spent() - before)));
    return value;
  }

  /// Keeps the text of a number such as `007`, which may be a part of a name.
  private static AttributeValue plain(String scalar) {
    if (scalar.matches("(?i)true|false")) {
      return new Bool(Boolean.parseBoolean(scalar));
    }
    if (scalar.matches("-?(0|[1-9]\\d*)(\\.\\d+)?([eE][-+]?\\d+)?")) {
      return Objects.requireNonNullElse(DynamoJson.number(scalar), new S(scalar));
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
      if (all.containsKey(name)) {
        throw new SyntaxException("duplicate key '" + name + "'");
      }
      all.put(name, value((NodeEvent) events.next()));
    }
    @Nullable AttributeValue merged = all.remove(MERGE);
    members(merged).forEach(all::putIfAbsent);
    objects(merged).forEach(each -> each.forEach(all::putIfAbsent));
    return M.of(all);
  }
}
