package dev.evenkeel.frontend.policy;

import dev.evenkeel.data.text.JsonTree;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;

/// Validates a policy document and converts it to statements.
///
/// Source: [Grammar of the IAM JSON policy
/// language](https://docs.aws.amazon.com/IAM/latest/UserGuide/reference_policies_grammar.html)
final class PolicyParser {
  private static final String CURRENT_VERSION = "2012-10-17";
  private static final Set<String> DOCUMENT_MEMBERS = Set.of("Version", "Id", "Statement");
  private static final Set<String> STATEMENT_MEMBERS =
      Set.of(
          "Sid",
          "Effect",
          "Principal",
          "NotPrincipal",
          "Action",
          "NotAction",
          "Resource",
          "NotResource",
          "Condition");
  private static final Pattern ACTION = Pattern.compile("\\*|[a-z0-9-]+:[a-z0-9*?]+");
  private static final Pattern OWN_ACTION =
      Pattern.compile("\\*|(?:dynamodb|evenkeel|iam|sts|application-autoscaling):.*");

  /// The only actions of their services that a request can need.
  private static final List<String> BORROWED_ACTIONS =
      List.of(
          "s3:getobject",
          "lambda:createeventsourcemapping",
          "lambda:deleteeventsourcemapping",
          "lambda:geteventsourcemapping",
          "lambda:listeventsourcemappings",
          "lambda:listtags",
          "lambda:tagresource",
          "lambda:untagresource",
          "lambda:updateeventsourcemapping");

  private static final Pattern ONE_SCALABLE_TARGET =
      Pattern.compile("arn:[^:]*:application-autoscaling:.*/(?!\\*$).*");
  private static final Pattern ACCOUNT = Pattern.compile("\\d{12}");
  private static final Pattern AWS_PRINCIPAL =
      Pattern.compile("\\*|arn:aws[a-z-]*:(?:iam|sts)::\\d{12}:(?:root|[a-z-]+/[^*?]+)");

  private final Policy.Type type;
  private final boolean hasVariables;

  private PolicyParser(Policy.Type type, boolean hasVariables) {
    this.type = type;
    this.hasVariables = hasVariables;
  }

  /// @param isStored see [OtherAccounts]
  static List<Statement> parse(String text, Policy.Type type, boolean isStored)
      throws InvalidPolicyException {
    Map<?, ?> document;
    try {
      document = object(JsonTree.read(text), "A policy");
    } catch (JacksonException _) {
      throw new InvalidPolicyException("This policy contains invalid Json");
    }
    requireKnown(document, DOCUMENT_MEMBERS);
    @Nullable Object version = document.get("Version");
    require(
        version == null || version.equals(CURRENT_VERSION) || version.equals("2008-10-17"),
        "Unsupported policy version: " + version);
    PolicyParser parser = new PolicyParser(type, CURRENT_VERSION.equals(version));
    List<Statement> statements = new ArrayList<>();
    Set<Object> sids = new HashSet<>();
    int position = 0;
    for (@Nullable Object each : list(document.get("Statement"), "Statement")) {
      Map<?, ?> statement = object(each, "A statement");
      requireKnown(statement, STATEMENT_MEMBERS);
      position++;
      Object sid = Objects.requireNonNullElse(statement.get("Sid"), "");
      require(sid.equals("") || sids.add(sid), "The Statement Ids in the policy are not unique");
      String label = "statement " + (sid.equals("") ? position : sid);
      for (Map<?, ?> form : isStored ? OtherAccounts.enforced(statement) : List.of(statement)) {
        parser.statement(form, label).ifPresent(statements::add);
      }
    }
    return List.copyOf(statements);
  }

