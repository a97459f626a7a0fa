package dev.evenkeel.tools.template;

import static dev.evenkeel.tools.client.JsonText.object;
import static dev.evenkeel.tools.client.Responses.members;
import static dev.evenkeel.tools.client.Responses.text;
import static dev.evenkeel.tools.template.Trees.at;
import static dev.evenkeel.tools.template.Trees.has;
import static dev.evenkeel.tools.template.Trees.only;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.AttributeValue.L;
import dev.evenkeel.data.model.AttributeValue.M;
import dev.evenkeel.data.model.AttributeValue.Null;
import dev.evenkeel.data.model.AttributeValue.S;
import dev.evenkeel.data.model.FunctionRole;
import dev.evenkeel.data.text.SyntaxException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Finds the tables and triggers in a template of CloudFormation or SAM.
final class Template {
  private static final String SIMPLE_TABLE = "AWS::Serverless::SimpleTable";
  private static final String GLOBAL_TABLE = "AWS::DynamoDB::GlobalTable";
  private static final String KINESIS = "KinesisStreamSpecification";
  private static final String ON_FAILURE = "DestinationConfig";
  private static final List<String> STACKS =
      List.of("AWS::CloudFormation::Stack", "AWS::Serverless::Application");
  private static final Pattern STREAM_ARN = Pattern.compile("arn:[^/]*:table/([^/]+)/stream/.*");

  private static final List<String> TABLE_PROPERTIES =
      List.of(
          "AttributeDefinitions",
          "KeySchema",
          "BillingMode",
          "ProvisionedThroughput",
          "OnDemandThroughput",
          "LocalSecondaryIndexes",
          "GlobalSecondaryIndexes",
          "VectorIndexes",
          "StreamSpecification",
          TableDefinition.EXPIRY,
          "TableClass",
          "DeletionProtectionEnabled",
          "PrimaryKey");
  private static final List<String> TRIGGER_PROPERTIES =
      List.of(
          "Enabled",
          "StartingPosition",
          "BatchSize",
          "MaximumBatchingWindowInSeconds",
          "ParallelizationFactor",
          "MaximumRetryAttempts",
          "MaximumRecordAgeInSeconds",
          "BisectBatchOnFunctionError",
          "FunctionResponseTypes",
          "FilterCriteria",
          "TumblingWindowInSeconds");

  final Path file;
  final Intrinsics intrinsics;
  private final AttributeValue resources;
  private final Project project;

  Template(Path file, AttributeValue json, Project project) {
    this.file = file;
    this.resources = at(json, "Resources");
    this.project = project;
    this.intrinsics = new Intrinsics(file, json, project);
  }

  static boolean isTable(String type) {
    return List.of("AWS::DynamoDB::Table", SIMPLE_TABLE, GLOBAL_TABLE).contains(type);
  }

  /// Adds the template's tables and triggers to the project.
  void read() throws SyntaxException {
    Set<String> others = new TreeSet<>();
    for (String id : members(resources).keySet()) {
      AttributeValue resource = at(resources, id);
      String type = text(at(resource, "Type"));
      try {
        if (isTable(type)) {
          readTable(id, type, resource);
        } else if (type.equals("AWS::Lambda::EventSourceMapping")) {
          readTrigger(
              id, resource, at(resource, "Properties", "FunctionName"), at(resource, "Properties"));
        } else if (type.equals("AWS::Serverless::Function")) {
          readEvents(id, resource);
        } else if (type.isEmpty() || (STACKS.contains(type) && intrinsics.nested(id) == null)) {
          project.warn(
              file,
              "left out "
                  + id
                  + ", which may define tables: "
                  + (has(resource, Intrinsics.UNRESOLVED)
                      ? text(at(resource, Intrinsics.UNRESOLVED))
                      : "nested templates and macros are not expanded"));
        } else if (!STACKS.contains(type)) {
          others.add(type);
        }
      } catch (SyntaxException e) {
        throw new SyntaxException(id + ": " + e.reason());
      }
    }
    if (!others.isEmpty()) {
      project.note(file, "left out the resources of type " + String.join(", ", others));
    }
  }

