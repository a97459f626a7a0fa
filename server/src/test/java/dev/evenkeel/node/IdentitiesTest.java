package dev.evenkeel.node;

import static dev.evenkeel.node.AccessClient.IAM;
import static dev.evenkeel.node.AccessClient.TABLE;
import static dev.evenkeel.node.AccessClient.allow;
import static dev.evenkeel.node.AccessClient.policy;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests users, roles, sessions and table policies through the API.
class IdentitiesTest {
  private static KeyedNode node;
  private static AccessClient root;

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    node = new KeyedNode(directory);
    root = node.root();
    root.createTable("first", "").ok();
    root.createTable("second", "").ok();
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  private static final String DENIED = "AccessDeniedException";
  private static final String UNKNOWN = "UnrecognizedClientException";
  private static final String READ_ONLY = "arn:aws:iam::aws:policy/read-only";

  private static String trust(String principal) {
    return policy(
        "{'Effect':'Allow','Principal':{'AWS':'%s'},'Action':'sts:AssumeRole'}"
            .formatted(principal));
  }

  private static String newRole(String name, String trust) {
    String arn =
        root.iam("CreateRole", "RoleName", name, "AssumeRolePolicyDocument", trust).ok().get("Arn");
    root.iam("AttachRolePolicy", "RoleName", name, "PolicyArn", READ_ONLY).ok();
    return arn;
  }

  private static AccessClient.Result assume(AccessClient caller, String role, String... more) {
    return caller.iam(
        "AssumeRole",
        Stream.concat(Stream.of("RoleArn", role, "RoleSessionName", "job"), Stream.of(more))
            .toArray(String[]::new));
  }

  private static AccessClient.Result putPolicy(
      AccessClient caller, String table, String effect, String principal, String more) {
    String document =
        policy(
            "{'Effect':'%s','Principal':{'AWS':'%s'},'Action':'dynamodb:*','Resource':'%s'}"
                .formatted(effect, principal, TABLE + table));
    return caller.call(
        "PutResourcePolicy",
        "{'ResourceArn':'%s','Policy':'%s'%s}"
            .formatted(TABLE + table, document.replace("\"", "\\\""), more));
  }

  private static void delete(AccessClient user, String name) {
    root.iam("DeleteAccessKey", "UserName", name, "AccessKeyId", user.id()).ok();
    root.iam("DeleteUser", "UserName", name).ok();
  }

  @Test
  void aKeyWorksOnlyWhileItIsActive() {
    AccessClient user = root.newUser("keyed", allow("*", "*"));
    assertThat(user.iam("GetUser").get("UserName")).isEqualTo("keyed");
    assertThat(user.as(user.id(), "x".repeat(40)).read("first"))
        .isEqualTo("InvalidSignatureException");
    root.iam("UpdateAccessKey", "UserName", "keyed", "AccessKeyId", user.id(), "Status", "Inactive")
        .ok();
    assertThat(user.read("first")).isEqualTo(UNKNOWN);
    assertThat(user.iam("GetCallerIdentity").code()).isEqualTo("InvalidClientTokenId");
    root.iam("UpdateAccessKey", "UserName", "keyed", "AccessKeyId", user.id(), "Status", "Active")
        .ok();
    assertThat(user.read("first")).isEqualTo("OK");
    root.iam("CreateAccessKey", "UserName", "keyed").ok();
    assertThat(root.iam("CreateAccessKey", "UserName", "keyed").code()).isEqualTo("LimitExceeded");
    assertThat(root.iam("DeleteUser", "UserName", "keyed").code()).isEqualTo("DeleteConflict");
    assertThat(root.iam("CreateUser", "UserName", "KEYED").code()).isEqualTo("EntityAlreadyExists");
    assertThat(root.iam("GetUser", "UserName", "none").status()).isEqualTo(404);
  }

