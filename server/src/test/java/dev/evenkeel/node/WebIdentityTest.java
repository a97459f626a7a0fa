package dev.evenkeel.node;

import static dev.evenkeel.node.AccessClient.IAM;
import static dev.evenkeel.node.AccessClient.policy;
import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.PlainJWT;
import com.nimbusds.jwt.SignedJWT;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Exchanges OpenID Connect tokens for role sessions.
class WebIdentityTest {
  private static KeyedNode node;
  private static AccessClient root;

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    node = new KeyedNode(directory);
    root = node.root();
    root.createTable("pods", "").ok();
    String provider =
        root.iam(
                "CreateOpenIDConnectProvider",
                "Url",
                ISSUER,
                "ClientIDList.member.1",
                "sts.amazonaws.com")
            .get("OpenIDConnectProviderArn");
    key = new ECKeyGenerator(Curve.P_256).keyID("one").generate();
    Path file =
        Files.writeString(
            directory.resolve("keys.json"), "\uFEFF" + new JWKSet(key).toString(false));
    assertThat(node.run(root, "policy", "oidc-keys", ISSUER, file.toString()).text())
        .isEqualTo("stored the keys of " + provider + "\n");
    String trust =
        "{'Effect':'Allow','Principal':{'Federated':'%s'},'Action':'sts:AssumeRoleWithWebIdentity','Condition':{'StringLike':{'%s:sub':'system:serviceaccount:shop:*'}}}"
            .formatted(provider, CLAIM);
    root.iam("CreateRole", "RoleName", "pods", "AssumeRolePolicyDocument", policy(trust)).ok();
    String own =
        "{'Effect':'Allow','Action':'dynamodb:GetItem','Resource':'*','Condition':{'StringEquals':{'dynamodb:LeadingKeys':'${%s:sub}'}}}"
            .formatted(CLAIM);
    root.iam(
            "PutRolePolicy", "RoleName", "pods", "PolicyName", "own", "PolicyDocument", policy(own))
        .ok();
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  private static final String ISSUER = "https://127.0.0.1:1/cluster";
  private static final String CLAIM = "127.0.0.1:1/cluster";
  private static ECKey key;

  private static JWTClaimsSet.Builder claims() {
    return new JWTClaimsSet.Builder()
        .issuer(ISSUER)
        .subject("system:serviceaccount:shop:app")
        .audience(List.of("other", "sts.amazonaws.com"))
        .expirationTime(Date.from(Instant.now().plusSeconds(600)));
  }

  private static String signed(ECKey with, JWTClaimsSet.Builder claims) throws JOSEException {
    SignedJWT jwt =
        new SignedJWT(
            new JWSHeader.Builder(JWSAlgorithm.ES256).keyID("one").build(), claims.build());
    jwt.sign(new ECDSASigner(with));
    return jwt.serialize();
  }

  private static AccessClient.Result exchange(String token) {
    return exchange("pods", token);
  }

  private static AccessClient.Result exchange(String role, String token) {
    return root.as("", "")
        .iam(
            "AssumeRoleWithWebIdentity",
            "RoleArn",
            IAM + "role/" + role,
            "RoleSessionName",
            "pod",
            "WebIdentityToken",
            token);
  }

  @Test
  void aValidTokenGetsASessionThatCarriesItsClaims() throws Exception {
    String token = signed(key, claims());
    AccessClient pod = root.as(exchange(token + "\n"));
    assertThat(
            pod.call(
                    "GetItem",
                    "{'TableName':'pods','Key':{'p':{'S':'system:serviceaccount:shop:app'}}}")
                .code())
        .isEqualTo("OK");
    assertThat(pod.read("pods")).isEqualTo("AccessDeniedException");
    assertThat(node.auditLog())
        .anyMatch(line ->
            line.contains("\"Subject\":\"system:serviceaccount:shop:app\"")
                && line.contains(pod.id()))
        .noneMatch(line ->
            line.contains(token) || line.contains(pod.secret()) || line.contains(pod.token()));
  }

