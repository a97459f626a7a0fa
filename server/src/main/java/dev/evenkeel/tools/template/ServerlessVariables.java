package dev.evenkeel.tools.template;

import static dev.evenkeel.tools.client.JsonText.object;
import static dev.evenkeel.tools.client.Responses.text;
import static dev.evenkeel.tools.template.Trees.at;
import static dev.evenkeel.tools.template.Trees.has;
import static dev.evenkeel.tools.template.Trees.scalar;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.AttributeValue.Bool;
import dev.evenkeel.data.model.AttributeValue.Null;
import dev.evenkeel.data.model.AttributeValue.S;
import dev.evenkeel.data.text.SyntaxException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Resolves the `${source:address, fallback}` variables of a `serverless.yml`. A string that cannot
/// be resolved becomes [Intrinsics#UNRESOLVED], so that it fails only where it is needed.
final class ServerlessVariables {
  /// Leaves the variables of `Fn::Sub` alone.
  private static final Pattern START = Pattern.compile("\\$\\{\\s*+[a-z]\\w*+(\\(|:(?!:))");

  private static final Pattern FILE =
      Pattern.compile("file\\(['\"]?([^()'\"]+\\.(?:json|ya?ml))['\"]?\\):?(.*)");

  private final Path file;
  private final AttributeValue root;
  private final Project project;
  private final Budget budget = new Budget();

  /// The addresses of the `self` variables that are being resolved.
  private final Set<String> open = new HashSet<>();

  ServerlessVariables(Path file, AttributeValue root, Project project) {
    this.file = file;
    this.root = root;
    this.project = project;
  }

  /// Returns a resolved part of the file, or the null value.
  AttributeValue self(String address) throws SyntaxException {
    if (!open.add(address)) {
      throw new SyntaxException("${self:" + address + "} refers to itself");
    }
    try {
      return find(root, address);
    } finally {
      open.remove(address);
    }
  }

  private AttributeValue find(AttributeValue document, String address) throws SyntaxException {
    AttributeValue value = document;
    for (String name : address.isEmpty() ? new String[0] : address.split("\\.", -1)) {
      value = at(value instanceof S(String string) ? lookUp(string) : value, name);
    }
    return resolve(value);
  }

  /// Expands a string that stands for a whole section. A file stays unresolved, because its values
  /// may refer to each other.
  private AttributeValue lookUp(String string) throws SyntaxException {
    Matcher included = FILE.matcher(string.replaceFirst("^\\$\\{([^$,]*)}$", "$1"));
    return included.matches()
        ? at(
            include(included.group(1)),
            Stream.of(included.group(2).split("\\.", -1))
                .filter(name -> !name.isEmpty())
                .toArray(String[]::new))
        : required(expand(string));
  }

  private AttributeValue include(String path) throws SyntaxException {
    return project.include(file, path);
  }

  private AttributeValue resolve(AttributeValue value) throws SyntaxException {
    return budget.nested(() -> {
      if (!(value instanceof S(String string))) {
        return Trees.map(value, this::resolve);
      }
      try {
        return expand(string);
      } catch (SyntaxException e) {
        return object(Intrinsics.UNRESOLVED, e.reason());
      }
    });
  }

  static AttributeValue required(AttributeValue value) throws SyntaxException {
    if (has(value, Intrinsics.UNRESOLVED)) {
      throw new SyntaxException(text(at(value, Intrinsics.UNRESOLVED)));
    }
    return value;
  }

  private AttributeValue expand(String string) throws SyntaxException {
    StringBuilder result = new StringBuilder();
    Matcher start = START.matcher(string);
    int from = 0;
    while (start.find(from)) {
      List<String> choices = new ArrayList<>();
      int end = split(string, start.start() + 2, choices);
      AttributeValue value = budget.nested(() -> choose(choices));
      if (start.start() == 0 && end == string.length()) {
        return value;
      }
      result.append(string, from, start.start()).append(scalar(value));
      from = end;
    }
    return new S(result.append(string, from, string.length()).toString());
  }

  /// Collects a variable's source and fallbacks, and returns the offset after its closing brace.
  private int split(String string, int start, List<String> choices) throws SyntaxException {
    int depth = 0;
    char quote = 0;
    int from = start;
    for (int to = start; to < string.length(); to++) {
      char next = string.charAt(to);
      budget.spend(1);
      if (quote != 0) {
        quote = next == quote ? 0 : quote;
      } else if (next == '\'' || next == '"') {
        quote = next;
      } else if (depth == 0 && (next == ',' || next == '}')) {
        choices.add(string.substring(from, to).strip());
        from = to + 1;
        if (next == '}') {
          return from;
        }
      } else {
        depth += next == '{' ? 1 : next == '}' ? -1 : 0;
      }
    }
    throw new SyntaxException("a variable has no closing brace");
  }

