package dev.evenkeel.frontend.policy;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Describes the ways in which a valid statement is unlikely to do what its author intends.
record Pitfalls(Statement statement) {
  /// Actions that read items of any partition key, and so set no `dynamodb:LeadingKeys`.
  private static final List<String> UNKEYED_READS =
      List.of(
          "dynamodb:Scan",
          "dynamodb:SearchVectors",
          "dynamodb:PartiQLSelect",
          "dynamodb:GetRecords",
          "dynamodb:RestoreTableFromBackup",
          "dynamodb:RestoreTableToPointInTime");

  /// Issuers from which anyone can get a token, so that only its subject identifies the customer.
  private static final Set<String> SHARED_ISSUERS =
      Set.of(
          "agent.buildkite.com",
          "app.terraform.io",
          "gitlab.com",
          "oidc-configuration.audit-log.githubusercontent.com",
          "oidc.codefresh.io",
          "proidc.upbound.io",
          "scalr.io",
          "studio.datachain.ai/api",
          "token.actions.githubusercontent.com",
          "tokens.cloud.shisho.dev",
          "vstoken.actions.githubusercontent.com");

  /// A subject with a wildcard or a variable in place of the customer, such as `*` or `repo:*`.
  private static final Pattern ANY_CUSTOMER = Pattern.compile("\\w*:?[*?$]");

  /// Captures the region and the resource.
  private static final Pattern TABLE_ARN =
      Pattern.compile("arn:[^:]*:dynamodb:([^:$]*):[^:]*:(.*)");

  Stream<String> all() {
    return Stream.of(unkeyedReads(), openTrust(), otherAccounts()).flatMap(each -> each);
  }

  private Stream<String> unkeyedReads() {
    List<Condition> onKeys = conditions(ConditionKey.Kind.LEADING_KEYS).toList();
    List<String> open = UNKEYED_READS.stream().filter(statement::coversAction).toList();
    if (statement.isDeny()
        || onKeys.isEmpty()
        || open.isEmpty()
        || !onKeys.stream().allMatch(each -> each.holds(Context.EMPTY))) {
      return Stream.empty();
    }
    return Stream.of(
        statement.label()
            + " allows reading every item with "
            + String.join(", ", open)
            + ", because its condition holds for requests without partition keys; add"
            + " \"Null\": {\"dynamodb:LeadingKeys\": \"false\"}");
  }

  private Stream<String> openTrust() {
    if (statement.isDeny() || !statement.coversAction("sts:AssumeRoleWithWebIdentity")) {
      return Stream.empty();
    }
    return principals()
        .filter(arn -> arn.contains(":oidc-provider/"))
        .map(arn -> arn.substring(arn.indexOf('/') + 1).toLowerCase(Locale.ROOT))
        .filter(issuer -> SHARED_ISSUERS.contains(issuer) && !restrictsSubject(issuer))
        .map(issuer ->
            statement.label()
                + " lets every customer of "
                + issuer
                + " assume the role; add a StringEquals or StringLike condition on "
                + issuer
                + ":sub that names your organization");
  }

  private boolean restrictsSubject(String issuer) {
    return conditions(ConditionKey.Kind.CLAIM)
        .filter(each -> each.key().suffix().equals(issuer + ":sub"))
        .filter(each -> each.operator().contains("String") && !each.isNegated())
        .anyMatch(each ->
            each.values().stream().noneMatch(value -> ANY_CUSTOMER.matcher(value).lookingAt()));
  }

  private Stream<String> otherAccounts() {
    Stream<String> inArns =
        Stream.of(
                principals(),
                statement.resources().patterns().stream().map(Template::source),
                statement.conditions().stream().flatMap(each -> each.values().stream()))
            .flatMap(each -> each)
            .flatMap(text -> OtherAccounts.ARN.matcher(text).results())
            .map(match -> match.group(3));
    Stream<String> inConditions =
        Stream.of(ConditionKey.Kind.PRINCIPAL_ACCOUNT, ConditionKey.Kind.RESOURCE_ACCOUNT)
            .flatMap(this::conditions)
            .flatMap(each -> each.values().stream())
            .filter(value -> value.matches("\\d{12}"));
    return Stream.concat(inArns, inConditions)
        .filter(account -> !account.equals(Principal.ACCOUNT))
        .distinct()
        .map(account ->
            statement.label()
                + (statement.isDeny() ? " (Deny)" : " (Allow)")
                + " names the account "
                + account
                + ", which matches no request; replace it with "
                + Principal.ACCOUNT);
  }

  /// A restriction that names a table only in other regions restricts nothing here.
  Stream<String> otherRegions(List<String> regions) {
    if (statement.isDeny() == statement.resources().isNegated()) {
      return Stream.empty();
    }
    List<Matcher> arns =
        statement.resources().patterns().stream()
            .map(each -> TABLE_ARN.matcher(each.source()))
            .filter(Matcher::matches)
            .toList();
    Set<String> covered =
        arns.stream()
            .filter(arn -> regions.stream().anyMatch(Glob.of(arn.group(1))::matches))
            .map(arn -> arn.group(2))
            .collect(Collectors.toSet());
    return arns.stream()
        .filter(arn -> !covered.contains(arn.group(2)))
        .map(arn ->
            statement.label()
                + " restricts "
                + arn.group()
                + ", which matches no request; replace its region with "
                + regions.getFirst()
                + " or *");
  }

  private Stream<String> principals() {
    return statement.principals() instanceof PrincipalSet(var names, _)
        ? names.stream().sorted()
        : Stream.empty();
  }

  private Stream<Condition> conditions(ConditionKey.Kind kind) {
    return statement.conditions().stream().filter(each -> each.key().kind() == kind);
  }
}
