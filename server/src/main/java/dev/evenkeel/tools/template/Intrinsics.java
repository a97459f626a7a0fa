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
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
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
  private final Deployment deployment;

  /// The resources that create nested stacks. Each reference to a parameter searches them.
  private final List<String> nestedStacks;

  private final Budget budget = new Budget();
  private boolean hasReportedName;

  Intrinsics(Path file, AttributeValue template, Project project) {
    this.deployment = new Deployment(file, project);
    this.template = template;
    this.project = project;
    this.nestedStacks =
        members(at(template, "Resources")).keySet().stream()
            .filter(id -> has(template, "Resources", id, "Properties", "TemplateURL"))
            .toList();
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

  /// Evaluates only the outer `Fn::If` and `AWS::NoValue`, so that the rest may stay unresolved.
  AttributeValue branch(AttributeValue value) throws SyntaxException {
    if (has(value, UNRESOLVED) || text(at(value, "Ref")).equals("AWS::NoValue")) {
      return resolve(value);
    }
    return has(value, "Fn::If")
        ? branch(at(value, "Fn::If", holds(at(value, "Fn::If", "0")) ? "1" : "2"))
        : value;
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
      case "Fn::GetStackOutput" ->
          stackOutput(string(at(argument, "StackName")), string(at(argument, "OutputName")));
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
    if (has(template, path) || has(arguments, "3", "DefaultValue")) {
      return resolve(has(template, path) ? at(template, path) : at(arguments, "3", "DefaultValue"));
    }
    int level = List.of(path).lastIndexOf(project.region());
    Set<String> regions =
        level < 2 ? Set.of() : members(at(template, Arrays.copyOf(path, level))).keySet();
    throw new SyntaxException(
        String.join(".", path)
            + " is not defined"
            + (regions.isEmpty() || regions.contains(project.region())
                ? ""
                : "; pass --region " + regions.iterator().next()));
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
      return new S(isQualifiedFunction(name) ? qualifiedArn(name) : nameOf(name));
    }
    String type = text(at(template, "Parameters", name, "Type"));
    @Nullable String value = project.value(name);
    if (value == null && has(template, "Parameters", name)) {
      value = deployedParameter(name);
    }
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
      case "AWS::StackName" -> new S(reportedStackName());
      case "AWS::Region" -> new S(project.region());
      case "AWS::AccountId" -> new S(ACCOUNT);
      case "AWS::Partition" -> new S("aws");
      case "AWS::URLSuffix" -> new S("amazonaws.com");
      default -> throw Project.unresolved(name, name);
    };
  }

  /// Returns the value that the stack's tool or its parent stack passes, or null.
  private @Nullable String deployedParameter(String name) throws SyntaxException {
    for (Intrinsics parent : project.stacks()) {
      for (String id : parent.nestedStacks) {
        AttributeValue passed =
            at(parent.template, "Resources", id, "Properties", "Parameters", name);
        if (!(passed instanceof Null) && equals(parent.nested(id))) {
          return parent.string(passed);
        }
      }
    }
    return deployment.parameter(name);
  }

  /// Returns the stack that a resource creates, or null unless the project has its template.
  @Nullable Intrinsics nested(String id) throws SyntaxException {
    AttributeValue url = at(template, "Resources", id, "Properties", "TemplateURL");
    @Nullable Path file = url instanceof Null ? null : deployment.nestedTemplate(url);
    return project.stacks().stream()
        .filter(stack -> stack.deployment.template().equals(file))
        .findFirst()
        .orElse(null);
  }

  private String stackName() throws SyntaxException {
    AttributeValue known = at(template, "Parameters", "AWS::StackName", "Default");
    String name = known instanceof Null ? deployment.stackName() : string(known);
    return name.isEmpty() ? deployment.defaultStackName() : name;
  }

  private String reportedStackName() throws SyntaxException {
    if (!hasReportedName && deployment.stackName().isEmpty()) {
      hasReportedName = true;
      project.note(
          deployment.template(),
          "the stack is named "
              + stackName()
              + "; to rename it, pass --init-values AWS::StackName=NAME");
    }
    return stackName();
  }

  boolean isQualifiedFunction(String id) {
    return text(at(template, "Resources", id, "Type")).matches("AWS::Lambda::(Alias|Version)");
  }

  /// Returns the ARN of a function's alias or version.
  private String qualifiedArn(String id) throws SyntaxException {
    AttributeValue properties = at(template, "Resources", id, "Properties");
    return functionArn(string(at(properties, "FunctionName")).replaceFirst("^arn:.*:function:", ""))
        + ":"
        + (has(properties, "Name") ? string(at(properties, "Name")) : "1");
  }

  private String functionArn(String name) {
    return "arn:aws:lambda:" + project.region() + ":" + ACCOUNT + ":function:" + name;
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
    // On AWS, a generated name begins with the stack's, so stacks may share a logical ID.
    if (project.stacks().stream().filter(stack -> stack.isUnnamedTable(id)).count() > 1) {
      String qualified = stackName() + "-" + id;
      return Objects.requireNonNullElse(project.value(qualified), qualified);
    }
    return id;
  }

  /// Returns the name of a data stream or a queue.
  private String nameOf(String id, String property) throws SyntaxException {
    @Nullable String given = project.value(id);
    if (given != null) {
      return given;
    }
    AttributeValue name = resolve(at(template, "Resources", id, "Properties", property));
    return name instanceof Null ? id : scalar(name);
  }

  private boolean isUnnamedTable(String id) {
    AttributeValue resource = at(template, "Resources", id);
    try {
      return Template.isTable(text(at(resource, "Type")))
          && !has(resource, "Properties", "TableName")
          && exists(resource);
    } catch (SyntaxException _) {
      // Reading that table reports the error.
      return false;
    }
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
      return new S(functionArn(nameOf(id)));
    }

    @Nullable String given = project.value(path);
    if (given != null) {
      return new S(given);
    }
    if (path.endsWith(".Arn") && type.equals("AWS::Kinesis::Stream")) {
      return new S("arn:aws:kinesis" + prefix + "stream/" + nameOf(id, "Name"));
    }
    if (path.endsWith(".Arn") && type.equals("AWS::SQS::Queue")) {
      return new S("arn:aws:sqs" + prefix + nameOf(id, "QueueName"));
    }
    String prefixOfOutput = id + ".Outputs.";
    @Nullable Intrinsics child = path.startsWith(prefixOfOutput) ? nested(id) : null;
    if (child == null) {
      throw Project.unresolved(path, path);
    }
    return child.output(path.substring(prefixOfOutput.length()), path);
  }

  private AttributeValue stackOutput(String stackName, String output) throws SyntaxException {
    String path = stackName + "." + output;
    @Nullable String given = project.value(path);
    if (given != null) {
      return new S(given);
    }
    for (Intrinsics stack : project.stacks()) {
      if (has(stack.template, "Outputs", output) && stack.stackName().equals(stackName)) {
        return stack.output(output, path);
      }
    }
    throw Project.unresolved("the output " + path, path);
  }

  /// @param path the name under which `--init-values` can set the value
  private AttributeValue output(String name, String path) throws SyntaxException {
    AttributeValue output = at(template, "Outputs", name);
    if (!has(output, "Value") || !exists(output)) {
      throw Project.unresolved("the output " + path, path);
    }
    return resolve(at(output, "Value"));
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