  /// Returns the roles of the template's functions.
  List<FunctionRole> roles() {
    return members(resources).keySet().stream()
        .filter(id -> text(at(resources, id, "Type")).matches("AWS::(Serverless|Lambda)::Function"))
        .map(id -> new RoleReader(resources, intrinsics).read(id, functionNames(object("Ref", id))))
        .toList();
  }

  /// Returns the logical ID in a `Ref` or `Fn::GetAtt`, or an empty string for any other value.
  static String target(AttributeValue value) {
    AttributeValue target = has(value, "Ref") ? at(value, "Ref") : at(value, "Fn::GetAtt");
    return text(target instanceof L ? at(target, "0") : target).replaceFirst("\\..*", "");
  }

  private void readTable(String id, String type, AttributeValue resource) throws SyntaxException {
    if (!intrinsics.exists(resource)) {
      project.note(file, "left out table " + id + ", because its condition is false");
      return;
    }
    Map<String, AttributeValue> rest = new LinkedHashMap<>(members(at(resource, "Properties")));
    if (type.equals(GLOBAL_TABLE)) {
      rest.putAll(
          only(
              members(at(resource, "Properties", "Replicas", "0")),
              "DeletionProtectionEnabled",
              "TableClass",
              KINESIS,
              "Tags"));
      // Its capacity would depend on auto scaling, and is reported as left out.
      rest.put("BillingMode", new S("PAY_PER_REQUEST"));
    }
    Map<String, AttributeValue> stream =
        new LinkedHashMap<>(members(rest.get("StreamSpecification")));
    @Nullable AttributeValue policy = stream.remove("ResourcePolicy");
    if (policy != null) {
      rest.put("StreamSpecification", M.of(stream));
      rest.put("ResourcePolicy", policy);
    }
    Map<String, AttributeValue> request = take(rest, TABLE_PROPERTIES);
    rest.remove("TableName");
    request.put("TableName", new S(intrinsics.nameOf(id)));
    takeOptional(rest, "Tags", request);
    Map<String, AttributeValue> kinesis = new HashMap<>();
    takeOptional(rest, KINESIS, kinesis);
    if (type.equals(SIMPLE_TABLE)) {
      expandSimpleTable(request);
    }

    members(resource)
        .forEach((name, value) -> {
          if (!name.matches("Type|Properties|Condition|DependsOn|Metadata|Connectors|\\w+Policy")) {
            rest.put(name + " (outside Properties)", value);
          }
        });
    String table = project.addTable(file, M.of(request), names(id), rest.keySet());
    if (kinesis.containsKey(KINESIS)) {
      project.addDestination(new Project.Destination(file, table, members(kinesis.get(KINESIS))));
    }
  }

  /// Removes some properties, and returns their values.
  private Map<String, AttributeValue> take(Map<String, AttributeValue> from, List<String> names)
      throws SyntaxException {
    if (from.containsKey(Intrinsics.UNRESOLVED)) {
      throw new SyntaxException(text(from.get(Intrinsics.UNRESOLVED)));
    }
    Map<String, AttributeValue> taken = new LinkedHashMap<>();
    for (String name : names) {
      try {
        taken.put(name, intrinsics.resolve(from.getOrDefault(name, Null.INSTANCE)));
      } catch (SyntaxException e) {
        throw new SyntaxException(name + ": " + e.reason());
      }
      from.remove(name);
    }
    taken.values().removeIf(Null.class::isInstance);
    return taken;
  }

  /// Moves a property if it can be resolved.
  private void takeOptional(
      Map<String, AttributeValue> from, String name, Map<String, AttributeValue> to) {
    try {
      to.putAll(take(from, List.of(name)));
    } catch (SyntaxException _) {
      // The property stays among those that are reported as left out.
    }
  }

