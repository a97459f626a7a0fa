package dev.evenkeel.frontend.policy;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// A parsed policy document. Thread-safe.
public final class Policy {
  /// Actions that read items of any partition key, and so set no `dynamodb:LeadingKeys`.
  private static final List<String> UNKEYED_READS =
      List.of(
          "dynamodb:Scan",
          "dynamodb:PartiQLSelect",
          "dynamodb:GetRecords",
          "dynamodb:RestoreTableFromBackup",
          "dynamodb:RestoreTableToPointInTime");

  /// More than the server has, but a bound on what `evenkeel policy check` can add.
  private static final int CACHED_ACTIONS_MAX = 512;

  /// A policy that neither allows nor denies anything.
  public static final Policy EMPTY = new Policy(List.of(), Map.of());

  /// What a policy is attached to, which decides the elements that it must have.
  public enum Type {
    /// A user, role or session: there is no `Principal`.
    IDENTITY,
    /// A table or stream.
    RESOURCE,
    /// The trust policy of a role: there is no `Resource`.
    TRUST
  }

  private final List<Statement> statements;
  private final Map<String, String> principalIds;
  private final Map<String, List<Statement>> byAction = new ConcurrentHashMap<>();

  Policy(List<Statement> statements, Map<String, String> principalIds) {
    this.statements = statements;
    this.principalIds = principalIds;
  }

  public static Policy parse(String document, Type type) throws InvalidPolicyException {
    return new Policy(PolicyParser.parse(document, type), Map.of());
  }

  /// Returns a policy that grants nothing to a later user or role with the name of one of these.
  ///
  /// @param ids unique IDs by ARN
  public Policy boundTo(Map<String, String> ids) {
    return new Policy(statements, ids);
  }

  /// Returns the ARNs in the `Principal` and `NotPrincipal` elements.
  public Set<String> principals() {
    Set<String> all = new TreeSet<>();
    for (Statement statement : statements) {
      @Nullable PrincipalSet principals = statement.principals();
      if (principals != null) {
        all.addAll(principals.names());
      }
    }
    return all;
  }

  /// Describes statements that restrict partition keys, but let other reads pass.
  public List<String> warnings() {
    List<String> warnings = new ArrayList<>();
    for (Statement statement : statements) {
      List<Condition> onKeys =
          statement.conditions().stream()
              .filter(each -> each.key().kind() == ConditionKey.Kind.LEADING_KEYS)
              .toList();
      List<String> open = UNKEYED_READS.stream().filter(statement::coversAction).toList();
      if (!statement.isDeny()
          && !onKeys.isEmpty()
          && !open.isEmpty()
          && onKeys.stream().allMatch(each -> each.holds(Context.EMPTY))) {
        warnings.add(
            statement.label()
                + " allows reading every item with "
                + String.join(", ", open)
                + ", because its condition holds for requests without partition keys; add"
                + " \"Null\": {\"dynamodb:LeadingKeys\": \"false\"}");
      }
    }
    return warnings;
  }

  /// Returns the statements that apply to an action.
  List<Statement> statements(String action) {
    @Nullable List<Statement> found = byAction.get(action);
    if (found == null) {
      found = statements.stream().filter(each -> each.coversAction(action)).toList();
      if (byAction.size() < CACHED_ACTIONS_MAX) {
        byAction.put(action, found);
      }
    }
    return found;
  }

  /// Returns how one of this policy's statements refers to the caller. A `Deny` also applies to a
  /// later principal with the same name.
  PrincipalSet.Match match(Statement statement, Principal caller) {
    @Nullable PrincipalSet principals = statement.principals();
    return principals == null
        ? PrincipalSet.Match.CALLER
        : principals.match(
            caller,
            statement.isDeny() && !principals.isNegated() ? Map.of() : principalIds,
            statement.isDeny());
  }
}
