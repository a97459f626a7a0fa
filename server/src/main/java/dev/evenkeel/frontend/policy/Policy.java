package dev.evenkeel.frontend.policy;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A parsed policy document. Thread-safe.
public final class Policy {
  /// More than the server has, but a bound on what `evenkeel policy check` can add.
  private static final int CACHED_ACTIONS_MAX = 32;

  private static final int ACTION_BYTES = 160;

  /// The densest documents have a pattern or a condition value for every four characters.
  private static final int BYTES_PER_CHAR = 30;

  /// A policy that neither allows nor denies anything.
  public static final Policy EMPTY = new Policy(List.of(), Map.of(), 0);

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
  private final int chars;
  private final Map<String, List<Statement>> byAction = new ConcurrentHashMap<>();

  private Policy(List<Statement> statements, Map<String, String> principalIds, int chars) {
    this.chars = chars;
    this.statements = statements;
    this.principalIds = principalIds;
  }

  public static Policy parse(String document, Type type) throws InvalidPolicyException {
    return new Policy(PolicyParser.parse(document, type, false), Map.of(), document.length());
  }

  /// Parses a document that an earlier release may have accepted despite a [#defect].
  public static Policy parseStored(String document, Type type) throws InvalidPolicyException {
    return new Policy(PolicyParser.parse(document, type, true), Map.of(), document.length());
  }

  /// Returns a policy that grants nothing to a later user or role with the name of one of these.
  ///
  /// @param ids unique IDs by ARN
  public Policy boundTo(Map<String, String> ids) {
    return new Policy(statements, ids, chars);
  }

  /// Returns an upper estimate of the heap that the policy and its document take.
  public long heapBytes() {
    return (long) BYTES_PER_CHAR * chars
        + CACHED_ACTIONS_MAX * (ACTION_BYTES + 4L * statements.size());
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

  /// Describes the defects that remain in a stored policy.
  public List<String> warnings() {
    return statements.stream()
        .filter(each -> !each.isDeny())
        .flatMap(each -> new Pitfalls(each).all())
        .toList();
  }

  /// Describes a statement that would not do what it appears to do. Such a policy is not stored.
  ///
  /// @param regions the regions in the ARNs of this cluster's tables, its own first
  public Optional<String> defect(List<String> regions) {
    return statements.stream()
        .map(Pitfalls::new)
        .flatMap(each -> Stream.concat(each.all(), each.otherRegions(regions)))
        .findFirst();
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
