package dev.evenkeel.tools.gameday;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/// Forwards the TCP connections that one local node opens to another, and can stop forwarding in
/// each direction. Like a network that drops packets, it closes nothing and delivers the data once
/// the link works again.
public final class LinkProxy implements AutoCloseable {
  private static final int BUFFER_BYTES = 16_384;
  private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

  private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
  private final int targetPort;
  private final BooleanSupplier isOutboundCut;
  private final BooleanSupplier isInboundCut;

  /// @param isOutboundCut whether the data from the connecting node is held
  /// @param isInboundCut whether the data for that node is held
  public LinkProxy(int targetPort, BooleanSupplier isOutboundCut, BooleanSupplier isInboundCut)
      throws IOException {
    this.targetPort = targetPort;
    this.isOutboundCut = isOutboundCut;
    this.isInboundCut = isInboundCut;
  }

  /// Starts forwarding, and returns the port to connect to.
  public int start() {
    Thread.startVirtualThread(this::accept);
    return listener.getLocalPort();
  }

  private void accept() {
    try {
      while (true) {
        Socket source = listener.accept();
        Thread.startVirtualThread(() -> connect(source));
      }
    } catch (IOException _) {
      // The proxy was closed.
    }
  }

  private void connect(Socket source) {
    try (source;
        Socket target = new Socket(InetAddress.getLoopbackAddress(), targetPort)) {
      Thread.startVirtualThread(() -> forward(target, source, isInboundCut));
      forward(source, target, isOutboundCut);
    } catch (IOException _) {
      // The target is down, which the source sees as a closed connection.
    }
  }

  private static void forward(Socket from, Socket to, BooleanSupplier isCut) {
    try (from;
        to) {
      to.setTcpNoDelay(true);
      byte[] buffer = new byte[BUFFER_BYTES];
      for (int count = 0; count >= 0; count = from.getInputStream().read(buffer)) {
        while (isCut.getAsBoolean()) {
          Thread.sleep(POLL_INTERVAL);
        }
        to.getOutputStream().write(buffer, 0, count);
      }
    } catch (IOException | InterruptedException _) {
      // Both sockets are now closed.
    }
  }

  @Override
  public void close() throws IOException {
    listener.close();
  }
}
