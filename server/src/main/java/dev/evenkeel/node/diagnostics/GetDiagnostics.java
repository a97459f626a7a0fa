package dev.evenkeel.node.diagnostics;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.text.JsonTree;
import dev.evenkeel.frontend.api.AuditLog;
import dev.evenkeel.frontend.api.Caller;
import dev.evenkeel.frontend.api.Dispatcher;
import dev.evenkeel.frontend.api.Origin;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.admin.AdminOperations;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import dev.evenkeel.frontend.http.Starting;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Serves the admin operation `GetDiagnostics`, and passes all other operations on.
///
/// @param check throws an [ApiException] unless the caller has the permission
/// @param audit null while the node is starting
record GetDiagnostics(
    Diagnostics diagnostics,
    Dispatcher others,
    Supplier<String> status,
    Consumer<Origin> check,
    @Nullable AuditLog audit)
    implements Dispatcher {
  private static final String NAME = "GetDiagnostics";
  static final String ACTION = "evenkeel:" + NAME;
  private static final String TARGET = AdminOperations.SERVICE + "." + NAME;

  private static final int SECONDS_DEFAULT = 10;
  private static final Structure.Builder BUILDER = Structure.of(NAME + "Input");
  private static final Member<String> PART = BUILDER.optional("Part", Shape.string(1, 64));
  private static final Member<Integer> SECONDS = BUILDER.optional("Seconds", Shape.integer(1, 60));
  private static final Structure INPUT = BUILDER.build();

  private record InnerCall(Origin origin, CompletableFuture<Response> response) implements Caller {
    @Override
    public void accept(Response result) {
      response.complete(result);
    }
  }

  @Override
  public String operation(String target) {
    return target.equals(TARGET) ? NAME : others.operation(target);
  }

  @Override
  public void dispatch(String operation, byte[] body, Caller reply) {
    if (!operation.equals(NAME)) {
      others.dispatch(operation, body, reply);
      return;
    }
    try {
      Origin origin = reply.origin();
      check.accept(origin);
      Members request = INPUT.read(body);
      // A platform thread runs even if the carriers of the virtual threads are all blocked.
      Thread.ofPlatform()
          .daemon()
          .name("diagnostics")
          .start(() -> reply.accept(respond(request, origin)));
    } catch (ApiException e) {
      reply.accept(error(e));
    }
  }

  private Response respond(Members request, Origin origin) {
    try {
      @Nullable String part = request.get(PART);
      return Response.ok(
          part == null
              ? diagnostics.index()
              : diagnostics.part(
                  part,
                  Duration.ofSeconds(request.get(SECONDS, SECONDS_DEFAULT)),
                  new Diagnostics.Sources(status, (name, body) -> call(name, body, origin))));
    } catch (ApiException e) {
      return error(e);
    }
  }

  private String call(String name, String request, Origin origin) {
    String operation = others.operation(AdminOperations.SERVICE + "." + name);
    if (operation.isEmpty()) {
      throw ApiException.internal(Starting.REASON);
    }
    InnerCall call = new InnerCall(origin, new CompletableFuture<>());
    others.dispatch(operation, request.getBytes(StandardCharsets.UTF_8), call);
    Response response = call.response.join();
    String body = new String(response.body(), StandardCharsets.UTF_8);
    if (!response.error().isEmpty() && JsonTree.read(body) instanceof Map<?, ?> error) {
      throw ApiException.internal(
          name + " failed: " + error.get(error.containsKey("Message") ? "Message" : "message"));
    }
    return body;
  }

  @Override
  public boolean needsSignature(String operation) {
    return operation.equals(NAME) || others.needsSignature(operation);
  }

  @Override
  public void reject(String operation, ApiException error, Caller reply) {
    (operation.equals(NAME) ? NONE : others).reject(operation, error, reply);
  }

  @Override
  public void deny(String operation, ApiException error, Caller reply) {
    if (!operation.equals(NAME)) {
      others.deny(operation, error, reply);
    } else if (audit == null) {
      String hint = " Until it has a quorum, this process accepts only the keys in its key file.";
      reply.accept(error(ApiException.of(error.kind(), error.getMessage() + hint)));
    } else {
      audit.denial(reply.origin(), ACTION, "", error);
      reply.accept(error(error));
    }
  }

  @Override
  public Response error(ApiException error) {
    return others.error(error);
  }
}
