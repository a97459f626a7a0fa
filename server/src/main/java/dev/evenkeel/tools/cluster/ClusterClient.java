package dev.evenkeel.tools.cluster;

import static dev.evenkeel.tools.client.JsonText.object;

import dev.evenkeel.data.admin.CanaryPlan;
import dev.evenkeel.data.admin.JobList;
import dev.evenkeel.data.admin.NodeList;
import dev.evenkeel.data.admin.PartitionList;
import dev.evenkeel.data.admin.ScrubReport;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.Fields;
import dev.evenkeel.tools.client.Transport;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Sends each request to the first process that can serve it, so that a tool keeps working while it
/// stops processes. A request may be executed more than once. Thread-safe.
public final class ClusterClient {
  private static final String UNKNOWN_OPERATION = "UnknownOperationException";

  /// The errors that another process may not return, because it runs another build.
  private static final Set<String> LOCAL_ERRORS =
      Set.of(
          UNKNOWN_OPERATION,
          "UnrecognizedClientException",
          "InvalidSignatureException",
          "AccessDeniedException");

  private final Transport transport;
  private final List<String> urls;

  /// The index of the URL that served the last request.
  private volatile int preferred;

  /// The cluster's health.
  ///
  /// @param state `sound`, `at risk`, `failing` or `unknown`
  /// @param problem the worst problem, or empty if there is none
  public record Health(String state, String problem) {
    public static final String UNKNOWN = "unknown";

    public boolean isHealthy() {
      return state.equals("sound");
    }

    @Override
    public String toString() {
      return (isHealthy() ? "healthy" : state) + (problem.isEmpty() ? "" : ": " + problem);
    }
  }

  /// The identity of a cluster, and its cluster version.
  public record Identity(String id, int version) {}

  public ClusterClient(Transport transport, List<String> urls) {
    this.transport = transport;
    this.urls = List.copyOf(urls);
  }

  /// Returns a client that sends everything through `client`, with its retries. Not thread-safe.
  public static ClusterClient of(DynamoClient client) {
    return new ClusterClient(
        (_, operation, request) -> client.call(operation, request.values()),
        List.of(client.target().endpoint().toString()));
  }

  /// Returns a client that can also use the given processes.
  public ClusterClient with(List<Member> members) {
    return new ClusterClient(
        transport,
        Stream.concat(urls.stream(), members.stream().map(Member::url)).distinct().toList());
  }

  public Transport transport() {
    return transport;
  }

  public Map<String, AttributeValue> call(String operation, AttributeValue.M request)
      throws ClientException, InterruptedException {
    int first = preferred;
    @Nullable ClientException failure = null;
    for (int i = 0; i < urls.size(); i++) {
      int index = (first + i) % urls.size();
      try {
        Map<String, AttributeValue> response =
            transport.call(new Transport.Endpoint(urls.get(index)), operation, request);
        preferred = index;
        return response;
      } catch (ClientException e) {
        if (!e.isServerFailure() && !LOCAL_ERRORS.contains(e.code())) {
          throw e;
        }
        // A rejection shows that the cluster responds, so it takes precedence over a server
        // failure.
        boolean isRejection = !e.isServerFailure() && !e.code().equals(UNKNOWN_OPERATION);
        failure =
            failure == null || isRejection || failure.code().equals(UNKNOWN_OPERATION)
                ? e
                : failure;
      }
    }
    throw Objects.requireNonNull(failure, "a client without URLs");
  }

  public Map<String, AttributeValue> admin(String operation, Object... namesAndValues)
      throws ClientException, InterruptedException {
    return call(DynamoClient.ADMIN + operation, object(namesAndValues));
  }

  /// Calls an admin operation, and returns a reader of the required members of its response.
  public Fields read(String operation, Object... namesAndValues)
      throws ClientException, InterruptedException {
    return new Fields(operation, admin(operation, namesAndValues));
  }

  public List<NodeList.Node> listNodes() throws ClientException, InterruptedException {
    return read("ListNodes").as(NodeList.class).nodes();
  }

  public List<JobList.Job> listJobs() throws ClientException, InterruptedException {
    return read("ListJobs").as(JobList.class).jobs();
  }

  public List<PartitionList.Partition> listPartitions(String table)
      throws ClientException, InterruptedException {
    return read("ListPartitions", "TableName", table).as(PartitionList.class).partitions();
  }

  public Alarms listAlarms() throws ClientException, InterruptedException {
    return Alarms.parse(read("ListAlarms"));
  }