  @Test
  void aManagedPolicyAppliesInItsDefaultVersion() {
    AccessClient user = root.newUser("versioned");
    String arn =
        root.iam(
                "CreatePolicy",
                "PolicyName",
                "p",
                "Path",
                "/team/",
                "PolicyDocument",
                policy(allow("dynamodb:Get*", TABLE + "first")))
            .get("Arn");
    root.iam("AttachUserPolicy", "UserName", "versioned", "PolicyArn", arn).ok();
    root.iam(
            "CreatePolicyVersion",
            "PolicyArn",
            arn,
            "PolicyDocument",
            policy(allow("dynamodb:Get*", TABLE + "second")))
        .ok();
    assertThat(List.of(user.read("first"), user.read("second"))).containsExactly("OK", DENIED);
    root.iam("SetDefaultPolicyVersion", "PolicyArn", arn, "VersionId", "v2").ok();
    assertThat(List.of(user.read("first"), user.read("second"))).containsExactly(DENIED, "OK");
    assertThat(root.iam("GetPolicyVersion", "PolicyArn", arn, "VersionId", "v2").get("Document"))
        .startsWith("%7B%22Version");
    assertThat(root.iam("DeletePolicyVersion", "PolicyArn", arn, "VersionId", "v2").code())
        .isEqualTo("DeleteConflict");
    root.iam("DeletePolicyVersion", "PolicyArn", arn, "VersionId", "v1").ok();
    assertThat(root.iam("DeletePolicy", "PolicyArn", arn).code()).isEqualTo("DeleteConflict");
    assertThat(root.iam("ListEntitiesForPolicy", "PolicyArn", arn).all("UserName"))
        .containsExactly("versioned");
    root.iam("DetachUserPolicy", "UserName", "versioned", "PolicyArn", arn).ok();
    assertThat(user.read("second")).isEqualTo(DENIED);
    root.iam("DeletePolicy", "PolicyArn", arn).ok();
    assertThat(root.iam("DeletePolicy", "PolicyArn", READ_ONLY).body())
        .contains("cannot be changed");
  }

  @Test
  void aBoundaryAndASessionPolicyOnlyRestrict() {
    AccessClient user = root.newUser("bounded", allow("*", "*"));
    String role = newRole("bounded", trust("000000000000"));
    AccessClient session =
        user.as(assume(user, role, "Policy", policy(allow("*", TABLE + "first"))));
    assertThat(session.iam("GetCallerIdentity").get("Arn"))
        .isEqualTo("arn:aws:sts::000000000000:assumed-role/bounded/job");
    assertThat(session.read("first")).isEqualTo("OK");
    assertThat(session.call("Scan", "{'TableName':'second'}").body())
        .contains("because no session policy allows");
    assertThat(session.call("DeleteTable", "{'TableName':'first'}").body())
        .contains("because no identity-based policy allows");

    root.iam("PutUserPermissionsBoundary", "UserName", "bounded", "PermissionsBoundary", READ_ONLY)
        .ok();
    assertThat(user.read("first")).isEqualTo("OK");
    assertThat(assume(user, role).body()).contains("because no permissions boundary allows");
  }

  @Test
  void aSessionNeedsItsOwnUnalteredToken() {
    String role = newRole("tokens", trust("000000000000"));
    AccessClient wide = root.as(assume(root, role));
    AccessClient narrow = root.as(assume(root, role, "Policy", policy(allow("iam:GetUser", "*"))));
    assertThat(List.of(wide.read("first"), narrow.read("first"))).containsExactly("OK", DENIED);
    String[] parts = narrow.token().split(":", -1);
    for (String token :
        List.of(
            "",
            wide.token(),
            parts[0] + ":" + wide.token().split(":", -1)[1] + ":" + parts[2],
            "::")) {
      assertThat(
              new AccessClient(root.endpoint(), narrow.id(), narrow.secret(), token).read("first"))
          .isEqualTo(UNKNOWN);
    }
    assertThat(assume(root, role, "DurationSeconds", "3601").body()).contains("MaxSessionDuration");
    assertThat(assume(root, role, "SourceIdentity", "me").body())
        .contains("SourceIdentity is not supported");
  }

  @Test
  void aReusedNameInheritsNothing() {
    AccessClient before = root.newUser("reused");
    String role = newRole("reused", trust(IAM + "user/reused"));
    root.createTable("shared", "").ok();
    putPolicy(root, "shared", "Allow", IAM + "user/reused", "").ok();
    AccessClient session = before.as(assume(before, role));
    assertThat(List.of(before.read("shared"), session.read("first"))).containsOnly("OK");

    delete(before, "reused");
    AccessClient after = root.newUser("reused");
    assertThat(List.of(before.read("shared"), after.read("shared"), assume(after, role).code()))
        .containsExactly(UNKNOWN, DENIED, "AccessDenied");
    putPolicy(root, "shared", "Allow", IAM + "user/reused", "").ok();
    assertThat(after.read("shared")).isEqualTo("OK");

    root.iam("DetachRolePolicy", "RoleName", "reused", "PolicyArn", READ_ONLY).ok();
    root.iam("DeleteRole", "RoleName", "reused").ok();
    newRole("reused", trust("000000000000"));
    assertThat(session.read("first")).isEqualTo(UNKNOWN);
  }

  @Test
  void aRootKeyCanAlwaysRemoveATablesPolicy() {
    AccessClient admin = root.newUser("locked", allow("*", "*"));
    root.createTable("locked", "").ok();
    assertThat(putPolicy(admin, "locked", "Deny", "*", "").body())
        .contains("will not allow you to update");
    putPolicy(admin, "locked", "Deny", "*", ",'ConfirmRemoveSelfResourceAccess':true").ok();
    assertThat(root.call("Scan", "{'TableName':'locked'}").body())
        .contains("with an explicit deny in a resource-based policy");
    String request = "{'ResourceArn':'" + TABLE + "locked'}";
    assertThat(admin.call("DeleteResourcePolicy", request).code()).isEqualTo(DENIED);
    root.call("DeleteResourcePolicy", request).ok();
    assertThat(admin.read("locked")).isEqualTo("OK");
  }