  /// Returns nothing if the statement concerns only services that this server does not provide.
  private Optional<Statement> statement(Map<?, ?> given, String label)
      throws InvalidPolicyException {
    @Nullable Object effect = given.get("Effect");
    require(effect != null, "Missing required field Effect");
    boolean isDeny = "Deny".equals(effect);
    require(isDeny || "Allow".equals(effect), "Invalid effect: " + effect);
    Statement.Selection<String> actions = selection(given, "Action");
    List<Glob> globs = new ArrayList<>();
    boolean isRelevant = actions.isNegated();
    for (String action : actions.patterns()) {
      String lower = action.toLowerCase(Locale.ROOT);
      require(ACTION.matcher(lower).matches(), "Invalid action: " + action);
      // A misspelled action is harmless only where it would have granted something.
      require(isDeny == actions.isNegated() || !Actions.isUnknown(action), Actions.advice(action));
      isRelevant |= OWN_ACTION.matcher(lower).matches();
      globs.add(Glob.of(lower));
    }
    Statement.Selection<Glob> selected = new Statement.Selection<>(globs, actions.isNegated());
    if (isRelevant) {
      return Optional.of(statement(given, label, isDeny, selected));
    }
    boolean isBorrowed =
        globs.stream().anyMatch(glob -> BORROWED_ACTIONS.stream().anyMatch(glob::matches));
    return isBorrowed ? borrowedStatement(given, label, isDeny, selected) : Optional.empty();
  }

  private Statement statement(
      Map<?, ?> given, String label, boolean isDeny, Statement.Selection<Glob> actions)
      throws InvalidPolicyException {
    return new Statement(
        label,
        isDeny,
        principals(given, isDeny),
        actions,
        resources(given),
        conditions(given.get("Condition"), isDeny));
  }

  /// Earlier releases have stored policies without checking their statements about Lambda and S3.
  /// Those that cannot be evaluated therefore stay valid, and allow as little as they could.
  private Optional<Statement> borrowedStatement(
      Map<?, ?> given, String label, boolean isDeny, Statement.Selection<Glob> actions) {
    try {
      return Optional.of(statement(given, label, isDeny, actions));
    } catch (InvalidPolicyException _) {
      Statement.Selection<Template> all = new Statement.Selection<>(List.of(), true);
      return isDeny
          ? Optional.of(new Statement(label, true, null, actions, all, List.of()))
          : Optional.empty();
    }
  }

  private Statement.Selection<Template> resources(Map<?, ?> given) throws InvalidPolicyException {
    if (type == Policy.Type.TRUST) {
      requireAbsent(given, "Resource");
      return new Statement.Selection<>(List.of(), true);
    }
    Statement.Selection<String> resources = selection(given, "Resource");
    List<Template> templates = new ArrayList<>();
    for (String resource : resources.patterns()) {
      require(
          resource.equals("*") || resource.startsWith("arn:"),
          "Resource " + resource + " must be in ARN format or \"*\".");
      require(
          !ONE_SCALABLE_TARGET.matcher(resource).matches(),
          "Unsupported resource " + resource + "; restrict dynamodb:UpdateTable instead");
      templates.add(template(resource));
    }
    return new Statement.Selection<>(templates, resources.isNegated());
  }

  private Template template(String text) throws InvalidPolicyException {
    requireVariablesWork(text);
    return Template.parse(text, hasVariables);
  }

  private void requireVariablesWork(String text) throws InvalidPolicyException {
    require(
        hasVariables || !text.contains("${"),
        "Policy variables require \"Version\": \"" + CURRENT_VERSION + "\": " + text);
  }

