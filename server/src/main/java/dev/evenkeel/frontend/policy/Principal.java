package dev.evenkeel.frontend.policy;

import dev.evenkeel.data.model.ServiceArn;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// An authenticated caller, with the policies that apply to it. Immutable.
///
/// @param arn the ARN of the account's root, a user, a role session or an identity provider
/// @param roleArn the ARN of the role, for a role session
/// @param id the unique ID of the user or role, which differs if its name is reused
/// @param accessKey the ID of the key that signed the request, or empty
/// @param context the condition keys that describe the caller
/// @param sessionTags empty unless the caller is a role session
public record Principal(
    String arn,
    @Nullable String roleArn,
    String id,
    String accessKey,
    List<Attachment> policies,
    Context context,
    List<SessionTag> sessionTags) {
  /// The ID of the only account.
  public static final String ACCOUNT = ServiceArn.ACCOUNT;

  /// The start of the ARN of every IAM resource in the account.
  public static final String IAM = "arn:aws:iam::" + ACCOUNT + ":";

  public static final String ROOT_ARN = IAM + "root";

  private static final Context ROOT_CONTEXT = context("Account", ROOT_ARN, ACCOUNT);

  /// The caller of a server that has no access keys.
  public static final Principal ANONYMOUS_ROOT = root("");

  /// The caller of an operation that needs no credentials.
  public static final Principal UNSIGNED = unverified("");

  /// Creates a caller that is not a role session.
  public Principal(
      String arn, String id, String accessKey, List<Attachment> policies, Context context) {
    this(arn, null, id, accessKey, policies, context, List.of());
  }

  /// The ways in which a policy can apply to an access.
  public enum Source {
    IDENTITY("identity-based policy"),
    BOUNDARY("permissions boundary"),
    SESSION("session policy"),
    RESOURCE("resource-based policy");

    private final String text;

    Source(String text) {
      this.text = text;
    }

    @Override
    public String toString() {
      return text;
    }
  }

  /// A policy, and the name by which explanations refer to it.
  public record Attachment(Source source, String name, Policy policy) {}

  /// Returns a caller without permissions that has named an access key.
  public static Principal unverified(String accessKey) {
    return new Principal("anonymous", "", accessKey, List.of(), Context.EMPTY);
  }

  public static Principal root(String accessKey) {
    return new Principal(ROOT_ARN, ACCOUNT, accessKey, List.of(), ROOT_CONTEXT);
  }

  /// Returns the condition keys that every principal in the account has.
  public static Context context(String type, String arn, String userId) {
    return Context.EMPTY
        .with(ConditionKey.Kind.PRINCIPAL_IS_SERVICE, "false")
        .with(ConditionKey.Kind.PRINCIPAL_ACCOUNT, ACCOUNT)
        .with(ConditionKey.Kind.PRINCIPAL_TYPE, type)
        .with(ConditionKey.Kind.PRINCIPAL_ARN, arn)
        .with(ConditionKey.Kind.USER_ID, userId);
  }

  public boolean isRoot() {
    return id.equals(ACCOUNT);
  }

  /// Whether the caller belongs to the account, unlike the holder of a web identity token.
  boolean isInAccount() {
    return !id.isEmpty();
  }
}
