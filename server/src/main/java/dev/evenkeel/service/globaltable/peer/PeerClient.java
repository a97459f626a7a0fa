package dev.evenkeel.service.globaltable.peer;

import dev.evenkeel.cluster.catalogue.CachedRecord;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.GlobalDefinition;
import dev.evenkeel.data.model.GlobalTable;
import dev.evenkeel.platform.environment.PeerTransport;
import dev.evenkeel.platform.telemetry.Telemetry;
import java.io.IOException;
import java.util.List;

/// Sends requests to paired regions. Thread-safe. Methods block.
///
/// A failure that the other region reports is thrown as an [ApiException], and any other as an
/// [IOException].
public final class PeerClient {
  /// Each process of a peer may require one identification after it has started.
  private static final int IDENTIFICATIONS_MAX = 10;

  private final PeerTransport transport;
  private final Pairing pairing;
  private final PeerHistories histories;
  private final Telemetry telemetry;

  public PeerClient(
      PeerTransport transport, Pairing pairing, PeerHistories histories, Telemetry telemetry) {
    this.transport = transport;
    this.pairing = pairing;
    this.histories = histories;
    this.telemetry = telemetry;
  }

  public Pairing pairing() {
    return pairing;
  }

  public PeerHistories histories() {
    return histories;
  }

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

  private <R extends PeerMessage> R call(
      PeerTransport.Address to, PeerMessage request, Class<R> expected)
      throws IOException, InterruptedException {
    try {
      return expect(to, sendStamped(to, request), expected);
    } catch (ApiException e) {
      if (e.kind() == ApiException.Kind.SERIALIZATION) {
        throw new IOException(tooOld(to.region()), e);
      }
      throw e;
    }
  }

  /// Explains why a region that does not name its history cannot replicate.
  public static String tooOld(String region) {
    return "the cluster version of "
        + region
        + " is too old; upgrade that region, and run 'evenkeel upgrade finalize' there";
  }

  private PeerMessage sendStamped(PeerTransport.Address to, PeerMessage request)
      throws IOException, InterruptedException {
    List<Long> runs = histories.of(to.regionId()).cached();
    for (int attempt = 0; attempt < IDENTIFICATIONS_MAX; attempt++) {
      PeerMessage stamped =
          new PeerMessage.Stamped(
              histories.own().recordedRun(), runs.isEmpty() ? 0 : runs.getLast(), request);
      PeerMessage response = send(to, stamped, PeerMessage.class);
      if (!(response instanceof PeerMessage.Unidentified)) {
        return response;
      }
      runs = identify(to);
    }
    throw new IOException("the history of " + to + " keeps changing");
  }

  /// Stores and returns the runs of the cluster behind a peer's URL. No other source is trusted,
  /// because a clone has all the keys of its original.
  public List<Long> identify(PairedRegion peer) throws IOException, InterruptedException {
    return identify(pairing.address(peer.region(), peer.regionId()));
  }

  private List<Long> identify(PeerTransport.Address to) throws IOException, InterruptedException {
    CachedRecord<List<Long>> witnessed = histories.of(to.regionId());
    while (true) {
      List<Long> seen = witnessed.read();
      List<Long> runs =
          send(to, new PeerMessage.Identify(seen), PeerMessage.Identified.class).runs();
      // Only runs that the peer has compared with its own may be replaced.
      if (witnessed.update(stored -> stored.equals(seen) ? runs : stored).equals(runs)) {
        return runs;
      }
    }
  }

  <R extends PeerMessage> R send(PeerTransport.Address to, PeerMessage request, Class<R> expected)
      throws IOException, InterruptedException {
    String operation =
        (request instanceof PeerMessage.Stamped stamped ? stamped.request() : request)
            .getClass()
            .getSimpleName();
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
    return expect(to, response, expected);
  }

  private static <R extends PeerMessage> R expect(
      PeerTransport.Address to, PeerMessage response, Class<R> expected) throws IOException {
    if (!expected.isInstance(response)) {
      throw new IOException(
          "unexpected response " + response.getClass().getSimpleName() + " from " + to);
    }
    return expected.cast(response);
  }
}