  @Test
  void rejectsEveryOtherToken() throws Exception {
    SignedJWT symmetric =
        new SignedJWT(
            new JWSHeader.Builder(JWSAlgorithm.HS256).keyID("one").build(), claims().build());
    symmetric.sign(new MACSigner(key.toPublicJWK().toJSONString()));
    assertThat(
            List.of(
                signed(new ECKeyGenerator(Curve.P_256).keyID("one").generate(), claims()),
                symmetric.serialize(),
                new PlainJWT(claims().build()).serialize(),
                signed(key, claims().issuer(ISSUER + "2")),
                signed(key, claims().issuer(CLAIM)),
                signed(key, claims().audience("other")),
                signed(key, claims().subject(null)),
                signed(key, claims().expirationTime(null)),
                signed(key, claims().notBeforeTime(Date.from(Instant.now().plusSeconds(3_600)))),
                "bnVsbA.bnVsbA.bnVsbA",
                "garbage"))
        .map(token -> exchange(token).code())
        .containsOnly("InvalidIdentityToken");
    assertThat(
            exchange(
                    signed(
                        key, claims().expirationTime(Date.from(Instant.now().minusSeconds(120)))))
                .code())
        .isEqualTo("ExpiredTokenException");
    assertThat(exchange(signed(key, claims().subject("system:serviceaccount:other:app"))).code())
        .isEqualTo("AccessDenied");
    assertThat(
            root.iam("AssumeRole", "RoleArn", IAM + "role/pods", "RoleSessionName", "pod").code())
        .isEqualTo("AccessDenied");
  }

  @Test
  void theAuthorizedPartyReplacesTheAudience() throws Exception {
    assertThat(exchange(signed(key, claims().claim("azp", "other"))).code())
        .isEqualTo("InvalidIdentityToken");
    assertThat(
            exchange(signed(key, claims().audience("other").claim("azp", "sts.amazonaws.com")))
                .get("Audience"))
        .isEqualTo("sts.amazonaws.com");
  }

  @Test
  void rejectsARoleForEveryCustomerOfASharedIssuer() {
    String trust =
        policy(
            "{'Effect':'Allow','Principal':{'Federated':'%soidc-provider/token.actions.githubusercontent.com'},'Action':'sts:*'}"
                .formatted(IAM));

    assertThat(
            List.of(
                root.iam("CreateRole", "RoleName", "open", "AssumeRolePolicyDocument", trust),
                root.iam("UpdateAssumeRolePolicy", "RoleName", "pods", "PolicyDocument", trust)))
        .allSatisfy(each ->
            assertThat(each.body()).contains("MalformedPolicyDocument", "lets every customer"));
  }

  @Test
  void aTokensTagsBecomeSessionTags() throws Exception {
    root.iam(
            "CreateRole",
            "RoleName",
            "tagged",
            "AssumeRolePolicyDocument",
            policy(
                "{'Effect':'Allow','Principal':{'Federated':'%soidc-provider/%s'},'Action':'sts:*'}"
                    .formatted(IAM, CLAIM)))
        .ok();
    root.iam(
            "PutRolePolicy",
            "RoleName",
            "tagged",
            "PolicyName",
            "own",
            "PolicyDocument",
            policy(AccessClient.allow("*", AccessClient.TABLE + "${aws:PrincipalTag/table}")))
        .ok();
    String tags = "https://aws.amazon.com/tags";
    for (String token :
        List.of(
            signed(
                key,
                claims().claim(tags, Map.of("principal_tags", Map.of("table", List.of("pods"))))),
            signed(key, claims().claim(tags + "/principal_tags/table", "pods")))) {
      assertThat(root.as(exchange("tagged", token)).read("pods")).isEqualTo("OK");
      assertThat(exchange(token).body()).contains("not authorized to perform: sts:TagSession");
    }
  }

  @Test
  void rejectsASourceIdentity() throws Exception {
    assertThat(
            exchange(signed(key, claims().claim("https://aws.amazon.com/source_identity", "me")))
                .body())
        .contains("is not supported");
  }
}
