package dev.evenkeel.platform.runtime;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;

/// Finds unused loopback ports and reserves them against tests that run in parallel.
///
/// A port that is only bound and closed can be assigned to another process immediately. This class
/// leaves a connection on the port in TIME_WAIT. Until that ends (60 s on Linux), the kernel does
/// not assign the port automatically, but a server can still bind it by number.
public final class ReservedPort {
  private ReservedPort() {}

  public static int next() {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    try (ServerSocket server = new ServerSocket(0, 1, loopback);
        Socket _ = new Socket(loopback, server.getLocalPort())) {
      // The side that closes first enters TIME_WAIT.
      server.accept().close();
      return server.getLocalPort();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
