package dev.evenkeel.chaos;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.Responses;
import dev.evenkeel.tools.client.Transport;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;

/// Lets the product's workloads reach the processes of a test, in any network. Each thread has its
/// own connections. An endpoint's URL is its index.
final class ProcessTransport implements Transport {
  private final List<Callable<Connection>> processes;

  @SuppressWarnings("ThreadLocalUsage")
  private final ThreadLocal<Map<String, Session>> sessions = ThreadLocal.withInitial(HashMap::new);

  ProcessTransport(List<Callable<Connection>> processes) {
    this.processes = processes;
  }

  static ProcessTransport to(RegionProcesses region) {
    return new ProcessTransport(
        IntStream.range(0, region.processes())
            .<Callable<Connection>>mapToObj(i -> () -> region.connect(i))
            .toList());
  }

  List<String> urls() {
    return IntStream.range(0, processes.size()).mapToObj(Integer::toString).toList();
  }

  @Override
  public Map<String, AttributeValue> call(
      Endpoint endpoint, String operation, AttributeValue.M request) throws ClientException {
    Session session =
        sessions
            .get()
            .computeIfAbsent(
                endpoint.url(), index -> new Session(processes.get(Integer.parseInt(index))));
    if (!session.isOpen()) {
      throw ClientException.notSent("cannot connect");
    }
    Response response =
        session.call(operation.substring(operation.indexOf('.') + 1), JsonText.text(request));
    if (response == null) {
      throw new ClientException(ClientException.UNREACHABLE, "no response");
    }
    Map<String, AttributeValue> body;
    try {
      body = Responses.members(JsonText.parse(response.body()));
    } catch (SyntaxException e) {
      throw new AssertionError(response.toString(), e);
    }
    if (!response.isSuccess()) {
      String type = Responses.text(body.get("__type"));
      throw new ClientException(
          type.substring(type.indexOf('#') + 1), response.body(), response.status(), false);
    }
    // An idle connection would break unnoticed when its process restarts.
    sessions.get().values().stream()
        .filter(other -> !other.equals(session))
        .forEach(Session::close);
    return body;
  }
}