  private @Nullable PrincipalSet principals(Map<?, ?> given, boolean isDeny)
      throws InvalidPolicyException {
    if (type == Policy.Type.IDENTITY) {
      requireAbsent(given, "Principal");
      return null;
    }
    String name = oneOf(given, "Principal");
    boolean isNegated = name.startsWith("Not");
    require(isDeny || !isNegated, "Has prohibited field NotPrincipal");
    if (PrincipalSet.EVERYONE.equals(given.get(name))) {
      return new PrincipalSet(Set.of(PrincipalSet.EVERYONE), isNegated);
    }
    Set<String> names = new HashSet<>();
    for (Map.Entry<?, ?> kind : object(given.get(name), name).entrySet()) {
      for (String each : texts(kind.getValue(), name)) {
        String arn = ACCOUNT.matcher(each).matches() ? "arn:aws:iam::" + each + ":root" : each;
        boolean isValid =
            switch (String.valueOf(kind.getKey())) {
              case "AWS" -> AWS_PRINCIPAL.matcher(arn).matches();
              case "Federated" -> arn.contains(":oidc-provider/") && !arn.contains("*");
              // No service ever calls this server.
              case "Service" -> each.matches("[a-z0-9.-]+\\.[a-z]+");
              default -> false;
            };
        require(isValid, "Invalid principal in policy: \"" + kind.getKey() + "\":\"" + each + "\"");
        names.add(arn);
      }
    }
    require(!names.isEmpty(), "Missing required field Principal");
    return new PrincipalSet(names, isNegated);
  }

  private List<Condition> conditions(@Nullable Object given, boolean isDeny)
      throws InvalidPolicyException {
    List<Condition> conditions = new ArrayList<>();
    Map<?, ?> operators = given == null ? Map.of() : object(given, "Condition");
    for (Map.Entry<?, ?> entry : operators.entrySet()) {
      String operator = String.valueOf(entry.getKey());
      Map<?, ?> keys = object(entry.getValue(), operator);
      require(!keys.isEmpty(), operator + " has no condition key");
      for (Map.Entry<?, ?> key : keys.entrySet()) {
        String name = String.valueOf(key.getKey());
        List<String> values = texts(key.getValue(), name);
        for (String value : values) {
          requireVariablesWork(value);
        }
        conditions.add(Condition.parse(operator, name, values, hasVariables, isDeny));
      }
    }
    return List.copyOf(conditions);
  }

  private static Statement.Selection<String> selection(Map<?, ?> given, String element)
      throws InvalidPolicyException {
    String name = oneOf(given, element);
    return new Statement.Selection<>(texts(given.get(name), name), !name.equals(element));
  }

  /// Returns the name of the element or of its negation, whichever is present.
  private static String oneOf(Map<?, ?> given, String element) throws InvalidPolicyException {
    String negated = "Not" + element;
    require(
        !given.containsKey(element) || !given.containsKey(negated),
        "A statement cannot have both " + element + " and " + negated);
    require(
        given.containsKey(element) || given.containsKey(negated),
        "Missing required field " + element);
    return given.containsKey(element) ? element : negated;
  }

  private static void requireAbsent(Map<?, ?> given, String element) throws InvalidPolicyException {
    require(
        !given.containsKey(element) && !given.containsKey("Not" + element),
        "Has prohibited field " + element);
  }

  private static List<String> texts(@Nullable Object value, String name)
      throws InvalidPolicyException {
    List<String> texts = new ArrayList<>();
    for (@Nullable Object each : list(value, name)) {
      require(
          each instanceof String || each instanceof Number || each instanceof Boolean,
          name + " must be a string or a list of strings");
      texts.add(String.valueOf(each));
    }
    return texts;
  }

  private static List<?> list(@Nullable Object value, String name) throws InvalidPolicyException {
    if (value == null) {
      throw new InvalidPolicyException("Missing required field " + name);
    }
    List<?> list = value instanceof List<?> several ? several : List.of(value);
    require(!list.isEmpty(), name + " is empty");
    return list;
  }

  private static Map<?, ?> object(@Nullable Object value, String name)
      throws InvalidPolicyException {
    if (value instanceof Map<?, ?> members) {
      return members;
    }
    throw new InvalidPolicyException(name + " must be a JSON object");
  }

  private static void requireKnown(Map<?, ?> given, Set<String> known)
      throws InvalidPolicyException {
    for (Object name : given.keySet()) {
      require(known.contains(name), "Unknown field " + name);
    }
  }

  private static void require(boolean condition, String message) throws InvalidPolicyException {
    if (!condition) {
      throw new InvalidPolicyException(message);
    }
  }
}
