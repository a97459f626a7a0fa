package dev.evenkeel.conformance;

import dev.evenkeel.data.text.JsonTree;
import dev.evenkeel.frontend.policy.Access;
import dev.evenkeel.frontend.policy.ConditionKey;
import dev.evenkeel.frontend.policy.Context;
import dev.evenkeel.frontend.policy.Decision;
import dev.evenkeel.frontend.policy.InvalidPolicyException;
import dev.evenkeel.frontend.policy.Policy;
import dev.evenkeel.frontend.policy.Principal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A random request with random policies, which both evaluators can read.
///
/// It stays clear of the other evaluator's gaps: variables in old policies, `EnclosingOperation`,
/// the listing actions, and `${*}` outside of patterns. It also avoids three cases that
/// `PolicyTest` covers, in which the two differ on purpose:
///
/// - several values for an operator without a set prefix;
/// - a variable without a value in a negated element of a `Deny`, which denies here;
/// - a resource policy that names a session, which suffices here even if the session has a policy.
final class PolicyCase {
  private static final String TABLE = "arn:aws:dynamodb:local:000000000000:table/";
  private static final String USER = Principal.IAM + "user/alice";
  private static final String ROLE = Principal.IAM + "role/app";
  private static final String SESSION = "arn:aws:sts::000000000000:assumed-role/app/job";
  private static final List<String> WORDS =
      List.of("alice", "Alice", "alice#1", "bob", "a*", "red");
  private static final List<String> TIMES =
      List.of("2026-01-01T00:00:00Z", "2026-06-01T00:00:00Z", "2027-01-01T00:00:00Z");
  private static final List<String> NUMBERS = List.of("9", "10", "11");

  private final Random random;
  private final boolean isSession;
  private final String action;
  private final String resource;
  private final Map<String, Object> keys = new TreeMap<>();
  private final List<Object> identityPolicies;
  private final @Nullable Object resourcePolicy;
  private final @Nullable Object sessionPolicy;
  private final @Nullable Object boundary;

  PolicyCase(long seed) {
    random = new Random(seed * 0x9E3779B97F4A7C15L);
    isSession = random.nextBoolean();
    action = "dynamodb:" + any("GetItem", "PutItem", "Query", "BatchGetItem", "UpdateItem");
    resource =
        TABLE
            + any("orders", "orders-2", "Orders", "alice")
            + (action.endsWith("Query") ? any("", "/index/byDate") : "");
    keys.put("aws:PrincipalArn", isSession ? ROLE : USER);
    keys.put("aws:CurrentTime", any(TIMES));
    keys.put("aws:EpochTime", any(NUMBERS));
    keys.put("aws:SecureTransport", any("true", "false"));
    if (!isSession) {
      keys.put("aws:username", "alice");
    }
    sometimes("aws:SourceIp", any("10.0.0.1", "10.0.1.1", "2001:db8::1"));
    sometimes("aws:PrincipalTag/team", any(WORDS));
    sometimes("dynamodb:LeadingKeys", some(() -> any(WORDS)));
    sometimes("dynamodb:Attributes", some(() -> any(WORDS)));
    sometimes("dynamodb:ReturnConsumedCapacity", any(WORDS));
    identityPolicies = random.nextInt(8) == 0 ? List.of() : some(() -> policy(false));
    sessionPolicy = isSession && random.nextInt(3) == 0 ? policy(false) : null;
    resourcePolicy = random.nextInt(3) == 0 ? policy(true) : null;
    boundary = random.nextInt(5) == 0 ? policy(false) : null;
  }

  private Object policy(boolean hasPrincipal) {
    return Map.of("Version", "2012-10-17", "Statement", some(() -> statement(hasPrincipal)));
  }

  private Object statement(boolean hasPrincipal) {
    Map<String, Object> statement = new TreeMap<>();
    boolean isDeny = random.nextInt(4) == 0;
    statement.put("Effect", isDeny ? "Deny" : "Allow");
    String element = any("Resource", "Resource", "Resource", "NotResource");
    String fallback = isDeny && element.startsWith("Not") ? ", 'none'}" : "}";
    statement.put(
        any("Action", "Action", "Action", "NotAction"),
        some(() ->
            any(
                "*",
                "dynamodb:*",
                "dynamodb:getitem",
                "dynamodb:*Item",
                "dynamodb:Quer?",
                "dynamodb:PutItem",
                "s3:*")));
    statement.put(
        element,
        some(() ->
            any(
                "*",
                "arn:aws:dynamodb:*:*:table/*",
                "arn:aws:dynamodb:other:*:table/*",
                TABLE + "orders",
                TABLE + "orders*",
                TABLE + "?rders",
                TABLE + "*/index/*",
                TABLE + "${aws:username" + fallback,
                TABLE + "${aws:PrincipalTag/team, 'orders'}")));
    if (hasPrincipal) {
      statement.put(
          "Principal",
          Map.of(
              "AWS",
              some(() ->
                  any(
                      "*",
                      USER,
                      ROLE,
                      sessionPolicy == null ? SESSION : ROLE,
                      Principal.ROOT_ARN,
                      Principal.IAM + "user/bob"))));
    }
    Map<String, Object> conditions = new TreeMap<>();
    for (int left = random.nextInt(3); left > 0; left--) {
      conditions.putAll(condition(isDeny));
    }
    if (!conditions.isEmpty()) {
      statement.put("Condition", conditions);
    }
    return statement;
  }

