package dev.evenkeel.simulation.control;

import static dev.evenkeel.node.AccessClient.allow;
import static dev.evenkeel.node.AccessClient.form;
import static dev.evenkeel.node.AccessClient.policy;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.node.AccessClient;
import dev.evenkeel.platform.environment.ObjectStore;
import dev.evenkeel.platform.runtime.MemoryObjectStore;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.Simulator;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.tools.client.Credentials;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(Silence.class)
class AccessControlTest {
  private static final String ROLE =
      form(
          "",
          "RoleName",
          "app",
          "AssumeRolePolicyDocument",
          policy(
              "{'Effect':'Allow','Principal':{'AWS':'"
                  + AccessClient.IAM
                  + "user/alice'},'Action':'sts:AssumeRole'}"));
  private static final String SESSION =
      form(
          "",
          "RoleArn",
          AccessClient.IAM + "role/app",
          "RoleSessionName",
          "job",
          "DurationSeconds",
          "900");

  private final ZonedRegion region = ZonedRegion.growing(new Simulator(1), 3, ZonedRegion.LOG);
  private final Calls calls = new Calls(region);
  private final Tenant tenant = new Tenant(calls);

  private ZonedNode start() {
    region.scrubOptions(ZonedRegion.DAILY_SCRUB);
    region.start();
    ZonedNode router = region.join("");
    calls.await("all processes serve", region::serves);
    calls.create(Tenant.TABLE);
    return router;
  }

  private void createRole() {
    calls.ok("iam:CreateRole", ROLE);
    calls.ok(
        "iam:PutRolePolicy",
        form(
            "", "RoleName", "app", "PolicyName", "all", "PolicyDocument", policy(allow("*", "*"))));
  }

  @Test
  void aRouterAuthorizesAndIssuesSessionsWhileTheCatalogueHasNoQuorum() {
    ZonedNode router = start();
    Credentials alice = tenant.create();
    createRole();
    tenant.expectEverywhere(alice, "");

    region.nodes().stream().filter(node -> node.number() <= 2).forEach(ZonedNode::stop);
    calls.sleep(50 * Calls.SECOND);
    assertThat(calls.once(router, "iam:ListUsers", "").isServerError()).isTrue();
    assertThat(tenant.read(router, alice, Tenant.TABLE, Tenant.NAME)).isEmpty();
    assertThat(tenant.read(router, alice, Tenant.TABLE, "bob")).isEqualTo("AccessDeniedException");
    Credentials session = Tenant.credentials(tenant.call(router, alice, "sts:AssumeRole", SESSION));
    assertThat(tenant.read(router, session, Tenant.TABLE, "bob")).isEmpty();
  }

  @Test
  @Tag("extended")
  void aSessionExpires() {
    ZonedNode router = start();
    Credentials alice = tenant.create();
    createRole();
    tenant.expectEverywhere(alice, "");
    Credentials session = Tenant.credentials(tenant.call(router, alice, "sts:AssumeRole", SESSION));
    // The session lasts 15 minutes on clocks that drift by up to 5%.
    for (int minute = 0; minute < 16; minute++) {
      if (minute < 15) {
        assertThat(tenant.read(router, session, Tenant.TABLE, "bob")).isEmpty();
      }
      calls.sleep(30 * Calls.SECOND);
      calls.sleep(30 * Calls.SECOND);
    }
    assertThat(tenant.read(router, session, Tenant.TABLE, "bob"))
        .isEqualTo("ExpiredTokenException");
  }

  @Test
  void aWrongClockNeitherEndsNorShortensASession() {
    ZonedNode router = start();
    Credentials alice = tenant.create();
    createRole();
    tenant.expectEverywhere(alice, "");
    router.machine().jumpClock(-1_200_000_000);
    region.nodes().iterator().next().machine().jumpClock(1_200_000_000);
    calls.sleep(2 * Calls.SECOND);

    Credentials session = Tenant.credentials(tenant.call(router, alice, "sts:AssumeRole", SESSION));

    for (ZonedNode node : region.nodes()) {
      assertThat(tenant.read(node, session, Tenant.TABLE, "bob")).isEmpty();
    }
  }

  @Test
  void aLaggingRouterChecksTheKeysOfATableThatItDoesNotKnowYet() {
    ZonedNode router = start();
    Credentials alice = tenant.create();
    tenant.expectEverywhere(alice, "");
    ZonedNode node = region.nodes().iterator().next();
    for (int i = 0; i < 6; i++) {
      String table = "fresh" + i;
      calls.once(node, "CreateTable", Calls.creation(table, ""));
      assertThat(tenant.read(router, alice, table, i % 2 == 0 ? "bob" : Tenant.NAME))
          .isEqualTo(i % 2 == 0 ? "AccessDeniedException" : "");
    }
  }

  @Test
  void aRestoreBringsBackTheLatestIdentities() {
    ObjectStore archive = new MemoryObjectStore();
    region.archiveAll(archive);
    start();
    Credentials revoked = tenant.create();
    calls.sleep(10 * Calls.SECOND);
    long before =
        Objects.requireNonNull(region.nodes().iterator().next().storage())
                .peers()
                .time()
                .wallMillis()
            / 1_000;
    calls.sleep(2 * Calls.SECOND);
    tenant.deleteKeys();
    Credentials current = tenant.create();
    calls.sleep(10 * Calls.SECOND);

    ZonedRegion other = ZonedRegion.growing(new Simulator(2), 3, ZonedRegion.LOG);
    Calls restored = new Calls(other);
    other.archiveAll(archive);
    other.start();
    restored.await("all processes serve", other::serves);
    assertThat(restored.ok("RestoreRegion", "{'At':" + before + "}").body())
        .contains("IAM users, roles, policies and providers: 1");
    restored.awaitActive(Tenant.TABLE);
    new Tenant(restored).expectEverywhere(current, "");
    new Tenant(restored).expectEverywhere(revoked, Tenant.UNKNOWN);
  }
}
