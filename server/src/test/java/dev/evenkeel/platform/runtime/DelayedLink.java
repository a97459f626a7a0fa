package dev.evenkeel.platform.runtime;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Supplier;

/// Forwards TCP connections with a delay in each direction, without limiting their throughput.
public final class DelayedLink implements AutoCloseable {
  private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final Supplier<Duration> delay;

  @SuppressWarnings("ArrayRecordComponent")
  private record Chunk(long dueNanos, byte[] bytes) {}

  public DelayedLink(Supplier<Duration> delay) throws IOException {
    this.delay = delay;
  }

  /// Starts forwarding, and returns the port to connect to.
  public int start(int targetPort) {
    fork(() -> {
      while (true) {
        Socket source = listener.accept();
        fork(() -> connect(source, targetPort));
      }
    });
    return listener.getLocalPort();
  }

  /// Each task ends with an exception when a socket is closed.
  private void fork(Callable<?> task) {
    var _ = threads.submit(task);
  }

  private Void connect(Socket source, int targetPort) throws IOException {
    try (source;
        Socket target = new Socket(InetAddress.getLoopbackAddress(), targetPort)) {
      fork(() -> forward(target, source));
      return forward(source, target);
    }
  }

  private Void forward(Socket from, Socket to) throws IOException {
    BlockingQueue<Chunk> chunks = new LinkedBlockingQueue<>();
    fork(() -> {
      while (true) {
        Chunk chunk = chunks.take();
        Thread.sleep(Duration.ofNanos(chunk.dueNanos - System.nanoTime()));
        to.getOutputStream().write(chunk.bytes);
      }
    });
    try (from;
        to) {
      to.setTcpNoDelay(true);
      byte[] buffer = new byte[65_536];
      for (int count = 0; count >= 0; count = from.getInputStream().read(buffer)) {
        chunks.add(
            new Chunk(System.nanoTime() + delay.get().toNanos(), Arrays.copyOf(buffer, count)));
      }
    }
    throw new EOFException();
  }

  @Override
  public void close() throws IOException {
    listener.close();
    threads.shutdownNow();
  }
}
