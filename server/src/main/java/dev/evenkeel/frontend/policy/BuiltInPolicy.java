package dev.evenkeel.frontend.policy;

import dev.evenkeel.data.text.JsonTree;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The managed policies that every cluster has. Their documents are resources of this package.
public enum BuiltInPolicy {
  ADMINISTRATOR("administrator"),
  OPERATOR("operator"),
  READ_WRITE("read-write"),
  READ_ONLY("read-only"),
  MONITORING("monitoring"),
  // AWS's policies, as far as they concern this server.
  AWS_ADMINISTRATOR("AdministratorAccess"),
  AWS_FULL_ACCESS("AmazonDynamoDBFullAccess"),
  AWS_READ_ONLY("AmazonDynamoDBReadOnlyAccess"),
  AWS_FULL_ACCESS_V2("AmazonDynamoDBFullAccess_v2"),
  AWS_LAMBDA_EXECUTION("AWSLambdaDynamoDBExecutionRole"),
  AWS_LAMBDA_INVOCATION("AWSLambdaInvocation-DynamoDB"),
  AWS_LAMBDA_BASIC("AWSLambdaBasicExecutionRole");

  public static final String ARN_PREFIX = "arn:aws:iam::aws:policy/";

  private static final String TABLES = "arn:aws:dynamodb:*:*:table/";

  /// Only a final wildcard is safe: `table/*-a` also matches `table/other/index/x-a`.
  private static final Pattern TABLE_PATTERN = Pattern.compile("[\\w.-]{3,255}|[\\w.-]{0,255}\\*");

  private static final int TABLE_PATTERNS_MAX = 20;

  private final String policyName;

  BuiltInPolicy(String policyName) {
    this.policyName = policyName;
  }

  /// Returns a policy that the key file can name.
  public static Optional<BuiltInPolicy> named(String name) {
    return Stream.of(values())
        .filter(each -> each.compareTo(AWS_READ_ONLY) <= 0 && each.policyName.equals(name))
        .findFirst();
  }

  public String policyName() {
    return policyName;
  }

  public String path() {
    return this == AWS_LAMBDA_EXECUTION || this == AWS_LAMBDA_BASIC ? "/service-role/" : "/";
  }

  public String arn() {
    return ARN_PREFIX + path().substring(1) + policyName;
  }

  public String document() {
    BuiltInPolicy source =
        switch (this) {
          case AWS_ADMINISTRATOR -> ADMINISTRATOR;
          case AWS_LAMBDA_INVOCATION -> AWS_LAMBDA_EXECUTION;
          default -> this;
        };
    return PolicyResources.read(source.policyName + ".json");
  }

  /// Returns the document, restricted to some tables with their indexes and streams.
  ///
  /// @param tables names, each of which may end with `*`; none for no restriction
  /// @throws IllegalArgumentException with a message for the operator
  public String document(List<String> tables) {
    if (tables.isEmpty()) {
      return document();
    }
    if (this != READ_WRITE && this != READ_ONLY) {
      throw new IllegalArgumentException(
          "only the policies read-write and read-only can be restricted to tables");
    }
    if (tables.size() > TABLE_PATTERNS_MAX) {
      throw new IllegalArgumentException(
          "a key can be restricted to at most " + TABLE_PATTERNS_MAX + " tables or prefixes");
    }
    List<String> resources = new ArrayList<>();
    for (String table : tables) {
      if (!TABLE_PATTERN.matcher(table).matches()) {
        throw new IllegalArgumentException(
            "invalid table '" + table + "'; pass a table name, or a prefix followed by *");
      }
      resources.addAll(List.of(TABLES + table, TABLES + table + "/*"));
    }
    return document().replace('"' + TABLES + "*\"", JsonTree.write(resources));
  }
}
