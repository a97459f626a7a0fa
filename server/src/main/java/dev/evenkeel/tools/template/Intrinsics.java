package dev.evenkeel.tools.template;

import static dev.evenkeel.tools.client.JsonText.object;
import static dev.evenkeel.tools.client.Responses.members;
import static dev.evenkeel.tools.client.Responses.text;
import static dev.evenkeel.tools.template.Trees.at;
import static dev.evenkeel.tools.template.Trees.has;
import static dev.evenkeel.tools.template.Trees.scalar;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.AttributeValue.Bool;
import dev.evenkeel.data.model.AttributeValue.L;
import dev.evenkeel.data.model.AttributeValue.Null;
import dev.evenkeel.data.model.AttributeValue.S;
import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.tools.client.JsonText;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Evaluates CloudFormation's functions in one template. A resource without a name of its own is
/// named by its logical ID, and the ARN of a table or its stream has only that name.
final class Intrinsics {
  /// Stands for a value that could not be computed, with the reason as its argument.
  static final String UNRESOLVED = "Fn::Unresolved";

  static final String ACCOUNT = "000000000000";

  private static final Pattern VARIABLE = Pattern.compile("\\$\\{(!?)([^{}]*+)}");

  private final AttributeValue template;
  private final Project project;
  private final Budget budget = new Budget();

  Intrinsics(AttributeValue template, Project project) {
    this.template = template;
    this.project = project;
  }

  /// Returns the null value for `AWS::NoValue`.
  AttributeValue resolve(AttributeValue value) throws SyntaxException {
    String name = members(value).size() == 1 ? members(value).keySet().iterator().next() : "";
    return budget.nested(() ->
        name.matches("Ref|Condition|Fn::.*")
            ? call(name, at(value, name))
            : Trees.map(value, this::resolve));
  }

  String string(AttributeValue value) throws SyntaxException {
    return scalar(resolve(value));
  }

  /// Whether a resource or an output has no condition, or one that holds.
  boolean exists(AttributeValue part) throws SyntaxException {
    return !has(part, "Condition") || holds(at(part, "Condition"));
  }

  private boolean holds(AttributeValue name) throws SyntaxException {
    AttributeValue condition = at(template, "Conditions", string(name));
    if (condition instanceof Null) {
      throw new SyntaxException("the condition " + string(name) + " is not defined");
    }
    return string(condition).equalsIgnoreCase("true");
  }

  private AttributeValue call(String function, AttributeValue argument) throws SyntaxException {
    AttributeValue first = at(argument, "0");
    AttributeValue second = at(argument, "1");
    return switch (function) {
      case "Ref" -> reference(string(argument));
      case "Fn::GetAtt" ->
          attribute(
              argument instanceof L ? string(first) + "." + string(second) : string(argument));
      case "Fn::Sub" -> substitute(string(argument instanceof L ? first : argument), second);
      case "Fn::Join" -> join(string(first), strings(second));
      case "Fn::Split" -> split(string(second), Pattern.quote(string(first)));
      case "Fn::Select" ->
          require(at(resolve(second), string(first)), "Fn::Select has no element " + string(first));
      case "Fn::FindInMap" -> findInMap(argument);
      case "Fn::ImportValue" -> imported(string(argument));
      case "Fn::ToJsonString" -> new S(JsonText.text(resolve(argument)));
      case "Fn::If" -> resolve(holds(first) ? second : at(argument, "2"));
      case "Condition" -> new Bool(holds(argument));
      case "Fn::Equals" -> new Bool(string(first).equals(string(second)));
      case "Fn::Not" -> new Bool(!strings(argument).contains("true"));
      case "Fn::And" -> new Bool(!strings(argument).contains("false"));
      case "Fn::Or" -> new Bool(strings(argument).contains("true"));
      case UNRESOLVED -> throw new SyntaxException(text(argument));
      default -> throw new SyntaxException(function + " is not supported");
    };
  }

  private static AttributeValue require(AttributeValue value, String problem)
      throws SyntaxException {
    if (value instanceof Null) {
      throw new SyntaxException(problem);
    }
    return value;
  }

  private List<String> strings(AttributeValue list) throws SyntaxException {
    if (!(resolve(list) instanceof L(var values))) {
      throw new SyntaxException("expected a list");
    }
    List<String> all = new ArrayList<>();
    for (AttributeValue each : values) {
      all.add(scalar(each));
    }
    return all;
  }

