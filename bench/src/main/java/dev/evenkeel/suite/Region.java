package dev.evenkeel.suite;

import dev.evenkeel.tools.bench.BenchFailure;
import dev.evenkeel.tools.bench.Workload;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Arrays;
import java.util.List;

/// A region of real processes: several nodes behind a router, with one table loaded through that
/// router.
final class Region implements AutoCloseable {
  /// Flags that turn off throughput limits, which a new region enforces by default.
  static final List<String> COUNTING = List.of("--capacity", "count");

  private final Plan plan;
  private final String name;

  private final HttpClient client = HttpClient.newHttpClient();
  private final Nodes nodes;
  private final List<String> routerFlags;
  private Server router;

  /// @param name the name of the table and of the processes' directories
  /// @param flags the flags passed to every process
  Region(Plan plan, String name, int size, List<String> flags) throws IOException, BenchFailure {
    this.plan = plan;
    this.name = name;
    nodes = new Nodes(plan, name);
    nodes.bootstrap(size, flags);
    routerFlags = nodes.joining("--roles", "router", "--zone", "a");
    try {
      router = Server.start(plan, name + "-router", routerFlags);
      load(router, Workload.LOAD).prepare();
    } catch (BenchFailure | IOException e) {
      nodes.close();
      throw e;
    }
  }

  /// Returns the table name.
  String name() {
    return name;
  }

  /// Returns the number of items in the table.
  long items() {
    return plan.fewItems();
  }

  List<Server> nodes() {
    return nodes.all();
  }

  Server router() {
    return router;
  }

  /// Creates a load on the region's table through one of its processes.
  Load load(Server server, Workload workload) {
    return Load.of(server.process(), server.port(), workload, name, plan.fewItems());
  }

  /// Returns the total CPU time of all processes.
  long cpuNanos() throws IOException {
    long nanos = router.process().cpuNanos();
    for (Server node : nodes.all()) {
      nanos += node.process().cpuNanos();
    }
    return nanos;
  }

  /// Clears the router's route cache, as if it had just started.
  void forgetRoutes() throws IOException {
    send(
        request(router, "/admin/v1/forget-routes")
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString("{}")));
  }

  /// Stops the router and starts a new one on the same port, without waiting for it to be ready.
  void replaceRouter() throws IOException {
    router.close();
    router = Server.launch(plan, name + "-router", router.port(), routerFlags);
  }

  /// Returns the sum of an unlabeled counter over all nodes, or 0 if they do not export it.
  double total(String counter) throws IOException {
    return totals(List.of(counter))[0];
  }

  /// Returns the sums of several counters, using one request per node.
  double[] totals(List<String> counters) throws IOException {
    double[] totals = new double[counters.size()];
    for (Server node : nodes.all()) {
      double[] values = node.metrics(counters);
      Arrays.setAll(totals, i -> totals[i] + values[i]);
    }
    return totals;
  }

  private static HttpRequest.Builder request(Server server, String path) {
    return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.port() + path));
  }

  private String send(HttpRequest.Builder request) throws IOException {
    try {
      return client.send(request.build(), BodyHandlers.ofString()).body();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
  }

  @Override
  public void close() {
    router.close();
    nodes.close();
    client.close();
  }
}