  /// Requests a scrub of a table, or of everything if it is null. Returns the number of the run.
  public long startScrub(@Nullable String table) throws ClientException, InterruptedException {
    return (table == null ? read("StartScrub") : read("StartScrub", "TableName", table))
        .number("request");
  }

  public ScrubReport describeScrub() throws ClientException, InterruptedException {
    return read("DescribeScrub").as(ScrubReport.class);
  }

  public Identity identity() throws ClientException, InterruptedException {
    Fields status = read("DescribeUpgrade");
    return new Identity(status.text("clusterId"), (int) status.number("clusterVersion"));
  }

  /// Returns the verdict of the first process that has one.
  public Health health() throws InterruptedException {
    Health health = healthOfPreferred();
    for (int i = 1; i < Math.min(urls.size(), 3) && health.state.equals(Health.UNKNOWN); i++) {
      preferred = (preferred + 1) % urls.size();
      health = healthOfPreferred();
    }
    return health;
  }

  public Optional<String> reasonNotHealthy() throws InterruptedException {
    Health health = health();
    return health.isHealthy() ? Optional.empty() : Optional.of("the cluster is " + health);
  }

  /// Checks that every replica on a running node has the writes that were acknowledged before the
  /// call.
  public Optional<String> reasonNotCaughtUp() throws InterruptedException {
    try {
      Fields health = read("DescribeHealth");
      boolean isAvailable = Set.of("sound", "at risk").contains(health.text("state"));
      return health.list("problems", each -> each.text("message")).stream()
          .filter(problem -> !isAvailable || problem.contains("catching up"))
          .findFirst();
    } catch (ClientException e) {
      return Optional.of(e.reason());
    }
  }

  /// Checks whether one particular process serves requests.
  public Optional<String> reasonNotServing(Member member) throws InterruptedException {
    try {
      transport.call(member.endpoint(), "ListTables", object("Limit", 1));
      return Optional.empty();
    } catch (ClientException e) {
      return Optional.of(member + " does not serve requests: " + e.reason());
    }
  }

  private Health healthOfPreferred() throws InterruptedException {
    try {
      Fields health = read("DescribeHealth");
      return new Health(
          health.text("state"),
          health.list("problems", each -> each.text("message")).stream().findFirst().orElse(""));
    } catch (ClientException e) {
      return new Health(Health.UNKNOWN, e.reason());
    }
  }

  /// Returns the firing alarms, or nothing if no process evaluates alarms or responds.
  public Optional<List<Alarms.Alarm>> alarms() throws InterruptedException {
    try {
      return Optional.of(listAlarms()).filter(Alarms::isEvaluated).map(Alarms::firing);
    } catch (ClientException _) {
      return Optional.empty();
    }
  }

  /// Describes an alarm that needs attention now, if one is known.
  public Optional<String> page() throws InterruptedException {
    return alarms().orElse(List.of()).stream()
        .filter(Alarms.Alarm::pages)
        .map(Object::toString)
        .findFirst();
  }

  /// Returns the storage nodes of a multi-node cluster, by number. A node that announces no client
  /// URL is assumed to use the scheme and port of this client's first URL.
  ///
  /// @param given the URLs that the operator has specified, by node number
  public List<Member> nodes(Map<Integer, String> given)
      throws ClientException, InterruptedException {
    Map<Integer, String> known = new HashMap<>(announced());
    known.putAll(given);
    URI like = URI.create(urls.getFirst());
    List<Member> members = new ArrayList<>();
    for (NodeList.Node node : listNodes()) {
      int number = node.node();
      String host = node.address().replaceFirst(":[0-9]+$", "");
      if (!host.isEmpty() && !node.isRouter()) {
        String assumed =
            like.getScheme() + "://" + host + (like.getPort() < 0 ? "" : ":" + like.getPort());
        members.add(
            new Member(
                number,
                node.zone(),
                host.replaceAll("[\\[\\]]", ""),
                known.getOrDefault(number, assumed)));
      }
    }
    return members;
  }

  private Map<Integer, String> announced() throws InterruptedException {
    try {
      return read("DescribeCanaries", "Plan", true).as(CanaryPlan.class).endpoints().stream()
          .filter(CanaryPlan.Endpoint::shared)
          .collect(Collectors.toMap(CanaryPlan.Endpoint::node, CanaryPlan.Endpoint::url));
    } catch (ClientException _) {
      // No storage node is collecting the announcements.
      return Map.of();
    }
  }
}
