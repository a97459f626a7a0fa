package dev.evenkeel.platform.runtime;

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

  /// @param bytes empty at the end of the stream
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

  /// A task may end with an exception when a socket is closed.
  private void fork(Callable<?> task) {
    var _ = threads.submit(task);
  }

  private Void connect(Socket source, int targetPort) throws IOException, InterruptedException {
    try (source;
        Socket target = new Socket(InetAddress.getLoopbackAddress(), targetPort)) {
      fork(() -> forward(target, source));
      return forward(source, target);
    }
  }

  private Void forward(Socket from, Socket to) throws IOException, InterruptedException {
    BlockingQueue<Chunk> chunks = new LinkedBlockingQueue<>();
    fork(() -> {
      try {
        byte[] buffer = new byte[256 << 10];
        for (int count; (count = from.getInputStream().read(buffer)) > 0; ) {
          chunks.add(
              new Chunk(System.nanoTime() + delay.get().toNanos(), Arrays.copyOf(buffer, count)));
        }
        return null;
      } finally {
        chunks.add(new Chunk(0, new byte[0]));
      }
    });
    // A server may close right after its response, so deliver the delayed bytes before closing.
    try (to) {
      to.setTcpNoDelay(true);
      for (Chunk next = chunks.take(); next.bytes.length > 0; next = chunks.take()) {
        Thread.sleep(Duration.ofNanos(next.dueNanos - System.nanoTime()));
        to.getOutputStream().write(next.bytes);
      }
    }
    return null;
  }

  @Override
  public void close() throws IOException {
    listener.close();
    threads.shutdownNow();
  }
}
