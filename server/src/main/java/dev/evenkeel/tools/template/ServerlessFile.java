package dev.evenkeel.tools.template;

import static dev.evenkeel.tools.client.JsonText.object;
import static dev.evenkeel.tools.client.Responses.elements;
import static dev.evenkeel.tools.client.Responses.members;
import static dev.evenkeel.tools.client.Responses.text;
import static dev.evenkeel.tools.template.ServerlessVariables.required;
import static dev.evenkeel.tools.template.Trees.at;
import static dev.evenkeel.tools.template.Trees.has;
import static dev.evenkeel.tools.template.Trees.scalar;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.AttributeValue.L;
import dev.evenkeel.data.model.AttributeValue.M;
import dev.evenkeel.data.model.AttributeValue.Null;
import dev.evenkeel.data.model.AttributeValue.S;
import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.tools.client.Responses;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/// Translates a `serverless.yml` to the template that the framework would deploy.
final class ServerlessFile {
  private static final Map<String, String> RENAMED =
      Map.of("arn", "Stream", "batchWindow", "MaximumBatchingWindowInSeconds");

  private ServerlessFile() {}

  static AttributeValue toTemplate(Path file, AttributeValue json, Project project)
      throws SyntaxException {
    ServerlessVariables variables = new ServerlessVariables(file, json, project);
    Map<String, Map<String, AttributeValue>> sections = new HashMap<>();
    Function<String, Map<String, AttributeValue>> section =
        name -> sections.computeIfAbsent(name, _ -> new LinkedHashMap<>());
    for (AttributeValue part : parts(variables.self("resources"))) {
      if (has(part, "extensions")) {
        project.warn(file, "left out resources.extensions");
      }
      for (String name : List.of("Resources", "Parameters", "Conditions", "Mappings", "Outputs")) {
        section.apply(name).putAll(members(required(at(required(part), name))));
      }
    }
    AttributeValue prefix = variables.functionPrefix();
    AttributeValue provider = providerAccess(variables);
    section.apply("Parameters").put("AWS::StackName", object("Default", variables.stackName()));
    for (AttributeValue part : parts(variables.self("functions"))) {
      List<AttributeValue> needed = new ArrayList<>(List.of(part));
      for (AttributeValue function : members(part).values()) {
        needed.add(function);
        needed.addAll(parts(at(function, "events")));
      }
      needed.stream()
          .filter(each -> has(each, Intrinsics.UNRESOLVED))
          .forEach(each ->
              project.warn(
                  file, "left out functions or events: " + text(at(each, Intrinsics.UNRESOLVED))));
      members(part)
          .forEach((name, function) ->
              section
                  .apply("Resources")
                  .put("function:" + name, function(name, function, prefix, provider)));
    }
    addSeeds(file, variables.self("custom"), project);
    Map<String, AttributeValue> template = new HashMap<>();
    sections.forEach((name, all) -> template.put(name, M.of(all)));
    return M.of(template);
  }

  /// A section may be a list of parts from several files.
  private static List<AttributeValue> parts(AttributeValue section) {
    return section instanceof L(var all) ? all : List.of(section);
  }

  private static AttributeValue function(
      String name, AttributeValue function, AttributeValue prefix, AttributeValue provider) {
    Map<String, AttributeValue> events = new LinkedHashMap<>();
    for (AttributeValue event : elements(at(function, "events"))) {
      if (has(event, "stream") && !text(at(event, "stream", "type")).equals("kinesis")) {
        events.put(
            "stream" + (events.size() + 1),
            object("Type", "DynamoDB", "Properties", trigger(at(event, "stream"))));
      }
    }
    AttributeValue deployed =
        has(function, "name")
            ? at(function, "name")
            : object("Fn::Join", List.of(new S("-"), new L(List.of(prefix, new S(name)))));
    return object(
        "Type",
        "AWS::Serverless::Function",
        "Properties",
        object(
            "FunctionName",
            deployed,
            "Events",
            M.of(events),
            "Role",
            role(has(function, "role") || hasStatements(function) ? function : provider),
            "Policies",
            policies(function, provider)));
  }

