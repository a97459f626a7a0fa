package dev.evenkeel.frontend.policy;

import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A key that conditions and policy variables can refer to. Names ignore case.
///
/// @param suffix the lowercase tag name, or the whole lowercase name of a claim; otherwise empty
public record ConditionKey(Kind kind, String suffix) {
  private static final Pattern CLAIM =
      Pattern.compile("(?!(?:aws|dynamodb|iam|sts|saml):[a-z]+$).+:(?:sub|aud)");

  /// The keys that the server supplies. A name that ends with a slash is followed by a tag name.
  public enum Kind {
    LEADING_KEYS("dynamodb:LeadingKeys"),
    FIRST_PARTITION_KEYS("dynamodb:FirstPartitionKeyValues"),
    SECOND_PARTITION_KEYS("dynamodb:SecondPartitionKeyValues"),
    THIRD_PARTITION_KEYS("dynamodb:ThirdPartitionKeyValues"),
    FOURTH_PARTITION_KEYS("dynamodb:FourthPartitionKeyValues"),
    ATTRIBUTES("dynamodb:Attributes"),
    SELECT("dynamodb:Select"),
    RETURN_VALUES("dynamodb:ReturnValues"),
    RETURN_CONSUMED_CAPACITY("dynamodb:ReturnConsumedCapacity"),
    ENCLOSING_OPERATION("dynamodb:EnclosingOperation"),
    FULL_TABLE_SCAN("dynamodb:FullTableScan"),
    RESOURCE_TAG("aws:ResourceTag/"),
    REQUEST_TAG("aws:RequestTag/"),
    TAG_KEYS("aws:TagKeys"),
    PRINCIPAL_TAG("aws:PrincipalTag/"),
    PRINCIPAL_ARN("aws:PrincipalArn"),
    PRINCIPAL_ACCOUNT("aws:PrincipalAccount"),
    PRINCIPAL_TYPE("aws:PrincipalType"),
    PRINCIPAL_IS_SERVICE("aws:PrincipalIsAWSService"),
    VIA_SERVICE("aws:ViaAWSService"),
    USER_NAME("aws:username"),
    USER_ID("aws:userid"),
    TOKEN_ISSUE_TIME("aws:TokenIssueTime"),
    FEDERATED_PROVIDER("aws:FederatedProvider"),
    RESOURCE_ACCOUNT("aws:ResourceAccount"),
    REQUESTED_REGION("aws:RequestedRegion"),
    CURRENT_TIME("aws:CurrentTime"),
    EPOCH_TIME("aws:EpochTime"),
    SECURE_TRANSPORT("aws:SecureTransport"),
    SOURCE_IP("aws:SourceIp"),
    POLICY_ARN("iam:PolicyARN"),
    PERMISSIONS_BOUNDARY("iam:PermissionsBoundary"),
    EXTERNAL_ID("sts:ExternalId"),
    ROLE_SESSION_NAME("sts:RoleSessionName"),
    /// `<issuer>:sub` or `<issuer>:aud` of a web identity token.
    CLAIM("");

    private final String text;

    Kind(String text) {
      this.text = text;
    }

    /// Whether one request can have several values for the key.
    boolean isMultivalued() {
      return compareTo(ATTRIBUTES) <= 0 || this == TAG_KEYS;
    }
  }

  /// Returns null if the server does not supply a key with this name.
  public static @Nullable ConditionKey parse(String name) {
    String lower = name.toLowerCase(Locale.ROOT);
    for (Kind kind : Kind.values()) {
      String known = kind.text.toLowerCase(Locale.ROOT);
      boolean matches =
          known.endsWith("/")
              ? lower.startsWith(known) && lower.length() > known.length()
              : kind == Kind.CLAIM ? CLAIM.matcher(lower).matches() : lower.equals(known);
      if (matches) {
        return new ConditionKey(kind, lower.substring(known.length()));
      }
    }
    return null;
  }

  @Override
  public String toString() {
    return kind.text + suffix;
  }
}
