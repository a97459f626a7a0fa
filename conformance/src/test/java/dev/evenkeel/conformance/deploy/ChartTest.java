package dev.evenkeel.conformance.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import dev.evenkeel.config.ArchiveLocation;
import dev.evenkeel.config.MonitoringSettings;
import dev.evenkeel.config.SecuritySettings;
import dev.evenkeel.config.SecuritySettings.Port;
import dev.evenkeel.config.Settings;
import dev.evenkeel.config.SettingsReader;
import dev.evenkeel.conformance.Tool;
import dev.evenkeel.kit.Await;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests the chart and the rollout script against a real API server. No pods run.
@Tag("slow")
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ChartTest {
  private static final String OWN_SECRETS =
      "accessKey.existingSecret=key,tls.existingSecret=tls,nodeTls.existingSecret=nodes,"
          + "monitoring.existingSecret=reader";
  private static final String ENCRYPTED = "encryption.existingSecret=keys,";

  private final List<ControlPlane> opened = new ArrayList<>();
  private Workspace workspace;
  private ControlPlane api;

  @BeforeAll
  void start(@TempDir Path directory) throws Exception {
    workspace = new Workspace(directory);
    api = new ControlPlane(workspace);
    opened.add(api);
    api.startApiServer();
  }

  @AfterAll
  void stop() {
    opened.forEach(ControlPlane::close);
  }

  @Test
  void upgradeAndRollbackKeepGeneratedSecrets() throws Exception {
    assertThat(helm("install evenkeel", "region=local").orFail().errors()).isEmpty();
    List<JsonNode> secrets = secrets();
    assertThat(secrets).hasSize(4);
    JsonNode installed = statefulSet();
    assertThat(Files.readString(Workspace.PROJECT.resolve("pom.xml")))
        .as("the chart's appVersion is the project's version")
        .containsPattern(
            "<artifactId>evenkeel</artifactId>\\s*<version>"
                + installed
                    .at("/template/spec/containers/0/image")
                    .asText()
                    .replace("evenkeel:", ""));

    helm("upgrade evenkeel", "image.tag=next,storage.replicas=6,storage.updateStrategy=OnDelete")
        .orFail();
    assertThat(statefulSet().at("/updateStrategy/type").asText()).isEqualTo("OnDelete");
    assertThat(secrets()).isEqualTo(secrets);

    workspace.run("helm rollback evenkeel");
    assertThat(statefulSet()).isEqualTo(installed);
    assertThat(secrets()).isEqualTo(secrets);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "zones.names={a,b,c},archive.existingClaim=archive,image.pullSecrets={pull},"
            + ENCRYPTED
            + OWN_SECRETS,
        "zones.single=true,tls.enabled=false,nodeTls.enabled=false,canary.enabled=false,argoCd=true,"
            + "accessKey.existingSecret=key,monitoring.private=false",
        "archive.bucket=s3://b/p,archive.existingSecret=s3,archive.caConfigMap=ca,tls.privateCa=false,"
            + "settings.alertmanager=http://alerts:9093,service.type=LoadBalancer,"
            + ENCRYPTED
            + OWN_SECRETS
      })
  void serverAcceptsManifestsWithoutWarnings(String values) throws Exception {
    assertThat(dryRun(values).orFail().errors()).isEmpty();
  }

  /// An election, or a stall of the quorum, fails the probes of all routers at once.
  @Test
  void routersStayInTheServiceDuringAShortLossOfTheQuorum() throws Exception {
    String manifests =
        helm("template evenkeel --show-only templates/router.yaml", OWN_SECRETS).orFail().output();
    assertThat(manifests)
        .containsPattern(
            "readinessProbe:\\n.*/health/ready.*\\n +periodSeconds: 2\\n +timeoutSeconds: 5\\n +failureThreshold: 10\\n");
  }

  @Test
  void serverWarnsAboutPodsThatAreNotRestricted() throws Exception {
    assertThat(dryRun("podSecurityContext.runAsNonRoot=false," + OWN_SECRETS).errors())
        .contains("would violate PodSecurity \"restricted");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          storage.replica=6                              | properties 'replica' not allowed
          storage.replicas=2                             | /storage/replicas
          storage.maintenance=true                       | requires storage.updateStrategy=OnDelete
          settings.zone=a                                | propertyName 'zone'
          storage.nodeNumbers.2=1                        | two pods have node number 1
          zones.names={a,b}                              | at least three zones
          archive.bucket=s3://b,archive.existingClaim=c  | set either
          archive.none=false                             | or accept that with archive.none=true
          archive.bucket=s3://b                          | set encryption.existingSecret
          archive.bucket=s3://b,archive.none=true        | archive.none cannot be used
          """)
  void rejectsInvalidValues(String values, String message) throws Exception {
    assertThat(helm("template bad", values + "," + OWN_SECRETS).errors()).contains(message);
  }

  @Test
  void anUpgradeKeepsWhatARunningClusterHas() throws Exception {
    // These values, and the edit, give the objects of an earlier chart.
    String archive = "archive.existingClaim=archive,service.type=NodePort";
    helm(
            "install kept",
            archive
                + ",settings.encryption-keys=file,monitoring.private=false,"
                + "service.externalTrafficPolicy=Cluster")
        .orFail();
    api.send(
        "PATCH",
        ControlPlane.CORE + "configmaps/kept-evenkeel",
        "{\"data\":{\"router.properties\":\"region=local\\narchive=file:/archive\"}}");

    String upgrade = "upgrade kept --dry-run=server";
    assertThat(helm(upgrade, archive).orFail().output())
        .contains("externalTrafficPolicy: Cluster")
        .doesNotContain("private-monitoring", "MONITORING_KEY");
    assertThat(helm(upgrade, archive + ",monitoring.private=true").orFail().output())
        .contains("private-monitoring=true", "name: kept-evenkeel-monitoring");
    assertThat(helm(upgrade, "archive.none=false").errors()).contains("has no backups");
  }

  @Test
  void aRenderedChartMustChooseItsMonitoringAndKeepsClientAddresses() throws Exception {
    assertThat(helm("template own", "accessKey.existingSecret=key").errors())
        .contains("set monitoring.existingSecret");
    assertThat(helm("template own", "service.type=LoadBalancer," + OWN_SECRETS).orFail().output())
        .contains("private-monitoring=true", "externalTrafficPolicy: Local");
  }

  @Test
  void checkScriptRunsTheImageBesideTheServerAndReturnsItsStatus() throws Exception {
    helm("install checked", OWN_SECRETS).orFail();
    JsonNode spec =
        api.get("/apis/apps/v1/namespaces/db/statefulsets/checked-evenkeel")
            .at("/spec/template/spec");
    ((ArrayNode) spec.path("volumes")).addObject().put("name", "data").putObject("emptyDir");
    api.apply(
        "{\"apiVersion\":\"v1\",\"kind\":\"Pod\",\"metadata\":{\"name\":\"checked\"},\"spec\":%s}"
            .formatted(spec));
    String pod = ControlPlane.CORE + "pods/checked";
    Tool script =
        workspace
            .tool()
            .with("EVENKEEL_ROLLOUT_HOST", "checked.nodes.db.svc")
            .with("EVENKEEL_ROLLOUT_VERSION", "new");
    FutureTask<Tool.Outcome> run =
        new FutureTask<>(() ->
            script.run(
                Workspace.TIMEOUT,
                List.of(Workspace.PROJECT + "/deploy/rollout/kubectl-check.sh")));
    Thread.startVirtualThread(run);

    Await.until(
        "the container",
        () -> run.isDone() || api.get(pod).path("spec").has("ephemeralContainers"));
    JsonNode check = api.get(pod).at("/spec/ephemeralContainers/0");
    api.send(
        "PATCH",
        pod + "/status",
        "{\"status\":{\"ephemeralContainerStatuses\":[{\"name\":%s,\"state\":{\"terminated\":{\"exitCode\":2}}}]}}"
            .formatted(check.path("name")));

    assertThat(run.get().exitCode()).as(run.get().errors()).isEqualTo(2);
    assertThat(check.path("image").asText()).isEqualTo("evenkeel:new");
    assertThat(check.path("command")).hasToString("[\"evenkeel\",\"start\",\"--check\"]");
    for (String field : List.of("env", "volumeMounts")) {
      assertThat(check.path(field)).isEqualTo(spec.at("/containers/0/" + field));
    }
  }

  @Test
  void settingsOverrideTheDefaultTtlDelay() throws Exception {
    String command = "template delay";
    assertThat(helm(command, OWN_SECRETS).orFail().output())
        .contains("EVENKEEL_TTL_DELAY, value: \"15m\"");
    assertThat(helm(command, "settings.ttl-delay=1h," + OWN_SECRETS).orFail().output())
        .contains("ttl-delay=1h")
        .doesNotContain("EVENKEEL_TTL_DELAY");
  }

  @Test
  void storagePodsAnnounceTheirAddressOnlyWithAPublicCa() throws Exception {
    String command = "template --show-only templates/storage.yaml public";
    assertThat(helm(command, "tls.privateCa=false," + OWN_SECRETS).orFail().output())
        .contains("EVENKEEL_CLIENT_URL, value: \"https://$(POD_IP):8000\"");
    assertThat(helm(command, OWN_SECRETS).orFail().output()).doesNotContain("EVENKEEL_CLIENT_URL");
  }

  @ParameterizedTest
  @CsvSource({"requests.cpu=50m, 2", "requests.cpu=2500m, 3", "requests.cpu=6, 6", "limits.cpu=4,"})
  void podsCountOnlyTheirOwnCores(String resource, String cores) throws Exception {
    String pods =
        helm(
                "template cores --show-only templates/router.yaml",
                "router.resources." + resource + "," + OWN_SECRETS)
            .orFail()
            .output();
    if (cores == null) {
      assertThat(pods).doesNotContain("ActiveProcessorCount");
    } else {
      assertThat(pods).contains("-XX:ActiveProcessorCount=" + cores + "\"");
    }
  }

  @Test
  void podsGetTheirArchiveMemoryAndAddress() throws Exception {
    workspace.run("kubectl create secret generic keys --from-literal keys=none");
    workspace.run("kubectl create secret generic profiles --from-literal config=none");
    helm(
            "install s3",
            ENCRYPTED
                + "awsProfiles.existingSecret=profiles,env[0].name=HTTPS_PROXY,env[0].value=http://proxy:3128,"
                + "archive.bucket=s3://bucket/p,archive.accessKeyId=id,archive.secretAccessKey=secret,"
                + "tls.enabled=false,nodeTls.enabled=false,zones.single=true,settings.memory=2GB")
        .orFail();
    JsonNode pod =
        api.get("/apis/apps/v1/namespaces/db/deployments/s3-evenkeel-router").at("/spec/template");
    Engine.Sandbox sandbox =
        new PodFiles(workspace, api, pod).sandbox(new Engine.Network("", "fd00::1"));
    assertThat(sandbox.variables())
        .containsEntry("AWS_ACCESS_KEY_ID", "id")
        .containsEntry("AWS_SECRET_ACCESS_KEY", "secret")
        .containsEntry("HTTPS_PROXY", "http://proxy:3128")
        .containsEntry("AWS_CONFIG_FILE", "/run/evenkeel/aws/config")
        .doesNotContainKey("EVENKEEL_HEAP");
    assertThat(workspace.directory().resolve("pods/aws/config")).hasContent("none");
    String file = workspace.directory().resolve("pods/config/router.properties").toString();
    Settings settings = SettingsReader.read(Map.of("config", file), sandbox.variables());
    assertThat(settings.archive()).isEqualTo(new ArchiveLocation.Bucket("bucket", "p", null));
    assertThat(settings.get(SecuritySettings.PRIVATE_MONITORING)).isTrue();
    assertThat(settings.get(SecuritySettings.ALLOW_PLAINTEXT)).containsExactly(Port.values());
    assertThat(settings.find(MonitoringSettings.CLIENT_URL)).hasToString("http://[fd00::1]:8000");
  }

  @Test
  void maintenanceRunsNoServerAndNoProbes() throws Exception {
    helm("install idle", "storage.maintenance=true,storage.updateStrategy=OnDelete," + OWN_SECRETS)
        .orFail();
    String apps = "/apis/apps/v1/namespaces/db/";
    assertThat(api.get(apps + "deployments/idle-evenkeel-router").at("/spec/replicas"))
        .hasToString("0");
    JsonNode container =
        api.get(apps + "statefulsets/idle-evenkeel").at("/spec/template/spec/containers/0");
    assertThat(container.at("/command/2").asText()).contains("sleep");
    assertThat(container.findValues("httpGet")).isEmpty();
    assertThat(container.findValuesAsText("mountPath")).contains("/data", "/etc/evenkeel");
  }

  @Test
  void rolloutScriptFailsUntilTheContainerIsReplaced() throws Exception {
    api.apply(
        """
        apiVersion: v1
        kind: ServiceAccount
        metadata: {name: default, namespace: default}
        ---
        apiVersion: v1
        kind: Pod
        metadata: {name: node-0, namespace: default}
        spec: {containers: [{name: evenkeel, image: "registry.example:5000/evenkeel:old"}]}
        """);
    String pod = "/api/v1/namespaces/default/pods/node-0";
    String status =
        "{\"status\":{\"containerStatuses\":[{\"name\":\"evenkeel\",\"containerID\":\"test://%d\"}]}}";
    Tool script =
        workspace
            .tool()
            .with("EVENKEEL_ROLLOUT_HOST", "node-0.nodes.default.svc.cluster.local")
            .with("EVENKEEL_ROLLOUT_VERSION", "new")
            .with("WAIT_SECONDS", "0");
    List<String> command = List.of(Workspace.PROJECT + "/deploy/rollout/kubectl.sh");

    api.send("PATCH", pod + "/status", status.formatted(1));
    for (int run = 0; run < 2; run++) {
      assertThat(script.run(Workspace.TIMEOUT, command).errors()).contains("timed out");
    }
    assertThat(api.get(pod).at("/spec/containers/0/image").asText())
        .isEqualTo("registry.example:5000/evenkeel:new");
    api.send("PATCH", pod + "/status", status.formatted(2));
    script.run(Workspace.TIMEOUT, command).orFail();
  }

  @Test
  void argoCdRestartsStoragePodsOnlyInAHealthyCluster() throws Exception {
    String render = "template --api-versions argoproj.io/v1alpha1/Application argo";
    assertThat(helm("template plain", OWN_SECRETS).orFail().output()).doesNotContain("PreSync");
    assertThat(helm(render, "storage.updateStrategy=OnDelete," + OWN_SECRETS).orFail().output())
        .doesNotContain("PreSync");
    api.apply(helm(render + " --show-only templates/argo-cd.yaml", OWN_SECRETS).orFail().output());

    String current =
        api.get(ControlPlane.CORE + "configmaps/argo-evenkeel-synced")
            .at("/data/storage-pod")
            .asText();
    runHook("", "false").orFail();
    runHook(current, "false").orFail();
    runHook("other", "test $1 = status").orFail();
    assertThatThrownBy(runHook("other", "false")::orFail).hasMessageContaining("data unavailable");

    assertThat(helm(render, "storage.volumeSize=1Ti," + OWN_SECRETS).orFail().output())
        .as("a sync that Kubernetes rejects")
        .doesNotContain(current);
    assertThat(helm(render, "router.replicas=5," + OWN_SECRETS).orFail().output())
        .contains(current);

    String onlyDown = "case $* in status* | *-evenkeel-%d.*) false ;; *stop*) test $2 = 3 ;; esac";
    runHook("a bad image", onlyDown.formatted(2)).orFail();
    assertThatThrownBy(runHook("other", onlyDown.formatted(0))::orFail)
        .hasMessageContaining("data unavailable");
    assertThat(helm(render, OWN_SECRETS).orFail().output())
        .as("waves and hooks that wait for the pods of a bad image")
        .doesNotContain("sync-wave", "PostSync");
  }

  @ParameterizedTest
  @ValueSource(strings = {"accessKey", "tls", "nodeTls"})
  void argoCdRequiresExistingSecrets(String name) throws Exception {
    String values = OWN_SECRETS + "," + name + ".existingSecret=";
    helm("template plain", values).orFail();
    assertThat(helm("template argo", values + ",argoCd=true").errors())
        .contains("set " + name + ".existingSecret");
  }

  /// @param installed the checksum of the storage pods, or empty before the first sync
  /// @param evenkeel the shell command that replaces `evenkeel`
  private Tool.Outcome runHook(String installed, String evenkeel) throws Exception {
    String script =
        api.get("/apis/batch/v1/namespaces/db/jobs/argo-evenkeel-check")
            .at("/spec/template/spec/containers/0/command/2")
            .asText();
    Path file = workspace.write("hook.sh", "evenkeel() { " + evenkeel + "; }\n" + script);
    return workspace
        .tool()
        .with("INSTALLED", installed)
        .with("SYNCED_POD", installed)
        .run(Workspace.TIMEOUT, List.of("sh", file.toString()));
  }

  /// Adds `archive.none` unless the values are about the archive.
  private Tool.Outcome helm(String command, String values) throws Exception {
    String all = values.contains("archive.") ? values : "archive.none=true," + values;
    return workspace.attempt("helm " + command + " " + ControlPlane.CHART + " --set " + all);
  }

  private Tool.Outcome dryRun(String values) throws Exception {
    Path file = workspace.write("rendered.yaml", helm("template dry", values).orFail().output());
    return workspace.attempt("kubectl apply --dry-run=server --filename " + file);
  }

  private JsonNode statefulSet() throws Exception {
    return api.get("/apis/apps/v1/namespaces/db/statefulsets/evenkeel").path("spec");
  }

  private List<JsonNode> secrets() throws Exception {
    return api.get(ControlPlane.CORE + "secrets?labelSelector=app.kubernetes.io/instance=evenkeel")
        .findValues("data");
  }
}