  @Test
  void tagsConnectPrincipalsAndTables() {
    AccessClient user =
        root.newUser(
            "tagged",
            "{'Effect':'Allow','Action':'dynamodb:GetItem','Resource':'*','Condition':{'StringEquals':{'aws:ResourceTag/team':'${aws:PrincipalTag/team}'},'IpAddress':{'aws:SourceIp':'127.0.0.0/8'}}}",
            "{'Effect':'Allow','Action':['dynamodb:CreateTable','dynamodb:TagResource'],'Resource':'*','Condition':{'StringEquals':{'aws:RequestTag/team':'${aws:PrincipalTag/team}'}}}");
    String red = ",'Tags':[{'Key':'team','Value':'red'}]";
    assertThat(user.createTable("red", red).code()).isEqualTo(DENIED);
    root.iam(
            "TagUser",
            "UserName",
            "tagged",
            "Tags.member.1.Key",
            "Team",
            "Tags.member.1.Value",
            "red")
        .ok();
    assertThat(user.createTable("red", red + ",'ResourcePolicy':'{}'").body())
        .contains("dynamodb:PutResourcePolicy");
    user.createTable("red", red).ok();
    assertThat(List.of(user.read("red"), user.read("first"))).containsExactly("OK", DENIED);
    root.iam("UntagUser", "UserName", "tagged", "TagKeys.member.1", "TEAM").ok();
    assertThat(user.read("red")).isEqualTo(DENIED);
  }

  @Test
  void enforcesSizeLimitsWithoutCountingWhitespace() {
    root.iam("CreateUser", "UserName", "sizes").ok();
    IntFunction<String> sized =
        chars ->
            policy(
                allow(
                    "dynamodb:*",
                    "arn:" + "x".repeat(chars - policy(allow("dynamodb:*", "arn:")).length())));
    root.iam(
            "PutUserPolicy",
            "UserName",
            "sizes",
            "PolicyName",
            "a",
            "PolicyDocument",
            " ".repeat(100_000) + sized.apply(2_048))
        .ok();
    assertThat(
            root.iam(
                    "PutUserPolicy",
                    "UserName",
                    "sizes",
                    "PolicyName",
                    "b",
                    "PolicyDocument",
                    sized.apply(200))
                .code())
        .isEqualTo("LimitExceeded");
    root.iam("CreatePolicy", "PolicyName", "largest", "PolicyDocument", sized.apply(6_144)).ok();
    assertThat(
            root.iam("CreatePolicy", "PolicyName", "larger", "PolicyDocument", sized.apply(6_145))
                .code())
        .isEqualTo("LimitExceeded");
    assertThat(
            root.iam("CreatePolicy", "PolicyName", "huge", "PolicyDocument", "x".repeat(600_000))
                .code())
        .isEqualTo("ValidationError");

    String role = newRole("sizes", trust("000000000000"));
    assertThat(
            root.as(assume(root, role, "Policy", sized.apply(2_048).replace('x', 'é')))
                .read("first"))
        .isEqualTo(DENIED);
    assertThat(assume(root, role, "Policy", sized.apply(2_049)).code()).isEqualTo("LimitExceeded");
  }

  @Test
  void pagesListingsAndEscapesText() {
    List.of("b", "A", "a-", "c")
        .forEach(name -> root.iam("CreateUser", "UserName", name, "Path", "/paged/").ok());
    AccessClient.Result page = root.iam("ListUsers", "PathPrefix", "/paged/", "MaxItems", "1");
    assertThat(page.all("UserName")).containsExactly("A");
    assertThat(
            root.iam("ListUsers", "PathPrefix", "/paged/", "Marker", page.get("Marker"))
                .all("UserName"))
        .containsExactly("a-", "b", "c");
    assertThat(
            root.iam("CreatePolicy", "PolicyName", "bad", "PolicyDocument", "{\"<x>\\u0001\":1}")
                .body())
        .contains("MalformedPolicyDocument", "Unknown field &#60;x&#62;?");
    assertThat(root.iam("CreateGroup").code()).isEqualTo("InvalidAction");
  }

  private static String[] tag(String key, String value, String... more) {
    return Stream.concat(
            Stream.of("Tags.member.1.Key", key, "Tags.member.1.Value", value), Stream.of(more))
        .toArray(String[]::new);
  }