  private Map<String, Object> condition(boolean isDeny) {
    String text = "String" + any("", "Not") + any("Equals", "Like", "EqualsIgnoreCase");
    String fallback = isDeny && text.contains("Not") ? ", 'none'}" : "}";
    Supplier<String> word =
        () ->
            any(
                any(WORDS),
                any(
                    "al*",
                    "?ob",
                    text.endsWith("Like") ? "a${*}" : "a*",
                    "${aws:username" + fallback + any("", "#*"),
                    "${aws:PrincipalTag/team" + fallback));
    String order =
        any(
            "Equals",
            "NotEquals",
            "LessThan",
            "LessThanEquals",
            "GreaterThan",
            "GreaterThanEquals");
    String many = any("dynamodb:LeadingKeys", "dynamodb:Attributes");
    String one = any("aws:PrincipalTag/team", "aws:username", "DynamoDB:returnconsumedcapacity");
    return switch (random.nextInt(11)) {
      case 0, 1, 2 -> test(any("ForAllValues:", "ForAnyValue:") + text, many, word);
      case 3, 4 -> test(text + any("", "IfExists"), one, word);
      case 5 -> Map.of("Null", Map.of(any(one, many), any("true", "false")));
      case 6 -> test("Numeric" + order, "aws:EpochTime", () -> any(NUMBERS));
      case 7 -> test("Date" + order, "aws:CurrentTime", () -> any(TIMES));
      case 8 ->
          test(
              any("", "Not") + "IpAddress" + any("", "IfExists"),
              "aws:SourceIp",
              () -> any("10.0.0.0/24", "10.0.0.0/23", "10.0.1.1/32", "2001:db8::/32"));
      case 9 ->
          test(
              "Arn" + any("", "Not") + any("Like", "Equals"),
              "aws:PrincipalArn",
              () -> any(USER, "arn:aws:iam::*:role/*", "arn:aws:iam::1:*"));
      default -> Map.of("Bool", Map.of("aws:SecureTransport", any("true", "false")));
    };
  }

  private Map<String, Object> test(String operator, String key, Supplier<String> value) {
    return Map.of(operator, Map.of(key, some(value::get)));
  }

  /// Returns the other evaluator's input.
  String toJson() {
    Map<String, Object> simulation = new TreeMap<>();
    simulation.put("identityPolicies", identityPolicies.stream().map(PolicyCase::named).toList());
    simulation.put("serviceControlPolicies", List.of());
    simulation.put("resourceControlPolicies", List.of());
    if (resourcePolicy != null) {
      simulation.put("resourcePolicy", resourcePolicy);
    }
    if (sessionPolicy != null) {
      simulation.put("sessionPolicy", sessionPolicy);
    }
    if (boundary != null) {
      simulation.put("permissionBoundaryPolicies", List.of(named(boundary)));
    }
    simulation.put(
        "request",
        Map.of(
            "principal",
            isSession ? SESSION : USER,
            "action",
            action,
            "resource",
            Map.of("resource", resource, "accountId", Principal.ACCOUNT),
            "contextVariables",
            keys));
    return JsonTree.write(simulation);
  }

  private static Object named(Object policy) {
    return Map.of("name", "policy", "policy", policy);
  }

  /// Returns Evenkeel's result, in the other evaluator's words.
  String evaluate() throws InvalidPolicyException {
    List<Principal.Attachment> policies = new ArrayList<>();
    for (Object each : identityPolicies) {
      attach(policies, Principal.Source.IDENTITY, each);
    }
    attach(policies, Principal.Source.SESSION, sessionPolicy);
    attach(policies, Principal.Source.BOUNDARY, boundary);
    Context context = Context.EMPTY;
    for (Map.Entry<String, Object> entry : keys.entrySet()) {
      ConditionKey key = Objects.requireNonNull(ConditionKey.parse(entry.getKey()));
      List<String> values =
          (entry.getValue() instanceof List<?> list ? list : List.of(entry.getValue()))
              .stream().map(String::valueOf).toList();
      context = context.or(asked -> asked.equals(key) ? values : List.of());
    }
    Decision decision =
        Decision.of(
            new Principal(
                isSession ? SESSION : USER,
                isSession ? ROLE : null,
                "id",
                "",
                policies,
                context,
                List.of()),
            new Access(
                action,
                resource,
                resourcePolicy == null
                    ? null
                    : Policy.parse(JsonTree.write(resourcePolicy), Policy.Type.RESOURCE),
                context));
    return decision.isAllowed()
        ? "Allowed"
        : decision.isExplicit() ? "ExplicitlyDenied" : "ImplicitlyDenied";
  }

  private static void attach(
      List<Principal.Attachment> to, Principal.Source source, @Nullable Object policy)
      throws InvalidPolicyException {
    if (policy != null) {
      to.add(
          new Principal.Attachment(
              source, "", Policy.parse(JsonTree.write(policy), Policy.Type.IDENTITY)));
    }
  }

  private void sometimes(String key, Object value) {
    if (random.nextInt(4) > 0) {
      keys.put(key, value);
    }
  }

  private List<Object> some(Supplier<Object> element) {
    return Stream.generate(element).limit(1 + random.nextInt(2)).toList();
  }

  private String any(String... choices) {
    return any(List.of(choices));
  }

  private String any(List<String> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
