package dev.evenkeel.tools.template;

import static dev.evenkeel.tools.client.JsonText.object;
import static dev.evenkeel.tools.client.Responses.members;
import static dev.evenkeel.tools.client.Responses.text;
import static dev.evenkeel.tools.template.Trees.at;
import static dev.evenkeel.tools.template.Trees.has;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.AttributeValue.L;
import dev.evenkeel.data.model.AttributeValue.M;
import dev.evenkeel.data.model.AttributeValue.Null;
import dev.evenkeel.data.model.AttributeValue.S;
import dev.evenkeel.data.model.FunctionRole;
import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.tools.client.JsonText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Collects the permissions that a template gives one function. Statements for other services are
/// left out, because they often refer to values that only a deployment has.
final class RoleReader {
  private static final Pattern AWS_POLICY =
      Pattern.compile("(?:arn:[^:]+:iam::aws:policy/(?:.*/)?)?([^:/]+)");

  private final AttributeValue resources;
  private final Intrinsics intrinsics;
  private final List<AttributeValue> statements = new ArrayList<>();
  private final List<String> managed = new ArrayList<>();

  RoleReader(AttributeValue resources, Intrinsics intrinsics) {
    this.resources = resources;
    this.intrinsics = intrinsics;
  }

  /// Most tests use no role, so a problem is only recorded here.
  FunctionRole read(String id, List<String> names) {
    try {
      readFunction(id);
    } catch (SyntaxException e) {
      return new FunctionRole(names, null, List.of(), e.reason());
    }
    String document = JsonText.text(object("Version", "2012-10-17", "Statement", statements));
    return new FunctionRole(names, statements.isEmpty() ? null : document, managed, null);
  }

  private void readFunction(String id) throws SyntaxException {
    AttributeValue properties = at(resources, id, "Properties");
    AttributeValue role = intrinsics.branch(at(properties, "Role"));
    if (role instanceof Null) {
      rejectBoundary(properties);
      for (AttributeValue policy : list(at(properties, "Policies"))) {
        readSamPolicy(policy);
      }
      if (members(at(properties, "Events")).values().stream()
          .anyMatch(event -> text(at(event, "Type")).equals("DynamoDB"))) {
        managed.add("AWSLambdaDynamoDBExecutionRole");
      }
    } else {
      readRole(Template.target(role));
    }
    for (AttributeValue connector : members(at(resources, id, "Connectors")).values()) {
      readConnector(at(connector, "Properties"));
    }
    for (AttributeValue resource : members(resources).values()) {
      if (text(at(resource, "Type")).equals("AWS::Serverless::Connector")
          && text(at(resource, "Properties", "Source", "Id")).equals(id)
          && intrinsics.exists(resource)) {
        readConnector(at(resource, "Properties"));
      }
    }
  }

  private static void rejectBoundary(AttributeValue properties) throws SyntaxException {
    if (has(properties, "PermissionsBoundary")) {
      throw new SyntaxException("a PermissionsBoundary is not supported");
    }
  }

  private void readRole(String id) throws SyntaxException {
    if (!type(id).equals("AWS::IAM::Role")) {
      throw new SyntaxException("its Role is not defined in the same template");
    }
    AttributeValue properties = at(resources, id, "Properties");
    rejectBoundary(properties);
    for (AttributeValue policy : list(at(properties, "Policies"))) {
      readDocument(at(policy, "PolicyDocument"));
    }
    for (AttributeValue arn : list(at(properties, "ManagedPolicyArns"))) {
      readManaged(arn);
    }
    for (AttributeValue resource : members(resources).values()) {
      AttributeValue policy = at(resource, "Properties");
      if (text(at(resource, "Type")).matches("AWS::IAM::(Managed|Role)?Policy")
          && list(at(policy, has(policy, "Roles") ? "Roles" : "RoleName")).stream()
              .anyMatch(each -> Template.target(each).equals(id))
          && intrinsics.exists(resource)) {
        readDocument(at(policy, "PolicyDocument"));
      }
    }
  }

