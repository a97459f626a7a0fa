package dev.evenkeel.simulation.control;

import static dev.evenkeel.node.AccessClient.form;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.node.AccessClient;
import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.tools.client.Credentials;

/// An IAM user who may read one partition key of a table. Checks that every process agrees on its
/// permissions soon after they change.
final class Tenant {
  static final String TABLE = "tenants";
  static final String NAME = "alice";
  static final String UNKNOWN = "UnrecognizedClientException";

  private static final long PROPAGATION_NANOS_MAX = 5 * Calls.SECOND;
  private static final String POLICY =
      AccessClient.policy(
          "{'Effect':'Allow','Action':'dynamodb:*','Resource':'*','Condition':{'ForAllValues:StringEquals':{'dynamodb:LeadingKeys':'${aws:username}'},'Null':{'dynamodb:LeadingKeys':'false'}}}");

  private final Calls calls;

  Tenant(Calls calls) {
    this.calls = calls;
  }

  /// Grants access, keeps it through a fault, revokes it, and grants it to a namesake.
  void run(Runnable fault) {
    calls.create(TABLE);
    Credentials first = create();
    expectEverywhere(first, "");
    fault.run();
    expectEverywhere(first, "");
    assertThat(
            calls.ok("CheckPolicy", "{'Principal':'user/alice','Action':'iam:ListUsers'}").body())
        .contains("\"allowed\":false");
    calls.until(
        "PutOidcKeys", "{'Issuer':'none'}", response -> response.body().contains("not found"));
    assertThat(calls.ok("ListOldCredentials", "{}").body()).contains("\"rotating\":false");

    deleteKeys();
    expectEverywhere(first, UNKNOWN);
    calls.okOr(
        "NoSuchEntity", "iam:DeleteUserPolicy", form("", "UserName", NAME, "PolicyName", "own"));
    calls.okOr("NoSuchEntity", "iam:DeleteUser", form("", "UserName", NAME));
    expectEverywhere(create(), "");
    expectEverywhere(first, UNKNOWN);
  }

  Credentials create() {
    calls.okOr("EntityAlreadyExists", "iam:CreateUser", form("", "UserName", NAME));
    calls.ok(
        "iam:PutUserPolicy",
        form("", "UserName", NAME, "PolicyName", "own", "PolicyDocument", POLICY));
    while (true) {
      ClientResponse created = calls.once("iam:CreateAccessKey", form("", "UserName", NAME));
      if (created.isOk()) {
        return credentials(created);
      }
      deleteKeys();
    }
  }

  void deleteKeys() {
    for (String id :
        xml(calls.ok("iam:ListAccessKeys", form("", "UserName", NAME))).all("AccessKeyId")) {
      calls.okOr(
          "NoSuchEntity", "iam:DeleteAccessKey", form("", "UserName", NAME, "AccessKeyId", id));
    }
  }

  static Credentials credentials(ClientResponse issued) {
    AccessClient.Result xml = xml(issued).ok();
    return new Credentials(
        xml.get("AccessKeyId"), "", xml.all("SessionToken").stream().findFirst().orElse(null));
  }

  private static AccessClient.Result xml(ClientResponse response) {
    return new AccessClient.Result(response.isOk() ? 200 : 400, response.body());
  }

  /// Waits for the time in which a change must have reached every process.
  ///
  /// @param error the expected result of reading the tenant's own item; empty for success
  void expectEverywhere(Credentials caller, String error) {
    calls.sleep(PROPAGATION_NANOS_MAX);
    for (ZonedNode process : calls.region.nodes()) {
      assertThat(read(process, caller, TABLE, NAME))
          .as("node %d", process.number())
          .isEqualTo(error);
      assertThat(read(process, caller, TABLE, "bob"))
          .isEqualTo(error.isEmpty() ? "AccessDeniedException" : error);
    }
  }

  /// Returns the error's name. Retries while the item is unavailable.
  String read(ZonedNode process, Credentials caller, String table, String key) {
    String request = "{\"TableName\":\"%s\",\"Key\":{\"p\":{\"S\":\"%s\"}}}".formatted(table, key);
    for (int attempts = 0; ; attempts++) {
      ClientResponse response = call(process, caller, "GetItem", request);
      if (response.isOk() || (!response.error().isEmpty() && !response.isServerError())) {
        return response.error();
      }
      assertThat(attempts).as("%s", response).isLessThan(60);
      calls.sleep(Calls.SECOND);
    }
  }

  ClientResponse call(ZonedNode process, Credentials caller, String operation, String body) {
    ClientResponse[] response = new ClientResponse[1];
    process.call(caller, operation, body, received -> response[0] = received);
    calls.await(operation + " responds", () -> response[0] != null);
    return response[0];
  }
}
