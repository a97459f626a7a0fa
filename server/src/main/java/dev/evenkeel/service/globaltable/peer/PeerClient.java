package dev.evenkeel.service.globaltable.peer;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.GlobalDefinition;
import dev.evenkeel.data.model.GlobalTable;
import dev.evenkeel.platform.environment.PeerTransport;
import dev.evenkeel.platform.telemetry.Telemetry;
import java.io.IOException;

/// Sends requests to paired regions. Thread-safe. Methods block.
///
/// A failure that the other region reports is thrown as an [ApiException], and any other as an
/// [IOException].
public record PeerClient(PeerTransport transport, Pairing pairing, Telemetry telemetry) {
  /// One or more requests to a region.
  @FunctionalInterface
  public interface Calls<T> {
    T run() throws IOException, InterruptedException;
  }

  /// Runs requests on behalf of a client, and converts a missing response to an error for that
  /// client.

  public static <T> T orFail(String region, Calls<T> calls) {
    try {
      return calls.run();
    } catch (IOException e) {
      throw ApiException.internal("No response from region " + region + ": " + e.getMessage());
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw ApiException.internal("the node is shutting down");
    }
  }

  /// Returns what identifies a request of the table to one of its other replicas.
  public static PeerMessage.Link link(
      String table, GlobalTable global, GlobalDefinition.Replica to) {
    return new PeerMessage.Link(
        table, global.definition().id(), global.self().number(), to.number());
  }

  public <R extends PeerMessage> R call(
      GlobalDefinition.Replica to, PeerMessage request, Class<R> response)
      throws IOException, InterruptedException {
    return call(pairing.address(to.region(), to.regionId()), request, response);
  }

  public <R extends PeerMessage> R call(PairedRegion to, PeerMessage request, Class<R> response)
      throws IOException, InterruptedException {
    return call(pairing.address(to.region(), to.regionId()), request, response);
  }

  <R extends PeerMessage> R call(PeerTransport.Address to, PeerMessage request, Class<R> expected)
      throws IOException, InterruptedException {
    String operation = request.getClass().getSimpleName();
    byte[] body = PeerCodec.encode(new PeerCodec.Request(to.regionId(), request));
    byte[] received = transport.call(to, operation, body);
    telemetry
        .counter(
            "global.peer.bytes",
            "Bytes in the bodies of requests to other regions and of their responses.",
            "operation",
            operation)
        .add((long) body.length + received.length);
    PeerMessage response = PeerCodec.decode(received);
    if (response instanceof PeerMessage.Failure(var error)) {
      throw error;
    }
    if (!expected.isInstance(response)) {
      throw new IOException("unexpected response from " + to + " to " + operation);
    }
    return expected.cast(response);
  }
}
