package dev.evenkeel.frontend.api.table;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.text.JsonTree;
import dev.evenkeel.frontend.policy.Actions;
import dev.evenkeel.frontend.policy.InvalidPolicyException;
import dev.evenkeel.frontend.policy.Policy;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;

/// Normalizes a resource policy to the form that AWS returns: no whitespace, members in a fixed
/// order, single-element lists unwrapped, and account IDs expanded to root user ARNs. Rewriting an
/// equivalent policy therefore changes nothing.
final class PolicyDocument {
  private static final int BYTES_MAX = 20_480;
  private static final String INVALID = "One or more parameter values were invalid: ";
  private static final String DEFAULT_VERSION = "2008-10-17";
  private static final List<String> MEMBERS = List.of("Version", "Id", "Statement");
  private static final String EVERYBODY = "*";
  private static final Pattern ACCOUNT = Pattern.compile("[0-9]{12}");

  /// The members of a statement, in output order. A required member must be present in one of its
  /// forms.
  private static final List<List<String>> STATEMENT_MEMBERS =
      List.of(
          List.of("Sid"),
          List.of("Effect"),
          List.of("Principal", "NotPrincipal"),
          List.of("Action", "NotAction"),
          List.of("Resource", "NotResource"),
          List.of("Condition"));

  private static final Set<String> OPTIONAL = Set.of("Sid", "Condition");

  private static final Pattern OTHER_SERVICE =
      Pattern.compile("(?i)(?!dynamodb:|evenkeel:)[a-z0-9-]+:.*");
  private static final Pattern STREAM_ACTION =
      Pattern.compile("(?i)dynamodb:(?:DescribeStream|GetShardIterator|GetRecords)");

  private PolicyDocument() {}

  /// Returns the canonical form of a document.
  ///
  /// @throws ApiException a ValidationException if the policy is invalid or grants access to
  ///   everyone
  static String canonical(String given) {
    if (given.getBytes(UTF_8).length > BYTES_MAX) {
      throw ApiException.validation(
          INVALID + "Maximum policy size of " + BYTES_MAX + " bytes exceeded");
    }
    Map<?, ?> document = document(given);
    checkKnown(document, MEMBERS);
    Map<String, @Nullable Object> normalized = new LinkedHashMap<>();
    normalized.put(
        "Version", document.containsKey("Version") ? document.get("Version") : DEFAULT_VERSION);
    if (document.containsKey("Id")) {
      normalized.put("Id", document.get("Id"));
    }
    normalized.put("Statement", statements(document.get("Statement")));
    return JsonTree.write(normalized);
  }

  /// Rejects the actions that AWS does not accept in a resource policy. Stored policies are not
  /// checked again.
  static void checkActions(String canonical, boolean isOfStream) {
    Set<String> invalid = new LinkedHashSet<>();
    for (Map<String, @Nullable Object> statement :
        statements(document(canonical).get("Statement"))) {
      @Nullable Object given = statement.getOrDefault("Action", statement.get("NotAction"));
      for (@Nullable Object each :
          given instanceof List<?> list ? list : Collections.singleton(given)) {
        String action = String.valueOf(each);
        if (OTHER_SERVICE.matcher(action).matches()) {
          throw malformed(
              "Action field includes AWS services that are inconsistent with specified vendor");
        }
        if (Actions.isUnknown(action)
            || action.equalsIgnoreCase("dynamodb:ListStreams")
            || (!isOfStream && STREAM_ACTION.matcher(action).matches())) {
          invalid.add('"' + action + '"');
        }
      }
    }
    if (!invalid.isEmpty()) {
      throw malformed("The following action names are invalid: " + String.join(", ", invalid));
    }
  }

  /// @throws ApiException a ValidationException if the policy cannot be enforced
  static Policy parse(String canonical) {
    try {
      return Policy.parse(canonical, Policy.Type.RESOURCE);
    } catch (InvalidPolicyException e) {
      throw malformed(e.reason());
    }
  }

  private static Map<?, ?> document(String given) {
    @Nullable Object read;
    try {
      read = JsonTree.read(given);
    } catch (JacksonException _) {
      throw malformed("This policy contains invalid Json");
    }
    if (read == null) {
      throw malformed("This text appears not to be a policy");
    }
    return map(read);
  }

