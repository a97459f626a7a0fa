package dev.evenkeel.conformance.deploy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.evenkeel.kit.Await;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/// A substitute for the kubelets, volumes and DNS of three machines in three zones. It runs the
/// pods that the scheduler assigns, and publishes the EndpointSlices as host names.
final class Kubelet implements AutoCloseable {
  private static final int VOLUMES_PER_ZONE = 6;

  private final Workspace workspace;
  private final ControlPlane api;
  private final Engine engine;
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final List<PodRunner> runners = new CopyOnWriteArrayList<>();
  private final List<Throwable> failures = new CopyOnWriteArrayList<>();
  private final Set<String> held = ConcurrentHashMap.newKeySet();

  Kubelet(Workspace workspace, ControlPlane api, Engine engine) {
    this.workspace = workspace;
    this.api = api;
    this.engine = engine;
  }

  void start() throws IOException, InterruptedException {
    StringBuilder objects =
        new StringBuilder(
            """
            apiVersion: storage.k8s.io/v1
            kind: StorageClass
            metadata: {name: disks, annotations: {storageclass.kubernetes.io/is-default-class: "true"}}
            provisioner: kubernetes.io/no-provisioner
            volumeBindingMode: WaitForFirstConsumer
            """);
    for (String zone : List.of("east-a", "east-b", "east-c")) {
      objects.append(
          """
          ---
          apiVersion: v1
          kind: Node
          metadata: {name: %1$s, labels: {kubernetes.io/hostname: %1$s, topology.kubernetes.io/zone: %1$s}}
          status: {allocatable: {cpu: 16, memory: 64Gi, pods: 100}}
          """
              .formatted(zone));
      for (int volume = 0; volume < VOLUMES_PER_ZONE; volume++) {
        objects.append(
            """
            ---
            apiVersion: v1
            kind: PersistentVolume
            metadata: {name: %1$s-%2$d}
            spec:
              storageClassName: disks
              accessModes: [ReadWriteOnce]
              capacity: {storage: 50Gi}
              local: {path: /unused}
              nodeAffinity:
                required:
                  nodeSelectorTerms:
                    - matchExpressions: [{key: topology.kubernetes.io/zone, operator: In, values: [%1$s]}]
            """
                .formatted(zone, volume));
      }
    }
    api.apply(objects.toString());
    fork(() -> {
      while (true) {
        synchronize();
        Thread.sleep(Workspace.POLL_INTERVAL);
      }
    });
  }

  /// Keeps new pods of this name from starting.
  void hold(String pod) {
    held.add(pod);
  }

  void releaseAll() {
    held.clear();
  }

  /// Returns every pod that has been started, in order.
  List<PodRunner> history() {
    return List.copyOf(runners);
  }

  /// Returns the latest pod whose name starts with `prefix`.
  PodRunner pod(String prefix) {
    return history().reversed().stream()
        .filter(runner -> runner.name().startsWith(prefix))
        .findFirst()
        .orElseThrow();
  }

  /// Waits for a condition. Fails early if a pod has failed.
  void await(String what, Callable<Boolean> condition) throws Exception {
    Await.until(
        what,
        () -> {
          if (!failures.isEmpty()) {
            throw new AssertionError(failures.getFirst());
          }
          return condition.call();
        });
  }

  private void synchronize() throws IOException, InterruptedException {
    for (JsonNode pod : api.get(ControlPlane.CORE + "pods").path("items")) {
      String id = pod.at("/metadata/uid").asText();
      Optional<PodRunner> known = runners.stream().filter(it -> it.id().equals(id)).findAny();
      if (known.isPresent()) {
        known.get().update(pod);
      } else if (pod.path("spec").has("nodeName")
          && !held.contains(pod.at("/metadata/name").asText())) {
        PodRunner runner = new PodRunner(workspace, api, engine, pod);
        runners.add(runner);
        fork(() -> {
          runner.run();
          return true;
        });
      }
    }
    StringBuilder hosts = new StringBuilder();
    for (JsonNode slice :
        api.get("/apis/discovery.k8s.io/v1/namespaces/db/endpointslices").path("items")) {
      String service = slice.at("/metadata/labels/kubernetes.io~1service-name").asText();
      for (JsonNode endpoint : slice.path("endpoints")) {
        if (endpoint.at("/conditions/ready").asBoolean()) {
          String pod = endpoint.has("hostname") ? endpoint.path("hostname").asText() + "." : "";
          hosts.append(
              "%s %s%s.db.svc.cluster.local\n"
                  .formatted(endpoint.at("/addresses/0").asText(), pod, service));
        }
      }
    }
    engine.publish(hosts.toString());
  }

  private void fork(Callable<?> task) {
    threads.execute(() -> {
      try {
        task.call();
      } catch (Exception | AssertionError e) {
        failures.add(e);
      }
    });
  }

  @Override
  public void close() {
    threads.shutdownNow();
    threads.close();
  }
}
