package dev.evenkeel.frontend.policy;

import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A key that conditions and policy variables can refer to. Names ignore case.
///
/// @param suffix the lowercase tag name, or the whole lowercase name of a claim or an unset key;
///   otherwise empty
public record ConditionKey(Kind kind, String suffix) {
  private static final Pattern CLAIM =
      Pattern.compile("(?!(?:aws|dynamodb|iam|sts|saml):[a-z]+$).+:(?:sub|aud)");

  /// Keys that AWS would not set for this server's requests either. They describe calls by AWS
  /// services, or parameters, operations and services that this server rejects.
  ///
  /// Keys about the caller's network, organization or host must not be added, such as
  /// `aws:SourceVpc` or `lambda:SourceFunctionArn`. AWS may set them, so ignoring them could
  /// disable a `Deny`.
  private static final Pattern UNSET =
      Pattern.compile(
          "aws:(?:CalledVia(?:First|Last)?|PrincipalServiceName(?:sList)?|MultiFactorAuthAge)"
              + "|aws:Source(?:Account|Arn|Identity|OrgID|OrgPaths|Owner)"
              + "|iam:(?:AssociatedResourceArn|AWSServiceName|OrganizationsPolicyId|PassedToService)"
              + "|sts:(?:AWSServiceName|RequestContext/.+|RequestContextProviders|SourceIdentity)"
              + "|(?:cloudformation|cloudwatch|dax|events|kinesis|kms|logs|s3|secretsmanager|sns|sqs):.+",
          Pattern.CASE_INSENSITIVE);

  /// The keys that policies can use. A name that ends with a slash is followed by a tag name.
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
    CLAIM(""),
    TRANSITIVE_TAG_KEYS("sts:TransitiveTagKeys"),
    SERVICE_NAMESPACE("application-autoscaling:service-namespace"),
    SCALABLE_DIMENSION("application-autoscaling:scalable-dimension"),
    FUNCTION_ARN("lambda:FunctionArn"),
    /// A key that is absent from every request.
    UNSET("");

    private final String text;

    Kind(String text) {
      this.text = text;
    }

    /// Whether one request can have several values for the key.
    boolean isMultivalued() {
      return compareTo(ATTRIBUTES) <= 0 || this == TAG_KEYS || this == TRANSITIVE_TAG_KEYS;
    }

    /// Whether a policy variable can refer to the key.
    boolean isVariable() {
      return !isMultivalued() && compareTo(CLAIM) <= 0;
    }
  }

  /// Returns null if the server cannot evaluate a key with this name.
  public static @Nullable ConditionKey parse(String name) {
    String lower = name.toLowerCase(Locale.ROOT);
    for (Kind kind : Kind.values()) {
      String known = kind.text.toLowerCase(Locale.ROOT);
      boolean matches =
          switch (kind) {
            case CLAIM -> CLAIM.matcher(lower).matches();
            case UNSET -> UNSET.matcher(lower).matches();
            default ->
                known.endsWith("/")
                    ? lower.startsWith(known) && lower.length() > known.length()
                    : lower.equals(known);
          };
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
