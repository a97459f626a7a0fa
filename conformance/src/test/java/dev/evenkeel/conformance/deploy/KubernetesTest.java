package dev.evenkeel.conformance.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.evenkeel.conformance.Tool;
import dev.evenkeel.platform.encryption.EncryptionKey;
import dev.evenkeel.platform.encryption.EncryptionKeys;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/// Runs the chart's pods as one cluster, and disrupts it. After each test, the same cluster must be
/// healthy and have all items. A failed run keeps the pods' logs in its temporary directory.
@Tag("packages")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class KubernetesTest {
  private static final String STATEFUL_SET = "/apis/apps/v1/namespaces/db/statefulsets/evenkeel";
  private static final String UPGRADE =
      "helm upgrade evenkeel " + ControlPlane.CHART + " --reuse-values ";

  private final List<AutoCloseable> opened = new ArrayList<>();
  private final Items items = new Items();
  private Workspace workspace;
  private ControlPlane api;
  private Kubelet kubelet;
  private Items.Shell client;
  private String cluster;
  private boolean isIntact = true;

  @BeforeAll
  void install(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
    workspace = new Workspace(directory);
    workspace.require("kube-controller-manager", "kube-scheduler");
    api = open(new ControlPlane(workspace));
    kubelet = open(new Kubelet(workspace, api, open(new Engine(workspace))));
    client = command -> kubelet.pod("evenkeel-canary").exec(command);
    api.startApiServer();
    api.startControllers();
    kubelet.start();
    api.apply(
        """
        apiVersion: v1
        kind: PersistentVolume
        metadata: {name: archive}
        spec: {accessModes: [ReadWriteMany], capacity: {storage: 1Gi}, hostPath: {path: /unused}}
        ---
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: archive}
        spec: {accessModes: [ReadWriteMany], storageClassName: "", resources: {requests: {storage: 1Gi}}}
        """);
    EncryptionKey key = EncryptionKey.generate();
    Path keys =
        Files.write(
            directory.resolve("keys"), EncryptionKeys.NONE.plus(key).activating(key).toFile());
    workspace.run("kubectl create secret generic keys --from-file " + keys);
    workspace.run(
        "helm install evenkeel "
            + ControlPlane.CHART
            + " --set router.replicas=2,archive.existingClaim=archive,storage.minReadySeconds=3"
            + ",encryption.existingSecret=keys,storage.memory=1GB,settings.memory=600MB");
    awaitRollout();
    cluster = clusterId();
    items.write(client);
  }

  private <T extends AutoCloseable> T open(T resource) {
    opened.add(resource);
    return resource;
  }

  @AfterAll
  void close() throws Exception {
    for (AutoCloseable resource : opened.reversed()) {
      resource.close();
    }
  }

  @BeforeEach
  void requireIntactCluster() {
    assumeTrue(isIntact, "skipped, because an earlier test has broken the cluster");
  }

  @AfterEach
  void clusterIsHealthyAndHasAllItems() throws Exception {
    if (!isIntact) {
      return;
    }
    isIntact = false;
    kubelet.releaseAll();
    awaitRollout();
    client.run("evenkeel status --wait --timeout 120 --endpoint $AWS_ENDPOINT_URL");
    assertThat(clusterId()).isEqualTo(cluster);
    items.write(client);
    items.verify(client);
    isIntact = true;
  }

  @Test
  @Order(1)
  void nodesHaveTheZonesOfTheirMachines() throws Exception {
    assertThat(zones()).isEqualTo(Map.of(1, machine(0), 2, machine(1), 3, machine(2)));
    assertThat(zones().values()).doesNotHaveDuplicates();
  }

  @Test
  @Order(2)
  void canariesReachAllNodesAndTheService() throws Exception {
    kubelet.await(
        "four canaries pass on all endpoints",
        () -> {
          // The command fails until every canary has its first result.
          Tool.Outcome status = client.exec(List.of("evenkeel", "canary", "status"));
          String matrix = status.output();
          return status.exitCode() == 0
              && matrix.contains("canary service")
              && matrix
                      .lines()
                      .filter(line -> line.matches("https:\\S+( +ok, \\S+ m?s){4}"))
                      .count()
                  == 5;
        });
  }

  @Test
  @Order(3)
  void secondPodStaysUpWhileTheFirstIsDown() throws Exception {
    PodRunner first = kubelet.pod("evenkeel-1");
    PodRunner second = kubelet.pod("evenkeel-2");
    kubelet.hold("evenkeel-1");
    kubelet.await("the eviction is accepted", () -> evict("evenkeel-1") == 201);
    assertThat(evict("evenkeel-2")).isEqualTo(429);
    kubelet.await("only that pod is unready", () -> readyPods() == 2 && !first.isRunning());
    assertThat(evict("evenkeel-2")).isEqualTo(429);
    assertThat(workspace.attempt(UPGRADE + "--set storage.memory=900MB").errors())
        .contains("not all storage pods are ready");

    workspace.run("kubectl delete pod evenkeel-2 --wait=false");
    kubelet.await("the pod delays its shutdown", () -> second.log().contains("delaying"));
    items.write(client);
    assertThat(second.isRunning()).isTrue();

    kubelet.releaseAll();
    awaitReplacement(second);
    assertThat(second.log()).doesNotContain("although it is not safe");
    assertThat(kubelet.pod("evenkeel-1").pod().at("/status/podIP"))
        .isNotEqualTo(first.pod().at("/status/podIP"));
  }

  @Test
  @Order(4)
  void podRejoinsWithAnEmptyVolume() throws Exception {
    loseVolume("evenkeel-2");
  }

  @Test
  @Order(5)
  void firstPodWithAnEmptyVolumeWaitsForTheOthers() throws Exception {
    // A router exits if it reaches only an empty node.
    List<PodRunner> routers =
        kubelet.history().stream().filter(pod -> pod.name().contains("router")).toList();
    routers.forEach(router -> router.allowRestarts(true));
    for (String name : List.of("evenkeel-1", "evenkeel-2")) {
      kubelet.hold(name);
      kubelet.pod(name).crash();
    }
    loseVolume("evenkeel-0");
    workspace.run("kubectl delete pod evenkeel-1 evenkeel-2 --wait=false");
    PodRunner empty = kubelet.pod("evenkeel-0");
    kubelet.await("it misses the others", () -> empty.log().contains("between nodes failed"));
    // Much longer than a sole node waits before it bootstraps.
    Thread.sleep(Duration.ofSeconds(10));
    kubelet.releaseAll();
    kubelet.await("it has joined", () -> empty.log().contains("signed requests only"));
    assertThat(empty.log()).doesNotContain("bootstrapping", "added the initial access key");
    awaitRollout();
    routers.forEach(router -> router.allowRestarts(false));
  }

  @Test
  @Order(6)
  void upgradeAndRollbackRestartOnePodAtATime() throws Exception {
    for (String command :
        List.of(UPGRADE + "--set settings.scrub-interval=7d", "helm rollback evenkeel")) {
      List<PodRunner> old =
          List.of(kubelet.pod("evenkeel-2"), kubelet.pod("evenkeel-1"), kubelet.pod("evenkeel-0"));
      workspace.run(command);
      for (PodRunner pod : old) {
        kubelet.await(
            pod.name() + " is replaced",
            () -> {
              // Kubernetes 1.37 would delete all unready pods of the old revision at once.
              assertThat(readyPods()).isGreaterThanOrEqualTo(2);
              return !kubelet.pod(pod.name()).equals(pod);
            });
        // A node delays its shutdown if it is terminated while it is needed. On an overloaded
        // machine, it may also do so because the health check has timed out.
        assertThat(pod.log().lines().filter(line -> line.contains("delaying")))
            .allMatch(line -> line.contains("health is unknown"));
      }
      awaitRollout();
    }
  }

  @Test
  @Order(7)
  void rolloutScriptReplacesOneContainerOnce() throws Exception {
    for (String version : List.of("next", "0.7.0")) {
      int starts = starts("evenkeel-1");
      Tool script =
          workspace
              .tool()
              .with("EVENKEEL_ROLLOUT_HOST", "evenkeel-1.evenkeel-nodes.db.svc.cluster.local")
              .with("EVENKEEL_ROLLOUT_VERSION", version);
      for (int run = 0; run < 2; run++) {
        script
            .run(Workspace.TIMEOUT, List.of(Workspace.PROJECT + "/deploy/rollout/kubectl.sh"))
            .orFail();
      }
      awaitRollout();
      assertThat(starts("evenkeel-1")).isEqualTo(starts + 1);
      assertThat(kubelet.pod("evenkeel-1").pod().at("/spec/containers/0/image").asText())
          .isEqualTo("evenkeel:" + version);
    }
  }

  @Test
  @Order(8)
  void podsThatAreDeletedTogetherStopOneAtATime() throws Exception {
    List<String> names = List.of("evenkeel-0", "evenkeel-1", "evenkeel-2");
    List<PodRunner> old = names.stream().map(kubelet::pod).toList();

    workspace.run("kubectl delete pod --wait=false " + String.join(" ", names));

    kubelet.await(
        "all pods are replaced",
        () -> {
          List<PodRunner> current = names.stream().map(kubelet::pod).toList();
          assertThat(current).filteredOn(PodRunner::isRunning).hasSizeGreaterThanOrEqualTo(2);
          return current.stream().noneMatch(old::contains);
        });
    for (PodRunner pod : old) {
      assertThat(pod.log()).doesNotContain("although it is not safe");
    }
  }

  @Test
  @Order(9)
  void scalesUpAndDownWithoutRestarts() throws Exception {
    int started = kubelet.history().size();
    workspace.run(UPGRADE + "--set storage.replicas=6");
    awaitRollout();
    assertThat(zones()).containsAllEntriesOf(Map.of(4, machine(3), 5, machine(4), 6, machine(5)));
    assertThat(List.of(machine(3), machine(4), machine(5))).doesNotHaveDuplicates();
    kubelet.await(
        "all nodes have replicas",
        () -> nodes().stream().allMatch(node -> node.path("replicas").asInt() > 0));
    items.verify(client);

    client.run("for node in 4 5 6; do evenkeel drain $node; done");
    workspace.run(UPGRADE + "--set storage.replicas=3");
    awaitRollout();
    client.run("for node in 4 5 6; do evenkeel decommission $node; done");
    workspace.run("kubectl delete pvc data-evenkeel-3 data-evenkeel-4 data-evenkeel-5");

    workspace.run(UPGRADE + "--set storage.replicas=4,storage.nodeNumbers.3=7");
    awaitRollout();
    assertThat(zones()).containsOnlyKeys(1, 2, 3, 7);
    assertThat(kubelet.history()).hasSize(started + 4);
  }

  private void loseVolume(String name) throws Exception {
    PodRunner old = kubelet.pod(name);
    old.crash();
    workspace.run("kubectl delete --wait=false pvc/data-" + name + " pod/" + name);
    awaitReplacement(old);
  }

  private void awaitReplacement(PodRunner old) throws Exception {
    kubelet.await(old.name() + " is replaced", () -> !kubelet.pod(old.name()).equals(old));
  }

  /// Waits until all pods are current and ready, and no other pods remain.
  private void awaitRollout() throws Exception {
    kubelet.await(
        "all pods are ready",
        () -> {
          JsonNode set = api.get(STATEFUL_SET);
          JsonNode replicas = set.at("/spec/replicas");
          JsonNode pods = api.get(ControlPlane.CORE + "pods").path("items");
          return set.at("/status/observedGeneration").equals(set.at("/metadata/generation"))
              && set.at("/status/updatedReplicas").equals(replicas)
              && set.at("/status/availableReplicas").equals(replicas)
              && pods.size() == replicas.asInt() + 3
              && pods.findValues("deletionTimestamp").isEmpty()
              && pods.findValues("ready").stream().filter(JsonNode::asBoolean).count()
                  == pods.size();
        });
  }

  private int readyPods() throws Exception {
    return api.get(STATEFUL_SET).at("/status/readyReplicas").asInt();
  }

  private int evict(String pod) throws Exception {
    String eviction =
        "{\"apiVersion\":\"policy/v1\",\"kind\":\"Eviction\",\"metadata\":{\"name\":\"%s\"}}"
            .formatted(pod);
    return api.send("POST", ControlPlane.CORE + "pods/" + pod + "/eviction", eviction).statusCode();
  }

  private int starts(String pod) throws Exception {
    return (int) kubelet.pod(pod).log().lines().filter(line -> line.startsWith("Try it")).count();
  }

  /// Each machine is named after its zone.
  private String machine(int ordinal) {
    return kubelet.pod("evenkeel-" + ordinal).pod().at("/spec/nodeName").asText();
  }

  private String clusterId() throws Exception {
    return client.run("evenkeel upgrade status").lines().findFirst().orElseThrow();
  }

  /// Returns the storage nodes.
  private List<JsonNode> nodes() throws Exception {
    return Workspace.json(client.run("evenkeel nodes --json")).findParents("zone").stream()
        .filter(node -> !node.path("state").asText().equals("routes"))
        .toList();
  }

  private Map<Integer, String> zones() throws Exception {
    Map<Integer, String> zones = new TreeMap<>();
    nodes().forEach(node -> zones.put(node.path("node").asInt(), node.path("zone").asText()));
    return zones;
  }
}
