package dev.evenkeel.conformance.deploy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.evenkeel.kit.Await;
import dev.evenkeel.platform.runtime.ReservedPort;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/// A real Kubernetes control plane on loopback. Its default namespace is `db`, which enforces the
/// restricted pod security profile.
final class ControlPlane implements AutoCloseable {
  static final Path CHART = Workspace.PROJECT.resolve("deploy/helm/evenkeel");
  static final String CORE = "/api/v1/namespaces/db/";

  /// The issuer of service account tokens. Nothing listens there.
  static final String ISSUER = "https://127.0.0.1:1";

  private final Workspace workspace;
  private final List<Process> processes = new ArrayList<>();
  private final String token = UUID.randomUUID().toString();
  private final int port = ReservedPort.next();
  private final HttpClient client;

  ControlPlane(Workspace workspace) throws Exception {
    this.workspace = workspace;
    workspace.require("etcd", "kube-apiserver", "kubectl", "helm", "openssl");
    workspace.run(
        "openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=api"
            + " -addext subjectAltName=IP:127.0.0.1 -keyout api.key -out api.crt");
    client = HttpClient.newBuilder().sslContext(trusting("api.crt")).build();
  }

  void startApiServer() throws Exception {
    workspace.write("tokens.csv", token + ",admin,1,system:masters\n");
    workspace.write(
        "kubeconfig",
        """
        apiVersion: v1
        kind: Config
        current-context: test
        clusters: [{name: test, cluster: {server: "https://127.0.0.1:%d", certificate-authority: api.crt}}]
        users: [{name: test, user: {token: "%s"}}]
        contexts: [{name: test, context: {cluster: test, user: test, namespace: db}}]
        """
            .formatted(port, token));
    String store = "http://127.0.0.1:" + ReservedPort.next();
    String peer = "http://127.0.0.1:" + ReservedPort.next();
    start(
        """
        etcd --data-dir=etcd --listen-client-urls=%1$s --advertise-client-urls=%1$s
          --listen-peer-urls=%2$s --initial-advertise-peer-urls=%2$s --initial-cluster=default=%2$s
        """
            .formatted(store, peer));
    // Kubernetes 1.35 enables the first feature gate by default.
    start(
        """
        kube-apiserver --etcd-servers=%s --secure-port=%d --bind-address=127.0.0.1
          --advertise-address=%s --endpoint-reconciler-type=none
          --tls-cert-file=api.crt --tls-private-key-file=api.key --token-auth-file=tokens.csv
          --authorization-mode=RBAC --service-cluster-ip-range=%s
          --service-account-key-file=api.key --service-account-signing-key-file=api.key
          --service-account-issuer=%s --disable-admission-plugins=TaintNodesByCondition
          --feature-gates=PodTopologyLabelsAdmission=true,MaxUnavailableStatefulSet=true
        """
            .formatted(
                store,
                port,
                Engine.IS_IPV6 ? "::1" : "127.0.0.1",
                Engine.IS_IPV6 ? "fd00:96::/112" : "10.96.0.0/24",
                ISSUER));
    Await.until("the API server is ready", this::isReady);
    apply(
        """
        apiVersion: v1
        kind: Namespace
        metadata:
          name: db
          labels:
            pod-security.kubernetes.io/enforce: restricted
            pod-security.kubernetes.io/warn: restricted
        """);
  }

  /// Starts the scheduler and the controllers that do not need a real machine.
  void startControllers() throws Exception {
    String options = " --kubeconfig=kubeconfig --leader-elect=false --secure-port=0";
    start("kube-scheduler" + options);
    start(
        "kube-controller-manager"
            + options
            + " --feature-gates=MaxUnavailableStatefulSet=true"
            + " --controllers=statefulset,deployment,replicaset,disruption,endpointslice"
            + ",persistentvolume-binder,pvc-protection");
  }

  void apply(String manifest) throws IOException, InterruptedException {
    workspace.run("kubectl apply --filename " + workspace.write("manifest.yaml", manifest));
  }

  JsonNode get(String path) throws IOException, InterruptedException {
    return Workspace.json(send("GET", path, "").body());
  }

  /// A `PATCH` is a JSON merge patch.
  HttpResponse<String> send(String method, String path, String body)
      throws IOException, InterruptedException {
    return client.send(
        HttpRequest.newBuilder(URI.create("https://127.0.0.1:" + port + path))
            .timeout(Workspace.TIMEOUT)
            .header("Authorization", "Bearer " + token)
            .header(
                "Content-Type",
                method.equals("PATCH") ? "application/merge-patch+json" : "application/json")
            .method(method, HttpRequest.BodyPublishers.ofString(body))
            .build(),
        HttpResponse.BodyHandlers.ofString());
  }

  private boolean isReady() throws IOException, InterruptedException {
    if (!processes.stream().allMatch(Process::isAlive)) {
      throw new AssertionError(
          Files.readString(log("etcd")) + Files.readString(log("kube-apiserver")));
    }
    try {
      return send("GET", "/readyz", "").statusCode() == 200;
    } catch (IOException _) {
      return false;
    }
  }

  private void start(String command) throws IOException {
    List<String> words = List.of(command.strip().split("\\s+"));
    processes.add(
        new ProcessBuilder(words)
            .directory(workspace.directory().toFile())
            .redirectErrorStream(true)
            .redirectOutput(log(words.getFirst()).toFile())
            .start());
  }

  private Path log(String program) {
    return workspace.directory().resolve(program + ".log");
  }

  private SSLContext trusting(String certificate) throws IOException, GeneralSecurityException {
    KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
    store.load(null, null);
    try (InputStream in = Files.newInputStream(workspace.directory().resolve(certificate))) {
      store.setCertificateEntry(
          "api", CertificateFactory.getInstance("X.509").generateCertificate(in));
    }
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(store);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, trust.getTrustManagers(), null);
    return context;
  }

  @Override
  public void close() {
    client.shutdownNow();
    processes.reversed().forEach(process -> process.destroyForcibly().onExit().join());
  }
}