  private AttributeValue choose(List<String> choices) throws SyntaxException {
    for (String choice : choices) {
      AttributeValue value;
      if (choice.matches("'.*'|\".*\"")) {
        value = expand(choice.substring(1, choice.length() - 1));
      } else if (choice.matches("-?[\\d.]+|true|false|\\$.*")) {
        value = expand(choice);
      } else if (choice.equals("null")) {
        return Null.INSTANCE;
      } else {
        value = required(source(scalar(expand(choice))));
      }
      if (!(value instanceof Null)) {
        return value;
      }
    }
    String first = scalar(expand(choices.getFirst()));
    if (first.startsWith("file(")) {
      throw new SyntaxException(
          "cannot resolve ${" + first + "}: the file or its member does not exist");
    }
    throw Project.unresolved("${" + first + "}", settingName(first));
  }

  private static String settingName(String variable) {
    return variable.replaceFirst("^(opt|env|param):", "");
  }

  /// Returns the null value if the variable is not set, or would need AWS.
  private AttributeValue source(String variable) throws SyntaxException {
    @Nullable String given = project.value(settingName(variable));
    if (given != null) {
      return new S(given);
    }
    Matcher included = FILE.matcher(variable);
    if (included.matches()) {
      return find(include(included.group(1)), included.group(2));
    }
    String address = variable.substring(variable.indexOf(':') + 1);
    return switch (variable) {
      case "sls:stage", "self:provider.stage" -> new S(provider("stage", "dev"));
      case "aws:region", "self:provider.region" -> new S(provider("region", "us-east-1"));
      case "aws:accountId" -> new S(Intrinsics.ACCOUNT);
      case "self:service", "self:service.name" ->
          self(has(root, "service", "name") ? "service.name" : "service");
      case String _ when variable.startsWith("self:") -> self(address);
      case String _ when variable.startsWith("param:") -> parameter(address);
      case String _ when variable.startsWith("env:") -> environment(address);
      case String _ when variable.startsWith("strToBool(") ->
          new Bool(variable.matches("(?i).*\\(['\"]?(true|1)['\"]?\\)"));
      case String _ when variable.startsWith("file(") ->
          throw new SyntaxException(
              "${"
                  + variable
                  + "} is not JSON or YAML, and code is not run; use the output of 'serverless print'");
      default -> Null.INSTANCE;
    };
  }

  private AttributeValue environment(String name) throws SyntaxException {
    @Nullable String value = System.getenv(name);
    if (value != null) {
      return new S(value);
    }
    if (at(root, "useDotenv").equals(new Bool(false))) {
      return Null.INSTANCE;
    }
    // The stage may itself come from a variable.
    String stage = open.contains("provider.stage") ? "dev" : provider("stage", "dev");
    Matcher line =
        Pattern.compile(
                "(?m)^(?:export )?"
                    + Pattern.quote(name)
                    + " *= *(?:(['\"])(.*?)\\1|([^#\\r\\n]*))")
            .matcher(text(include(".env." + stage)) + "\n" + text(include(".env")));
    return line.find()
        ? new S(line.group(1) == null ? line.group(3).strip() : line.group(2))
        : Null.INSTANCE;
  }

  private String provider(String name, String otherwise) throws SyntaxException {
    @Nullable String given = project.value(name);
    AttributeValue value = given == null ? required(self("provider." + name)) : new S(given);
    return value instanceof Null ? otherwise : scalar(value);
  }

  private AttributeValue parameter(String name) throws SyntaxException {
    for (String stage : List.of(provider("stage", "dev"), "default")) {
      for (String section : List.of("stages." + stage + ".params.", "params." + stage + ".")) {
        AttributeValue value = self(section + name);
        if (!(value instanceof Null)) {
          return value;
        }
      }
    }
    return Null.INSTANCE;
  }

  AttributeValue stackName() throws SyntaxException {
    AttributeValue given = self("provider.stackName");
    return given instanceof Null ? functionPrefix() : given;
  }

  /// Returns the start of the functions' default names, which ignore `provider.stackName`.
  AttributeValue functionPrefix() throws SyntaxException {
    return resolve(new S("${self:service}-${sls:stage}"));
  }
}