  private static List<Map<String, @Nullable Object>> statements(@Nullable Object given) {
    if (given == null) {
      throw malformed("Missing required field Statement");
    }
    List<?> all = given instanceof List<?> list ? list : List.of(given);
    if (all.isEmpty()) {
      throw malformed("Could not parse the policy: Statement is empty!");
    }
    List<Map<String, @Nullable Object>> normalized = new ArrayList<>();
    Set<Object> ids = new HashSet<>();
    for (@Nullable Object each : all) {
      Map<String, @Nullable Object> statement = statement(map(each));
      @Nullable Object id = statement.get("Sid");
      if (id != null && !ids.add(id)) {
        throw malformed("The Statement Ids in the policy are not unique");
      }
      normalized.add(statement);
    }
    return normalized;
  }

  private static Map<String, @Nullable Object> statement(Map<?, ?> given) {
    checkKnown(given, STATEMENT_MEMBERS.stream().flatMap(List::stream).toList());
    Map<String, @Nullable Object> normalized = new LinkedHashMap<>();
    for (List<String> forms : STATEMENT_MEMBERS) {
      boolean found = false;
      for (String name : forms) {
        @Nullable Object value = given.get(name);
        if (value != null) {
          normalized.put(name, member(name, value));
          found = true;
        }
      }
      if (!found && !OPTIONAL.contains(forms.getFirst())) {
        throw malformed("Missing required field " + forms.getFirst());
      }
    }
    boolean bounded =
        normalized.containsKey("Condition") || !"Allow".equals(normalized.get("Effect"));
    if (!bounded && isForEverybody(normalized.get("Principal"))) {
      throw ApiException.validation(
          "Resource-based policy grants unbounded access in one or more elements. Please revise"
              + " the policy to ensure least-privilege form of access");
    }
    return normalized;
  }

  private static @Nullable Object member(String name, Object value) {
    return switch (name) {
      case "Effect" ->
          switch (String.valueOf(value).toLowerCase(Locale.ROOT)) {
            case "allow" -> "Allow";
            case "deny" -> "Deny";
            default -> throw malformed("Invalid effect: " + value);
          };
      case "Principal", "NotPrincipal" -> principal(value);
      default -> unwrap(value);
    };
  }

  private static Object principal(Object value) {
    if (value.equals(EVERYBODY)) {
      return value;
    }
    if (!(value instanceof Map<?, ?> kinds)) {
      throw malformed("Missing required field Principal");
    }
    Map<String, @Nullable Object> normalized = new LinkedHashMap<>();
    kinds.forEach((kind, ids) -> {
      Set<String> all = new LinkedHashSet<>();
      if (ids instanceof List<?> several) {
        several.forEach(each -> all.add(principalId(each)));
      } else {
        all.add(principalId(ids));
      }
      normalized.put(String.valueOf(kind), unwrap(List.copyOf(all)));
    });
    return normalized;
  }

  private static String principalId(@Nullable Object given) {
    if (!(given instanceof String id)) {
      throw ApiException.validation(INVALID + "Invalid principal in policy document.");
    }
    return ACCOUNT.matcher(id).matches() ? "arn:aws:iam::" + id + ":root" : id;
  }

  private static boolean isForEverybody(@Nullable Object principal) {
    return switch (principal) {
      case Map<?, ?> kinds -> isForEverybody(kinds.get("AWS"));
      case List<?> several -> several.contains(EVERYBODY);
      case null, default -> EVERYBODY.equals(principal);
    };
  }

  /// Unwraps single-element lists, including those in nested objects.
  private static @Nullable Object unwrap(@Nullable Object value) {
    return switch (value) {
      case List<?> list when list.size() == 1 -> list.getFirst();
      case Map<?, ?> members -> {
        Map<String, @Nullable Object> normalized = new LinkedHashMap<>();
        members.forEach((name, member) -> normalized.put(String.valueOf(name), unwrap(member)));
        yield normalized;
      }
      case null, default -> value;
    };
  }

  private static void checkKnown(Map<?, ?> given, List<String> known) {
    for (Object name : given.keySet()) {
      if (!known.contains(name)) {
        throw malformed("Unknown field " + name);
      }
    }
  }

  private static Map<?, ?> map(@Nullable Object value) {
    if (value instanceof Map<?, ?> map) {
      return map;
    }
    throw malformed("This policy contains invalid Json");
  }

  static ApiException malformed(String why) {
    return ApiException.validation(INVALID + "Invalid policy document: " + why);
  }
}
