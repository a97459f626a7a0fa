package dev.evenkeel.tools.bench;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;

/// Runs the load generator against a stub on the loopback interface, so that loading and compiling
/// its own code does not count as the server's latency. The server receives nothing.
final class GeneratorWarmup {
  private static final Duration DURATION = Duration.ofMillis(700);
  private static final int RATE = 5_000;
  private static final byte[] RESPONSE =
      "HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\n{}".getBytes(US_ASCII);
  private static final String LENGTH = "content-length:";

  private GeneratorWarmup() {}

  static void run(BenchOptions options) throws BenchFailure {
    try (ServerSocket stub = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
      Thread.ofPlatform().daemon().name("bench-stub").start(() -> serve(stub));
      BenchOptions.Target real = options.target();
      BenchOptions.Target target =
          new BenchOptions.Target(
              URI.create("http://127.0.0.1:" + stub.getLocalPort()),
              real.region(),
              real.credentials(),
              real.table(),
              real.timeout());
      BenchOptions.Pace pace =
          new BenchOptions.Pace(
              1, 1, 1, options.pace().isOpenLoop() ? RATE : 0, Duration.ZERO, DURATION, 0);
      new BenchRun(
              options.withTarget(target).withPace(pace),
              new PrintStream(OutputStream.nullOutputStream(), false, US_ASCII))
          .run();
    } catch (IOException e) {
      throw new BenchFailure(
          "cannot listen on the loopback interface: %s", String.valueOf(e.getMessage()));
    }
  }

  private static void serve(ServerSocket stub) {
    try (Socket client = stub.accept()) {
      client.setTcpNoDelay(true);
      BufferedReader in =
          new BufferedReader(new InputStreamReader(client.getInputStream(), US_ASCII));
      long length = 0;
      for (String line = in.readLine(); line != null; line = in.readLine()) {
        if (line.regionMatches(true, 0, LENGTH, 0, LENGTH.length())) {
          length = Long.parseLong(line.substring(LENGTH.length()).strip());
        } else if (line.isEmpty() && in.skip(length) == length) {
          client.getOutputStream().write(RESPONSE);
        }
      }
    } catch (IOException _) {
      // The run has ended.
    }
  }
}
