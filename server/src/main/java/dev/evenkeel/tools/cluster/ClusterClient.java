package dev.evenkeel.tools.cluster;

import static dev.evenkeel.tools.client.JsonText.object;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.Responses;
import dev.evenkeel.tools.client.Transport;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Sends each request to the first process that can serve it, so that a tool keeps working while it
/// stops processes. A request may be executed more than once. Thread-safe.
public final class ClusterClient {
  private static final String ADMIN = "EvenkeelAdmin_1.";
  private static final String UNKNOWN_OPERATION = "UnknownOperationException";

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

  /// An alarm that is firing.
  public record FiringAlarm(String id, boolean isPage, boolean isSilenced, String summary) {
    /// Whether the alarm is delivered, and needs attention now.
    public boolean pages() {
      return isPage && !isSilenced;
    }

    @Override
    public String toString() {
      return "the alarm " + id + " is firing (" + summary + ")";
    }
  }

  /// The identity of a cluster, and its cluster version.
  public record Identity(String id, int version) {}

  public ClusterClient(Transport transport, List<String> urls) {
    this.transport = transport;
    this.urls = List.copyOf(urls);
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
        // A process of an earlier release may not know the operation.
        if (!e.isServerFailure() && !e.code().equals(UNKNOWN_OPERATION)) {
          throw e;
        }
        failure = failure == null || failure.code().equals(UNKNOWN_OPERATION) ? e : failure;
      }
    }
    throw Objects.requireNonNull(failure, "a client without URLs");
  }

  public Map<String, AttributeValue> admin(String operation, Object... namesAndValues)
      throws ClientException, InterruptedException {
    return call(ADMIN + operation, object(namesAndValues));
  }

  public Identity identity() throws ClientException, InterruptedException {
    Map<String, AttributeValue> status = admin("DescribeUpgrade");
    return new Identity(
        Responses.text(status.get("clusterId")),
        (int) Responses.number(status.get("clusterVersion")));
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
      Map<String, AttributeValue> health = admin("DescribeHealth");
      return new Health(
          Responses.text(health.get("state")),
          Responses.objects(health.get("problems")).stream()
              .map(each -> Responses.text(each.get("message")))
              .findFirst()
              .orElse(""));
    } catch (ClientException e) {
      return new Health(Health.UNKNOWN, e.reason());
    }
  }

  /// Returns the firing alarms, or nothing if no process evaluates alarms or responds.
  public Optional<List<FiringAlarm>> alarms() throws InterruptedException {
    Map<String, AttributeValue> list;
    try {
      list = admin("ListAlarms");
    } catch (ClientException _) {
      return Optional.empty();
    }
    List<FiringAlarm> firing =
        Responses.objects(list.get("alarms")).stream()
            .filter(each -> Responses.text(each.get("state")).equals("firing"))
            .map(each ->
                new FiringAlarm(
                    Responses.text(each.get("id")),
                    Responses.text(each.get("severity")).equals("page"),
                    Responses.isTrue(each.get("silenced")),
                    Responses.text(each.get("summary"))))
            .toList();
    return Responses.isTrue(list.get("evaluated")) ? Optional.of(firing) : Optional.empty();
  }

  /// Describes an alarm that needs attention now, if one is known.
  public Optional<String> page() throws InterruptedException {
    return alarms().orElse(List.of()).stream()
        .filter(FiringAlarm::pages)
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
    for (Map<String, AttributeValue> node : Responses.objects(admin("ListNodes").get("Nodes"))) {
      int number = (int) Responses.number(node.get("node"));
      String host = Responses.text(node.get("address")).replaceFirst(":[0-9]+$", "");
      if (!host.isEmpty() && !Responses.text(node.get("state")).equals("routes")) {
        String assumed =
            like.getScheme() + "://" + host + (like.getPort() < 0 ? "" : ":" + like.getPort());
        members.add(
            new Member(
                number,
                Responses.text(node.get("zone")),
                host.replaceAll("[\\[\\]]", ""),
                known.getOrDefault(number, assumed)));
      }
    }
    return members;
  }

  private Map<Integer, String> announced() throws InterruptedException {
    try {
      return Responses.objects(admin("DescribeCanaries", "Plan", true).get("endpoints")).stream()
          .filter(each -> Responses.isTrue(each.get("shared")))
          .collect(
              Collectors.toMap(
                  each -> (int) Responses.number(each.get("node")),
                  each -> Responses.text(each.get("url"))));
    } catch (ClientException _) {
      // No storage node runs a release that collects the announcements.
      return Map.of();
    }
  }
}