  private static void expandSimpleTable(Map<String, AttributeValue> request) {
    AttributeValue key =
        Objects.requireNonNullElse(
            request.remove("PrimaryKey"), object("Name", "id", "Type", "String"));
    String type = text(at(key, "Type")).replaceFirst("^(S)tring$|^(N)umber$|^(B)inary$", "$1$2$3");
    List<M> tags =
        members(request.remove("Tags")).entrySet().stream()
            .map(tag -> object("Key", tag.getKey(), "Value", tag.getValue()))
            .toList();
    request.putAll(
        object(
                "AttributeDefinitions",
                List.of(object("AttributeName", at(key, "Name"), "AttributeType", type)),
                "KeySchema",
                List.of(object("AttributeName", at(key, "Name"), "KeyType", "HASH")),
                "Tags",
                tags.isEmpty() ? Null.INSTANCE : tags,
                "BillingMode",
                request.containsKey("ProvisionedThroughput") ? "PROVISIONED" : "PAY_PER_REQUEST")
            .values());
  }

  /// Returns a logical ID, and the name that remains without the hash that CDK adds.
  private static List<String> names(String id) {
    return List.of(id.replaceFirst("(?<=.)[0-9A-F]{8}$", ""), id);
  }

  private void readEvents(String id, AttributeValue function) throws SyntaxException {
    for (Map.Entry<String, AttributeValue> event :
        members(at(function, "Properties", "Events")).entrySet()) {
      if (text(at(event.getValue(), "Type")).equals("DynamoDB")) {
        readTrigger(
            id + "." + event.getKey(),
            function,
            object("Ref", id),
            at(event.getValue(), "Properties"));
      }
    }
  }

  private void readTrigger(
      String id, AttributeValue resource, AttributeValue function, AttributeValue properties)
      throws SyntaxException {
    List<String> names = functionNames(function);
    Optional<String> configured = names.stream().filter(project.functions()::contains).findFirst();
    if (configured.isEmpty()) {
      project.note(
          file,
          "left out trigger "
              + id
              + "; to create it, pass --functions "
              + names.stream().findFirst().orElse("NAME")
              + "=URL");
      return;
    }
    if (!intrinsics.exists(resource)) {
      project.note(file, "left out trigger " + id + ", because its condition is false");
      return;
    }
    Map<String, AttributeValue> rest = new LinkedHashMap<>(members(properties));
    Map<String, AttributeValue> source = new HashMap<>();
    String member = rest.containsKey("Stream") ? "Stream" : "EventSourceArn";
    takeOptional(rest, member, source);
    Matcher stream = STREAM_ARN.matcher(text(source.get(member)));
    if (!stream.matches()) {
      project.warn(
          file,
          "left out trigger "
              + id
              + ", because its "
              + member
              + " does not resolve to a table's stream");
      return;
    }
    rest.remove("FunctionName");
    Map<String, AttributeValue> request = take(rest, TRIGGER_PROPERTIES);

    Map<String, AttributeValue> failures = new HashMap<>();
    takeOptional(rest, ON_FAILURE, failures);

    Set<String> leftOut = new TreeSet<>(rest.keySet());
    request = RequestMembers.typed(request, leftOut::add);
    request.putAll(failures);
    project.reportLeftOut(file, "trigger " + id, leftOut);
    project.addTrigger(new Project.Trigger(file, stream.group(1), configured.get(), request));
  }

  /// Returns the names under which `--functions` may list a function.
  private List<String> functionNames(AttributeValue function) {
    String id = target(function);
    boolean isFunction = has(resources, id) && !intrinsics.isQualifiedFunction(id);
    List<String> names =
        new ArrayList<>(isFunction ? names(id.replaceFirst("^function:", "")) : List.of());
    try {
      String name = intrinsics.string(function).replaceFirst("^arn:.*:function:", "");
      // An alias or a version follows the colon. An unnamed function has its logical ID here.
      names.addAll(names(name.replaceFirst(":.*", "")));
      names.add(name);
      names.addAll(has(resources, id) && !isFunction ? names(id) : List.of());
    } catch (SyntaxException _) {
      // The logical ID is enough.
    }
    return names;
  }
}
