package dev.evenkeel.tools.canary;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.Responses;
import dev.evenkeel.tools.client.Transport;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/// Receives the client-side monitoring (CSM) datagrams of AWS SDKs on a loopback port, and reports
/// them to the cluster. A datagram does not name its table, so it counts only for the region. Its
/// access key and session token are ignored.
public final class CsmAgent implements AutoCloseable {
  private static final int DATAGRAM_BYTES_MAX = 65_535;
  private static final int SOCKET_BUFFER_BYTES = 4 << 20;
  private static final int TEXT_CHARS_MAX = 100;

  private final DatagramSocket socket;
  private final String region;
  private final ObservationBuffer buffer;

  /// Opens the port and starts receiving.
  ///
  /// @param region calls to any other region are ignored
  /// @param zone may be empty
  public CsmAgent(int port, String region, String zone, Transport transport) throws IOException {
    this.socket = new DatagramSocket(port, InetAddress.getLoopbackAddress());
    this.region = region;
    this.buffer =
        new ObservationBuffer(
            transport,
            System::nanoTime,
            UUID.randomUUID().toString(),
            zone.isEmpty() ? Map.of() : JsonText.object("Zone", zone).values());
    socket.setReceiveBufferSize(SOCKET_BUFFER_BYTES);
    Thread.ofPlatform().name("csm-receiver").daemon().start(this::receive);
  }

  public int port() {
    return socket.getLocalPort();
  }

  private void receive() {
    byte[] bytes = new byte[DATAGRAM_BYTES_MAX];
    while (!socket.isClosed()) {
      try {
        DatagramPacket packet = new DatagramPacket(bytes, bytes.length);
        socket.receive(packet);
        observation(Responses.members(JsonText.parse(Arrays.copyOf(bytes, packet.getLength()))))
            .ifPresent(buffer::add);
      } catch (IOException | SyntaxException _) {
        // Either the socket has been closed, or the datagram is not from an SDK.
      }
    }
  }

  /// The summary of a call has the same members as an attempt, with the prefix `Final`.
  private Optional<Observation> observation(Map<String, AttributeValue> event) {
    String type = text(event, "Type");
    boolean isCall = type.equals("ApiCall");
    if (!(isCall || type.equals("ApiCallAttempt"))
        || !text(event, "Service").startsWith("DynamoDB")
        || !text(event, "Region").equals(region)) {
      return Optional.empty();
    }
    String prefix = isCall ? "Final" : "";
    int status = Math.clamp(Responses.number(event.get(prefix + "HttpStatusCode")), 0, 999);
    String error = text(event, prefix + "AwsException");
    String local = text(event, prefix + "SdkException");
    if (error.isEmpty() && !local.isEmpty()) {
      error = local.contains("Timeout") ? Observation.TIMEOUT : Observation.CONNECTION_ERROR;
    } else if (error.isEmpty() && status >= 400) {
      error = "Other";
    } else if (status == 0 && error.isEmpty()) {
      // The SDK rejected the request before sending it.
      return Optional.empty();
    }
    long millis =
        Math.clamp(
            Responses.number(event.get(isCall ? "Latency" : "AttemptLatency")),
            0,
            Integer.MAX_VALUE);
    return Optional.of(
        new Observation(
            isCall ? "call" : "attempt",
            text(event, "Api"),
            text(event, "Fqdn"),
            0,
            error,
            status,
            1_000 * millis));
  }

  private static String text(Map<String, AttributeValue> event, String name) {
    String text = Responses.text(event.get(name));
    return text.substring(0, Math.min(text.length(), TEXT_CHARS_MAX));
  }

  /// Reports what has been received to the first endpoint that accepts it. Blocks.
  ///
  /// @throws ClientException if none does; the observations are kept
  public void report(List<Transport.Endpoint> endpoints)
      throws ClientException, InterruptedException {
    for (Iterator<Transport.Endpoint> each = endpoints.iterator(); each.hasNext(); ) {
      try {
        buffer.flush(each.next(), false);
        return;
      } catch (ClientException e) {
        if (!each.hasNext()) {
          throw e;
        }
      }
    }
  }

  @Override
  public void close() {
    socket.close();
  }
}