  private void readSamPolicy(AttributeValue policy) throws SyntaxException {
    String name = members(policy).keySet().stream().findFirst().orElse("");
    if (has(policy, "Statement")) {
      readDocument(policy);
    } else if (name.matches("|Ref|Fn::.*")) {
      readManaged(policy);
    } else if (name.startsWith("DynamoDB")) {
      AttributeValue stream = at(policy, name, "StreamName");
      // Only a deployment knows the stream's label.
      String label = stream instanceof S(String given) ? given : "*";
      statements.addAll(
          SamPolicies.ofTemplate(name, intrinsics.string(at(policy, name, "TableName")), label));
    }
  }

  private void readManaged(AttributeValue reference) throws SyntaxException {
    String id = Template.target(reference);
    if (type(id).equals("AWS::IAM::ManagedPolicy")) {
      readDocument(at(resources, id, "Properties", "PolicyDocument"));
      return;
    }
    String arn = intrinsics.string(reference);
    Matcher name = AWS_POLICY.matcher(arn);
    if (!name.matches()) {
      throw new SyntaxException("the policy " + arn + " is not defined in the same template");
    }
    managed.add(name.group(1));
  }

  private void readConnector(AttributeValue connector) throws SyntaxException {
    for (AttributeValue destination : list(at(connector, "Destination"))) {
      String id = text(at(destination, "Id"));
      if (Template.isTable(type(id)) || Template.isTable(text(at(destination, "Type")))) {
        String table =
            id.isEmpty()
                ? intrinsics.string(at(destination, "Arn")).replaceFirst(".*:table/", "")
                : intrinsics.nameOf(id);
        for (AttributeValue permission : list(at(connector, "Permissions"))) {
          statements.addAll(SamPolicies.ofConnector(text(permission), table));
        }
      }
    }
  }

  private void readDocument(AttributeValue document) throws SyntaxException {
    for (AttributeValue statement : list(at(document, "Statement"))) {
      Map<String, AttributeValue> kept = new LinkedHashMap<>(members(statement));
      List<AttributeValue> actions = new ArrayList<>();
      for (AttributeValue each : list(at(statement, "Action"))) {
        String action = intrinsics.string(each);
        if (action.matches("(?i)\\*|dynamodb:.*")) {
          actions.add(new S(action));
        }
      }
      if (!actions.isEmpty()) {
        kept.put("Action", new L(actions));
      } else if (!has(statement, "NotAction")) {
        continue;
      }
      for (String member : List.of("Resource", "NotResource")) {
        if (has(statement, member)) {
          kept.put(member, new L(arns(at(statement, member))));
        }
      }
      // The statements of several policies may share a Sid.
      kept.remove("Sid");
      if (!new L(List.of()).equals(kept.get("Resource"))) {
        statements.add(intrinsics.resolve(M.of(kept)));
      }
    }
  }

  /// The test server has its own region, account and stream labels, so the ARNs leave them open.
  private List<AttributeValue> arns(AttributeValue given) throws SyntaxException {
    List<AttributeValue> arns = new ArrayList<>();
    for (AttributeValue each : list(given)) {
      String type = type(Template.target(each));
      if (type.isEmpty() || Template.isTable(type) || type.matches(".*::(Stack|Application)")) {
        for (AttributeValue arn : list(intrinsics.resolve(each))) {
          arns.add(
              new S(
                  text(arn)
                      .replaceFirst("^arn:[^:]*:dynamodb:[^:]*:[^:]*:", "arn:aws:dynamodb:*:*:")
                      .replaceFirst("/stream/$", "/stream/*")));
        }
      }
    }
    return arns;
  }

  private String type(String id) {
    return text(at(resources, id, "Type"));
  }

  /// Returns the elements of a list, or a single value, with their conditions evaluated.
  private List<AttributeValue> list(AttributeValue value) throws SyntaxException {
    AttributeValue chosen = intrinsics.branch(value);
    if (!(chosen instanceof L(var elements))) {
      return chosen instanceof Null ? List.of() : List.of(chosen);
    }
    List<AttributeValue> all = new ArrayList<>();
    for (AttributeValue each : elements) {
      all.addAll(list(each));
    }
    return all;
  }
}