  private AttributeValue join(String separator, List<String> parts) throws SyntaxException {
    budget.spend((long) separator.length() * parts.size());
    return new S(String.join(separator, parts));
  }

  private static AttributeValue split(String whole, String separator) {
    return new L(Stream.of(whole.split(separator, -1)).<AttributeValue>map(S::new).toList());
  }

  private AttributeValue findInMap(AttributeValue arguments) throws SyntaxException {
    String[] path = {
      "Mappings", string(at(arguments, "0")), string(at(arguments, "1")), string(at(arguments, "2"))
    };
    return resolve(
        has(template, path)
            ? at(template, path)
            : require(
                at(arguments, "3", "DefaultValue"), String.join(".", path) + " is not defined"));
  }

  private AttributeValue substitute(String pattern, AttributeValue variables)
      throws SyntaxException {
    StringBuilder result = new StringBuilder();
    Matcher found = VARIABLE.matcher(pattern);
    while (found.find()) {
      String name = found.group(2).strip();
      AttributeValue value =
          has(variables, name)
              ? at(variables, name)
              : object(name.contains(".") ? "Fn::GetAtt" : "Ref", name);
      found.appendReplacement(
          result,
          Matcher.quoteReplacement(found.group(1).isEmpty() ? string(value) : "${" + name + "}"));
    }
    return new S(found.appendTail(result).toString());
  }

  private AttributeValue reference(String name) throws SyntaxException {
    if (has(template, "Resources", name)) {
      return new S(nameOf(name));
    }
    String type = text(at(template, "Parameters", name, "Type"));
    @Nullable String value = project.value(name);
    // The default of such a parameter is a path in Systems Manager.
    if (value == null
        && has(template, "Parameters", name, "Default")
        && !type.startsWith("AWS::SSM::Parameter::Value")) {
      value = string(at(template, "Parameters", name, "Default"));
    }
    if (value != null) {
      return type.contains("List") ? split(value, ", *") : new S(value);
    }
    return switch (name) {
      case "AWS::NoValue" -> Null.INSTANCE;
      case "AWS::Region" -> new S(project.region());
      case "AWS::AccountId" -> new S(ACCOUNT);
      case "AWS::Partition" -> new S("aws");
      case "AWS::URLSuffix" -> new S("amazonaws.com");
      default -> throw Project.unresolved(name, name);
    };
  }

  /// Returns the name of a table or a function.
  String nameOf(String id) throws SyntaxException {
    @Nullable String given = project.value(id);
    if (given != null) {
      return given;
    }
    for (String property : List.of("TableName", "FunctionName")) {
      AttributeValue name = resolve(at(template, "Resources", id, "Properties", property));
      if (text(name).contains("{{resolve:")) {
        throw Project.unresolved(text(name), id);
      }
      if (!(name instanceof Null)) {
        return scalar(name);
      }
    }
    return id;
  }

  private AttributeValue attribute(String path) throws SyntaxException {
    String id = path.substring(0, Math.max(0, path.indexOf('.')));
    String type = text(at(template, "Resources", id, "Type"));
    String prefix = ":" + project.region() + ":" + ACCOUNT + ":";
    if (path.endsWith("Arn") && Template.isTable(type)) {
      return new S(
          "arn:aws:dynamodb"
              + prefix
              + "table/"
              + nameOf(id)
              + (path.endsWith(".StreamArn") ? "/stream/" : ""));
    }
    if (path.endsWith(".Arn") && type.endsWith("::Function")) {
      return new S("arn:aws:lambda" + prefix + "function:" + nameOf(id));
    }

    @Nullable String given = project.value(path);
    if (given == null) {
      throw Project.unresolved(path, path);
    }
    return new S(given);
  }

  private AttributeValue imported(String name) throws SyntaxException {
    @Nullable String given = project.value(name);
    if (given != null) {
      return new S(given);
    }
    for (Intrinsics stack : project.stacks()) {
      for (AttributeValue output : members(at(stack.template, "Outputs")).values()) {
        if (stack.exports(output, name)) {
          return stack.resolve(at(output, "Value"));
        }
      }
    }
    throw Project.unresolved("the import " + name, name);
  }

  private boolean exports(AttributeValue output, String name) {
    try {
      return string(at(output, "Export", "Name")).equals(name) && exists(output);
    } catch (SyntaxException _) {
      return false;
    }
  }
}
