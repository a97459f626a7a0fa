package dev.evenkeel.chaos;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.net.Socket;
import java.net.StandardProtocolFamily;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/// A Linux network namespace, which has its own network stack and loopback interface. A socket
/// stays in the namespace of the thread that created it, so any thread can use it afterwards.
///
/// @param name the name used by `ip netns`
/// @param host the address at which other namespaces reach this one
record NetworkNamespace(String name, String host) implements ProcessNetwork {
  private static final int READ_ONLY = 0;

  /// `CLONE_NEWNET` from `sched.h`.
  private static final int NETWORK = 0x40000000;

  private static final Linker LINKER = Linker.nativeLinker();
  private static final MethodHandle OPEN =
      function(
          "open",
          FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.ADDRESS, ValueLayout.JAVA_INT),
          Linker.Option.firstVariadicArg(2));
  private static final MethodHandle SETNS =
      function(
          "setns",
          FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.JAVA_INT, ValueLayout.JAVA_INT));
  private static final MethodHandle CLOSE =
      function("close", FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.JAVA_INT));

  @SuppressWarnings("restricted")
  private static MethodHandle function(
      String name, FunctionDescriptor type, Linker.Option... options) {
    return LINKER.downcallHandle(LINKER.defaultLookup().findOrThrow(name), type, options);
  }

  @Override
  public List<String> prefix() {
    return List.of("ip", "netns", "exec", name);
  }

  @Override
  public Socket socket() throws IOException {
    return open(() -> SocketChannel.open(StandardProtocolFamily.INET).socket());
  }

  /// Calls `factory` on a thread in this namespace, to which the sockets that it opens belong.
  <T> T open(Callable<T> factory) throws IOException {
    CompletableFuture<T> created = new CompletableFuture<>();
    Thread.ofPlatform()
        .start(() -> {
          try {
            enter();
            created.complete(factory.call());
          } catch (Throwable e) {
            created.completeExceptionally(e);
          }
        });
    try {
      return created.get();
    } catch (ExecutionException e) {
      throw new IOException("no socket in the namespace " + name, e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException(e);
    }
  }

  /// Moves the calling thread into this namespace permanently.
  private void enter() throws Throwable {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment path = arena.allocateFrom("/var/run/netns/" + name);
      int file = (int) OPEN.invokeExact(path, READ_ONLY);
      if (file < 0) {
        throw new IOException("cannot open the namespace");
      }
      int result = (int) SETNS.invokeExact(file, NETWORK);
      int _ = (int) CLOSE.invokeExact(file);
      if (result != 0) {
        throw new IOException("cannot enter the namespace");
      }
    }
  }
}