  /// Returns the provider's settings for roles. Only a test that uses a role reports their errors.
  private static AttributeValue providerAccess(ServerlessVariables variables) {
    Map<String, AttributeValue> access = new HashMap<>();
    try {
      for (String name : List.of("iam", "role", "iamRoleStatements", "iamManagedPolicies")) {
        access.put(name, required(variables.self("provider." + name)));
      }
      return M.of(access);
    } catch (SyntaxException e) {
      return object("role", object(Intrinsics.UNRESOLVED, e.reason()));
    }
  }

  private static boolean hasStatements(AttributeValue owner) {
    return has(owner, "iamRoleStatements") || has(owner, "iam", "role", "statements");
  }

  /// Returns the reference to an existing role, or the null value if the framework creates one.
  private static AttributeValue role(AttributeValue owner) {
    AttributeValue role = has(owner, "role") ? at(owner, "role") : at(owner, "iam", "role");
    if (role instanceof S) {
      return object("Ref", role);
    }
    return members(role).keySet().stream().anyMatch(name -> name.matches("Ref|Fn::.*"))
        ? role
        : Null.INSTANCE;
  }

  /// A function with its own statements has those of the provider only if it inherits them.
  private static List<AttributeValue> policies(AttributeValue function, AttributeValue provider) {
    boolean inherits =
        !hasStatements(function)
            || Responses.isTrue(at(function, "iamRoleStatementsInherit"))
            || Responses.isTrue(at(function, "iam", "inheritStatements"));
    List<AttributeValue> policies = new ArrayList<>();
    for (AttributeValue owner : inherits ? List.of(function, provider) : List.of(function)) {
      policies.add(
          object(
              "Statement",
              List.of(at(owner, "iamRoleStatements"), at(owner, "iam", "role", "statements"))));
      policies.add(at(owner, "iamManagedPolicies"));
      policies.add(at(owner, "iam", "role", "managedPolicies"));
    }
    return policies;
  }

  private static AttributeValue trigger(AttributeValue stream) {
    Map<String, AttributeValue> all =
        new LinkedHashMap<>(
            object("Stream", stream, "BatchSize", 10, "StartingPosition", "TRIM_HORIZON").values());
    members(stream)
        .forEach((name, value) -> {
          switch (name) {
            case "", "type" -> {}
            case "functionResponseType" -> all.put("FunctionResponseTypes", new L(List.of(value)));
            case "filterPatterns" ->
                all.put(
                    "FilterCriteria",
                    object(
                        "Filters",
                        parts(value).stream()
                            .map(pattern -> object("Pattern", object("Fn::ToJsonString", pattern)))
                            .toList()));
            default ->
                all.put(
                    RENAMED.getOrDefault(
                        name, Character.toUpperCase(name.charAt(0)) + name.substring(1)),
                    value);
          }
        });
    return M.of(all);
  }

  /// Adds the files that the plugins for a local DynamoDB load when they start.
  private static void addSeeds(Path file, AttributeValue custom, Project project)
      throws SyntaxException {
    AttributeValue plugin =
        at(custom, has(custom, "serverless-dynamodb") ? "serverless-dynamodb" : "dynamodb");
    AttributeValue selection = required(at(plugin, "start", "seed"));
    List<String> selected =
        selection instanceof Null ? List.of() : List.of(scalar(selection).split(", *", -1));
    for (String category : members(at(plugin, "seed")).keySet()) {
      if (!selected.contains("true") && !selected.contains(category)) {
        project.note(
            file,
            "left out the seed files of '"
                + category
                + "', because start.seed does not select them");
        continue;
      }
      for (AttributeValue source : elements(at(plugin, "seed", category, "sources"))) {
        for (String kind : List.of("sources", "rawsources")) {
          for (AttributeValue path : elements(required(at(source, kind)))) {
            project.addItems(
                new Project.Items(
                    Project.sibling(file, scalar(required(path))),
                    scalar(required(at(source, "table"))),
                    null));
          }
        }
      }
    }
  }
}
