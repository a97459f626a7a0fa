package dev.evenkeel.frontend.http;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.frontend.api.Caller;
import dev.evenkeel.frontend.api.Dispatcher;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.wire.ResponseBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/// Fake operations. `Echo` returns the request body immediately, and `Later` and `PutItem` return
/// it when the test triggers it. `Fail` throws an API error and `Break` simulates a bug. `Gather`
/// returns as many bytes as its body specifies, subject to the response memory budget.
final class FakeDispatcher implements Dispatcher {
  static final String PREFIX = "DynamoDB_20120810.";

  /// The request bodies, in dispatch order.
  final List<String> bodies = new CopyOnWriteArrayList<>();

  /// The callers of those requests.
  final List<Caller> callers = new CopyOnWriteArrayList<>();

  private final List<Runnable> later = new CopyOnWriteArrayList<>();

  @Override
  public String operation(String target) {
    String name = target.startsWith(PREFIX) ? target.substring(PREFIX.length()) : "";
    return List.of("Echo", "Later", "Fail", "Break", "Gather", "PutItem").contains(name)
        ? name
        : "";
  }

  @Override
  public void dispatch(String operation, byte[] body, Caller caller) {
    bodies.add(utf8(body));
    callers.add(caller);
    switch (operation) {
      case "Later", "PutItem" -> later.add(() -> caller.accept(ok(body)));
      case "Gather" -> caller.accept(gathered(Integer.parseInt(utf8(body)), caller));
      case "Fail" -> throw ApiException.validation("bad");
      case "Break" -> throw new IllegalStateException("a bug");
      default -> caller.accept(ok(body));
    }
  }

  /// Completes all pending requests on this thread, in dispatch order, and returns their number.
  int respondToAll() {
    int waiting = later.size();
    for (int reply = 0; reply < waiting; reply++) {
      respond(0);
    }
    return waiting;
  }

  /// Completes the pending request at this position.
  void respond(int position) {
    later.remove(position).run();
  }

  int waiting() {
    return later.size();
  }

  private static Response gathered(int length, Caller caller) {
    ResponseBuffer response = new ResponseBuffer(length, caller.budget());
    response.write(new byte[length]);
    return new Response(200, response, "");
  }

  private static String utf8(byte[] body) {
    return new String(body, StandardCharsets.UTF_8);
  }

  private static Response ok(byte[] body) {
    return new Response(200, body, body.length, "");
  }

  @Override
  public Response error(ApiException error) {
    String text = error.kind().type() + "|" + error.getMessage();
    byte[] body = text.getBytes(StandardCharsets.UTF_8);
    return new Response(error.kind().status(), body, body.length, error.kind().shape());
  }
}
