package dev.evenkeel.frontend.iam;

import dev.evenkeel.cluster.catalogue.IamEntity;
import dev.evenkeel.cluster.catalogue.IamEntity.Kind;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.frontend.api.Arns;
import dev.evenkeel.frontend.api.Origin;
import dev.evenkeel.frontend.auth.Issuer;
import dev.evenkeel.frontend.iam.QueryOperation.Service;
import dev.evenkeel.frontend.policy.ConditionKey;
import dev.evenkeel.frontend.policy.Policy;
import dev.evenkeel.frontend.policy.Principal;
import dev.evenkeel.frontend.policy.SessionTag;
import dev.evenkeel.frontend.policy.StoredPolicies;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The STS operations. They use only the view, so sessions can be renewed while the catalogue is
/// unavailable.
record StsOperations(
    Entities entities, Issuer issuer, StoredPolicies policies, WebIdentities webIdentities) {
  private static final long SESSION_SECONDS_MIN = 900;
  private static final int KEY_ID_CHARS = 20;
  private static final int POLICY_ARNS_MAX = 10;

  /// The limit on the session policy and the policy ARNs together.
  private static final int POLICY_CHARS_MAX = 2_048;

  private static final Form.Text SESSION_NAME = new Form.Text("[\\w+=,.@-]+", 2, 64);
  private static final Form.Text TOKEN = new Form.Text("\\s*[\\w.=-]+\\s*", 4, 20_000);
  private static final List<String> UNSUPPORTED =
      List.of("SerialNumber", "TokenCode", "SourceIdentity", "ProvidedContexts", "ProviderId");

  List<QueryOperation> all() {
    return List.of(
        new QueryOperation(
            Service.STS,
            "GetCallerIdentity",
            (_, _) -> Subject.OPEN,
            (_, _, origin) -> identity(origin.principal())),
        new QueryOperation(
            Service.STS, "AssumeRole", (form, origin) -> role(form, origin, null), this::assume),
        new QueryOperation(
            Service.STS,
            "AssumeRoleWithWebIdentity",
            (form, origin) ->
                role(
                    form,
                    origin,
                    webIdentities.verify(form.secret("WebIdentityToken", TOKEN).strip())),
            this::assume));
  }

  private static Xml identity(Principal caller) {
    Collection<String> userId =
        caller.context().values(new ConditionKey(ConditionKey.Kind.USER_ID, ""));
    return Xml.of("Arn", caller.arn())
        .put("UserId", userId.iterator().next())
        .put("Account", Principal.ACCOUNT);
  }

  /// A role that does not exist has no trust policy, so it is denied like any other.
  private Subject role(Form form, Origin origin, @Nullable WebIdentity webIdentity) {
    String arn = form.required("RoleArn", Form.ARN);
    Subject role = entities.withArn(Kind.ROLE, arn);
    @Nullable IamEntity found = role.entity();
    @Nullable Policy trust =
        found != null
            ? policies.of(
                found.role().trustPolicy(), Policy.Type.TRUST, found.role().principalIds())
            : null;
    List<SessionTag> tags =
        webIdentity == null ? SessionTags.ofRequest(form, origin.principal()) : webIdentity.tags();
    return new Subject(
        arn,
        role.entity(),
        trust,
        role.keys()
            .or(SessionTags.requestKeys(tags))
            .with(
                ConditionKey.Kind.ROLE_SESSION_NAME, form.required("RoleSessionName", SESSION_NAME))
            .with(
                ConditionKey.Kind.EXTERNAL_ID,
                form.has("ExternalId") ? form.secret("ExternalId", Form.WORD) : null),
        webIdentity,
        tags);
  }

  private Xml assume(Form form, Subject subject, Origin origin) {
    for (String parameter : UNSUPPORTED) {
      if (form.has(parameter + ".member")
          || form.optional(parameter, Form.DESCRIPTION, "").length() > 0) {
        throw ApiException.notSupported("The parameter " + parameter);
      }
    }
    IamEntity role = subject.existing();
    String policy =
        form.has("Policy")
            ? PolicyText.read(form, "Policy", Policy.Type.IDENTITY, POLICY_CHARS_MAX, entities)
                .document()
            : "";
    List<String> arns = form.list("PolicyArns", ".arn", Form.ARN);
    Entities.checkQuota(arns.size(), POLICY_ARNS_MAX, "PolicyArnsPerSession");
    Entities.checkQuota(
        policy.length() + String.join("", arns).length(), POLICY_CHARS_MAX, "PolicySize");
    @Nullable WebIdentity web = subject.webIdentity();
    long now = entities.nowMillis() / 1_000;
    SessionToken session =
        new SessionToken(
            entities.newId(Issuer.SESSION_KEY_PREFIX, KEY_ID_CHARS),
            role.name(),
            role.id(),
            form.required("RoleSessionName", SESSION_NAME),
            now,
            now + duration(form, role, origin.principal()),
            policy,
            arns.stream().map(entities::reference).toList(),
            web == null ? "" : Arns.of(web.provider()),
            web == null ? Map.of() : web.claims(),
            subject.sessionTags());
    Xml result = credentials(session.sign(issuer.forSession(Instant.ofEpochSecond(now))));
    return web == null
        ? result
        : result
            .put("SubjectFromWebIdentityToken", web.subject())
            .put("Audience", web.audience())
            .put("Provider", session.provider());
  }

  private static long duration(Form form, IamEntity role, Principal caller) {
    long seconds =
        form.number(
            "DurationSeconds",
            SESSION_SECONDS_MIN,
            RoleOperations.SESSION_SECONDS_MAX,
            RoleOperations.SESSION_SECONDS_DEFAULT);
    if (caller.roleArn() != null && seconds > RoleOperations.SESSION_SECONDS_DEFAULT) {
      throw ApiException.validation(
          "The requested DurationSeconds exceeds the 1 hour session limit for roles assumed by role chaining.");
    }
    if (seconds > role.role().sessionSecondsMax()) {
      throw ApiException.validation(
          "The requested DurationSeconds exceeds the MaxSessionDuration set for this role.");
    }
    return seconds;
  }

  private static Xml credentials(SessionToken.Signed token) {
    SessionToken session = token.session();
    return Xml.of(
            "Credentials",
            Xml.of("AccessKeyId", session.accessKey())
                .put("SecretAccessKey", token.secret())
                .put("SessionToken", token.text())
                .time("Expiration", session.expirySeconds() * 1_000))
        .put(
            "AssumedRoleUser", Xml.of("Arn", session.arn()).put("AssumedRoleId", session.userId()));
  }
}
