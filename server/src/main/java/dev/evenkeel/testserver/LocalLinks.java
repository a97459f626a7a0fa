package dev.evenkeel.testserver;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.frontend.api.Caller;
import dev.evenkeel.frontend.api.Dispatcher;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.replica.LinkFaults;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// The faults between the regions of one process. They end with the process.
final class LocalLinks implements LinkFaults {
  private final List<String> regions;
  private final Map<Set<String>, LinkFaults.Link> links = new ConcurrentHashMap<>();
  private final Set<String> isolated = ConcurrentHashMap.newKeySet();

  LocalLinks(List<String> regions) {
    this.regions = regions;
  }

  @Override
  public List<String> regions() {
    return regions;
  }

  @Override
  public LinkFaults.Link link(String one, String other) {
    return links.getOrDefault(
        Set.of(one, other), new LinkFaults.Link(one, other, Duration.ZERO, false));
  }

  @Override
  public void set(LinkFaults.Link link) {
    links.put(Set.of(link.one(), link.other()), link);
  }

  @Override
  public boolean isIsolated(String region) {
    return isolated.contains(region);
  }

  @Override
  public void setIsolated(String region, boolean isIsolated) {
    if (isIsolated) {
      isolated.add(region);
    } else {
      isolated.remove(region);
    }
  }

  /// Carries a request or a response from one region to another. Blocks for half of the link's
  /// delay.
  ///
  /// @throws IOException if it is lost
  void cross(String from, String to) throws IOException, InterruptedException {
    Thread.sleep(link(from, to).delay().dividedBy(2));
    for (String region : List.of(from, to)) {
      if (isIsolated(region)) {
        throw new IOException(region + " is isolated; see 'evenkeel isolate --help'");
      }
    }
    if (link(from, to).isCut()) {
      throw new IOException(
          "the link between " + from + " and " + to + " is cut; see 'evenkeel link --help'");
    }
  }

  /// Rejects the requests to an isolated region, except those of operators.
  record Unavailable(String region, Dispatcher operations) implements Dispatcher {
    @Override
    public String operation(String target) {
      return operations.operation(target);
    }

    @Override
    public void dispatch(String operation, byte[] body, Caller reply) {
      operations.reject(
          operation,
          ApiException.of(
              ApiException.Kind.SERVICE_UNAVAILABLE,
              "Region " + region + " is isolated; run 'evenkeel isolate " + region + " --end'"),
          reply);
    }

    @Override
    public Response error(ApiException error) {
      return operations.error(error);
    }
  }
}
