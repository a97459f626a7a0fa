package dev.evenkeel.tools.template;

import static dev.evenkeel.tools.client.JsonText.object;
import static dev.evenkeel.tools.client.Responses.elements;
import static dev.evenkeel.tools.client.Responses.members;
import static dev.evenkeel.tools.client.Responses.text;
import static dev.evenkeel.tools.template.Trees.at;
import static dev.evenkeel.tools.template.Trees.has;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.AttributeValue.L;
import dev.evenkeel.data.model.AttributeValue.M;
import dev.evenkeel.data.model.AttributeValue.Null;
import dev.evenkeel.data.model.FunctionRole;
import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.tools.client.Responses;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What a project's files define. Call [#read] for each file, and then [#resolve] for each, because
/// a template may import a value from any other.
public final class Project {
  private final Options options;
  private final Parser parser;
  private final Map<Path, Template> templates = new LinkedHashMap<>();
  private final Map<Path, AttributeValue> included = new HashMap<>();
  private final Map<String, Table> tables = new LinkedHashMap<>();
  private final List<Items> items = new ArrayList<>();
  private final List<Trigger> triggers = new ArrayList<>();
  private final List<Destination> destinations = new ArrayList<>();
  private final Set<String> unusedValues;

  /// @param values of parameters and variables, and the names of resources by logical ID
  /// @param functions those that triggers may call
  /// @param notes receives what was created, and what was left out as expected
  /// @param warnings receives other input that was changed or left out
  public record Options(
      String region,
      Map<String, String> values,
      Set<String> functions,
      Consumer<String> notes,
      Consumer<String> warnings) {}

  /// Reads a JSON or YAML file, or a `.env` or TOML file as one string.
  public interface Parser {
    AttributeValue parse(Path file) throws SyntaxException;
  }

  /// @param aliases the other names that its item files may have
  public record Table(Path file, TableDefinition definition, List<String> aliases) {}

  /// @param inline null if the whole file consists of this table's items
  public record Items(Path file, String table, @Nullable List<AttributeValue> inline) {}

  /// @param specification the members of `KinesisStreamSpecification`
  public record Destination(Path file, String table, Map<String, AttributeValue> specification) {}

  /// @param options members of CreateEventSourceMapping
  public record Trigger(
      Path file, String table, String function, Map<String, AttributeValue> options) {}

  public Project(Options options, Parser parser) {
    this.options = options;
    this.parser = parser;
    this.unusedValues = new TreeSet<>(options.values.keySet());
  }

  /// Returns false if the content is not a definition of any known form.
  public boolean read(Path file, AttributeValue json) throws SyntaxException {
    if (has(json, "service")
        && Stream.of("provider", "resources", "functions").anyMatch(name -> has(json, name))) {
      templates.put(file, new Template(file, ServerlessFile.toTemplate(file, json, this), this));
    } else if (at(json, "Resources") instanceof M) {
      templates.put(file, new Template(file, json, this));
    } else if (members(json).values().stream()
        .anyMatch(each -> Template.isTable(text(at(each, "Type"))))) {
      templates.put(file, new Template(file, object("Resources", json), this));
    } else if (at(json, "DataModel") instanceof L(var model)) {
      for (AttributeValue table : model) {
        WorkbenchModel.read(file, table, this);
      }
    } else {
      return readRequests(file, json);
    }
    return true;
  }

  private boolean readRequests(Path file, AttributeValue json) throws SyntaxException {
    List<AttributeValue> all =
        Stream.of(json, at(json, "tables"), at(json, "Tables"))
            .filter(L.class::isInstance)
            .findFirst()
            .map(Responses::elements)
            .orElse(List.of(json))
            .stream()
            .map(each -> has(each, "Properties") ? at(each, "Properties") : each)
            .toList();
    if (all.stream()
        .flatMap(each -> Stream.of(each, at(each, "Table"), at(each, "TableDescription")))
        .noneMatch(each -> has(each, "KeySchema") || has(each, "AttributeDefinitions"))) {
      return false;
    }
    for (AttributeValue each : all) {
      Map<String, AttributeValue> request = new LinkedHashMap<>(members(each));
      List<AttributeValue> data = elements(request.remove("data"));
      addItems(new Items(file, addTable(file, M.of(request), List.of(), Set.of()), data));
    }
    return true;
  }

  /// Adds the resources of a file, if it is a template.
  public void resolve(Path file) throws SyntaxException {
    if (templates.containsKey(file)) {
      templates.get(file).read();
    }
  }

  public boolean hasTemplate() {
    return !templates.isEmpty();
  }

  /// Whether a definition refers to the file, which then has no meaning of its own.
  public boolean refersTo(Path file) {
    return included.containsKey(file) || items.stream().anyMatch(each -> each.file.equals(file));
  }

  public Collection<Table> tables() {
    return tables.values();
  }

  public List<Items> items() {
    return items;
  }

  public List<Trigger> triggers() {
    return triggers;
  }

  public List<FunctionRole> roles() {
    return templates.values().stream().flatMap(each -> each.roles().stream()).toList();
  }

  public List<Destination> destinations() {
    return destinations;
  }

  public Set<String> unusedValues() {
    return unusedValues;
  }

  /// Returns the table's name.
  ///
  /// @param leftOut the properties that the caller has removed
  String addTable(Path file, AttributeValue request, List<String> aliases, Set<String> leftOut)
      throws SyntaxException {
    Set<String> all = new TreeSet<>(leftOut);
    TableDefinition table = TableDefinition.of(request, all::add);
    @Nullable Table other = tables.putIfAbsent(table.name(), new Table(file, table, aliases));
    if (other != null) {
      throw new SyntaxException(
          "table "
              + table.name()
              + " is also defined in "
              + other.file
              + "; pass only one of these files");
    }
    reportLeftOut(file, "table " + table.name(), all);
    return table.name();
  }

  public void addItems(Items more) {
    items.add(more);
  }

  void addDestination(Destination destination) {
    destinations.add(destination);
  }

  void addTrigger(Trigger trigger) {
    triggers.add(trigger);
  }

  /// Returns the content of a file that another refers to, or the null value if it is missing.
  AttributeValue include(Path from, String path) throws SyntaxException {
    Path file = sibling(from, path);
    try {
      if (!included.containsKey(file) && Files.exists(file)) {
        included.put(file, parser.parse(file));
      }
    } catch (SyntaxException e) {
      throw new SyntaxException(file + ": " + e.reason());
    }
    return included.getOrDefault(file, Null.INSTANCE);
  }

  static Path sibling(Path file, String path) throws SyntaxException {
    try {
      return file.resolveSibling(path).normalize();
    } catch (InvalidPathException e) {
      throw new SyntaxException("invalid path: " + e.getReason());
    }
  }

  List<Intrinsics> stacks() {
    return templates.values().stream().map(each -> each.intrinsics).toList();
  }

  @Nullable String value(String name) {
    unusedValues.remove(name);
    return options.values.get(name);
  }

  static SyntaxException unresolved(String what, String name) {
    return new SyntaxException(
        "cannot resolve " + what + "; pass --init-values '" + name + "=VALUE'");
  }

  String region() {
    return options.region;
  }

  Set<String> functions() {
    return options.functions;
  }

  void reportLeftOut(Path file, String owner, Set<String> properties) {
    if (!properties.isEmpty()) {
      warn(file, owner + ": left out " + String.join(", ", properties));
    }
  }

  public void note(Path file, String message) {
    options.notes.accept(file + ": " + message);
  }

  public void warn(Path file, String message) {
    options.warnings.accept(file + ": " + message);
  }
}
