package dev.evenkeel.suite;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/// A local port that reaches another one with the delay of a long link, but without limiting the
/// bandwidth.
final class DistantPort implements AutoCloseable {
  private static final int BUFFER_BYTES = 256 << 10;

  private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
  private final long oneWayNanos;

  /// @param bytes empty at the end of the stream
  @SuppressWarnings("ArrayRecordComponent")
  private record Segment(long arrivalNanos, byte[] bytes) {}

  private interface Transfer {
    void run() throws IOException, InterruptedException;
  }

  DistantPort(int target, Duration roundTrip) throws IOException {
    this.oneWayNanos = roundTrip.toNanos() / 2;
    start(() -> {
      while (!listener.isClosed()) {
        Socket near = listener.accept();
        Socket far = new Socket(InetAddress.getLoopbackAddress(), target);
        forward(near, far);
        forward(far, near);
      }
    });
  }

  String url() {
    return "http://127.0.0.1:" + listener.getLocalPort();
  }

  private void forward(Socket from, Socket to) throws IOException {
    to.setTcpNoDelay(true);
    BlockingQueue<Segment> inFlight = new LinkedBlockingQueue<>();
    start(() -> {
      try {
        byte[] buffer = new byte[BUFFER_BYTES];
        for (int count = from.getInputStream().read(buffer);
            count > 0;
            count = from.getInputStream().read(buffer)) {
          inFlight.add(new Segment(System.nanoTime() + oneWayNanos, Arrays.copyOf(buffer, count)));
        }
      } finally {
        inFlight.add(new Segment(0, new byte[0]));
      }
    });
    start(() -> {
      try (to) {
        for (Segment next = inFlight.take(); next.bytes.length > 0; next = inFlight.take()) {
          TimeUnit.NANOSECONDS.sleep(next.arrivalNanos - System.nanoTime());
          to.getOutputStream().write(next.bytes);
        }
      }
    });
  }

  private static void start(Transfer transfer) {
    Thread.startVirtualThread(() -> {
      try {
        transfer.run();
      } catch (IOException | InterruptedException _) {
        // A socket was closed.
      }
    });
  }

  @Override
  public void close() throws IOException {
    listener.close();
  }
}