  /// Creates a role that can read the partition key in its tag `tenant`, and assume itself.
  private static String tenantRole(String name) {
    String trust =
        policy(
            "{'Effect':'Allow','Principal':{'AWS':'000000000000'},'Action':['sts:AssumeRole','sts:TagSession'],'Condition':{'StringNotEquals':{'aws:RequestTag/tenant':'banned'}}}");
    String own =
        "{'Effect':'Allow','Action':'dynamodb:GetItem','Resource':'*','Condition':{'StringEquals':{'dynamodb:LeadingKeys':'${aws:PrincipalTag/tenant}'}}}";
    root.iam(
            "CreateRole",
            tag("Tenant", "none", "RoleName", name, "AssumeRolePolicyDocument", trust))
        .ok();
    root.iam(
            "PutRolePolicy",
            "RoleName",
            name,
            "PolicyName",
            "own",
            "PolicyDocument",
            policy(own, allow("sts:*", "*")))
        .ok();
    return IAM + "role/" + name;
  }

  @Test
  void sessionTagsOverrideTheTagsOfTheRole() {
    String role = tenantRole("tenants");
    assertThat(root.as(assume(root, role, tag("tenant", "a"))).read("first")).isEqualTo("OK");
    assertThat(root.as(assume(root, role, tag("tenant", "b"))).read("first")).isEqualTo(DENIED);
  }

  @Test
  void sessionTagsNeedPermission() {
    String role = tenantRole("guarded");
    assertThat(assume(root, role, tag("tenant", "banned")).code()).isEqualTo("AccessDenied");
    assertThat(
            List.of(
                assume(root, newRole("untagged", trust("000000000000")), tag("tenant", "a")),
                assume(
                    root.newUser("untagged", allow("sts:AssumeRole", "*")),
                    role,
                    tag("tenant", "a"))))
        .allMatch(each -> each.body().contains("not authorized to perform: sts:TagSession"));
  }

  @Test
  void onlyTransitiveTagsAreInheritedAndTheyCannotChange() {
    String role = tenantRole("chained");
    AccessClient plain = root.as(assume(root, role, tag("tenant", "a")));
    assertThat(root.as(assume(plain, role)).read("first")).isEqualTo(DENIED);
    AccessClient first =
        root.as(assume(root, role, tag("tenant", "a", "TransitiveTagKeys.member.1", "tenant")));
    AccessClient second = root.as(assume(first, role));
    assertThat(second.read("first")).isEqualTo("OK");
    assertThat(assume(second, role, tag("TENANT", "b")).body()).contains("is inherited");
  }

  @Test
  void theLargestSessionFitsInARequest() {
    String role = tenantRole("largest");
    List<String> parameters =
        new ArrayList<>(List.of("Policy", policy(allow("*", "arn:" + "é".repeat(1_950)))));
    for (int i = 1; i <= 16; i++) {
      parameters.addAll(
          List.of(
              "Tags.member." + i + ".Key",
              "k" + (10 + i),
              "Tags.member." + i + ".Value",
              "v".repeat(253)));
    }
    root.as(assume(root, role, parameters.toArray(String[]::new))).iam("GetCallerIdentity").ok();
    parameters.add(parameters.removeLast() + "v");
    assertThat(assume(root, role, parameters.toArray(String[]::new)).code())
        .isEqualTo("PackedPolicyTooLarge");
  }

  @Test
  void attachesAwsPoliciesForDynamoDb() {
    AccessClient user = root.newUser("managed");
    String aws = "arn:aws:iam::aws:policy/";
    root.iam(
            "AttachUserPolicy",
            "UserName",
            "managed",
            "PolicyArn",
            aws + "service-role/AWSLambdaDynamoDBExecutionRole")
        .ok();
    user.call("DynamoDBStreams_20120810.ListStreams", "{}").ok();
    assertThat(user.read("first")).isEqualTo(DENIED);
    root.iam(
            "AttachUserPolicy",
            "UserName",
            "managed",
            "PolicyArn",
            aws + "AmazonDynamoDBFullAccess_v2")
        .ok();
    assertThat(user.read("first")).isEqualTo("OK");
  }

  @Test
  void autoScalingSetsItsConditionKeys() {
    AccessClient user =
        root.newUser(
            "scaler",
            allow("dynamodb:*", "*"),
            "{'Effect':'Allow','Action':'*','Resource':'*','Condition':{'StringLike':{'application-autoscaling:service-namespace':'dynamodb','application-autoscaling:scalable-dimension':'*Read*'}}}");
    assertThat(List.of("Read", "Write"))
        .map(kind ->
            user.call(
                    "AnyScaleFrontendService.DeregisterScalableTarget",
                    "{'ServiceNamespace':'dynamodb','ResourceId':'table/first','ScalableDimension':'dynamodb:table:%sCapacityUnits'}"
                        .formatted(kind))
                .code())
        .containsExactly("ObjectNotFoundException", DENIED);
  }
}
