package dev.evenkeel.conformance.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.conformance.SecuredNode;
import dev.evenkeel.conformance.Tool;
import dev.evenkeel.node.AccessClient;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Gives boto3 a role with a service account token from a real API server.
@Tag("extended")
class ServiceAccountTest {
  private static final String PROGRAM =
      "import boto3; print(boto3.client('sts').get_caller_identity()['Arn'], boto3.client('dynamodb').list_tables()['TableNames'])";

  @Test
  void aPodNeedsNoStoredSecret(@TempDir Path directory) throws Exception {
    Workspace workspace = new Workspace(directory);
    workspace
        .tool()
        .require("there is no boto3", Workspace.TIMEOUT, List.of("python3", "-c", "import boto3"));
    try (ControlPlane api = new ControlPlane(workspace);
        SecuredNode node = new SecuredNode(directory, "local")) {
      api.startApiServer();
      AccessClient root = node.root();
      root.createTable("orders", "").ok();
      String provider =
          root.iam(
                  "CreateOpenIDConnectProvider",
                  "Url",
                  ControlPlane.ISSUER,
                  "ClientIDList.member.1",
                  "sts.amazonaws.com")
              .get("OpenIDConnectProviderArn");
      String keys =
          workspace.run("kubectl get --raw /openid/v1/jwks").strip().replace("\"", "\\\"");
      root.call(
              "EvenkeelAdmin_1.PutOidcKeys",
              "{'Issuer':'%s','Keys':'%s'}".formatted(ControlPlane.ISSUER, keys))
          .ok();
      String trust =
          "{'Effect':'Allow','Principal':{'Federated':'%s'},'Action':'sts:AssumeRoleWithWebIdentity','Condition':{'StringEquals':{'%s:sub':'system:serviceaccount:db:shop'}}}"
              .formatted(provider, ControlPlane.ISSUER.replace("https://", ""));
      String role =
          root.iam(
                  "CreateRole",
                  "RoleName",
                  "shop",
                  "AssumeRolePolicyDocument",
                  AccessClient.policy(trust))
              .get("Arn");
      root.iam(
              "AttachRolePolicy",
              "RoleName",
              "shop",
              "PolicyArn",
              "arn:aws:iam::aws:policy/read-only")
          .ok();

      Tool pod = node.tool("local").with("AWS_ROLE_ARN", role);
      assertThat(run(workspace, pod, "shop").orFail().output())
          .contains(":assumed-role/shop/", "['orders']");
      assertThat(run(workspace, pod, "other").errors()).contains("(AccessDenied)");
    }
  }

  private static Tool.Outcome run(Workspace workspace, Tool pod, String account) throws Exception {
    workspace.run("kubectl create serviceaccount " + account);
    Path token =
        workspace.write(
            "token",
            workspace.run("kubectl create token " + account + " --audience sts.amazonaws.com"));
    return pod.with("AWS_WEB_IDENTITY_TOKEN_FILE", token.toString())
        .run(Workspace.TIMEOUT, List.of("python3", "-c", PROGRAM));
  }
}
