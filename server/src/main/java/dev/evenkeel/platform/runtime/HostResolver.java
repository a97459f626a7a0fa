package dev.evenkeel.platform.runtime;

import dev.evenkeel.platform.environment.ConnectionFailure;
import dev.evenkeel.platform.environment.ConnectionFailure.Kind;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// Resolves host names on dedicated threads, because a DNS server may take many seconds to respond
/// or never respond.
///
/// Callers wait for a bounded time. If the lookup times out or fails, the host's last known address
/// is used.
final class HostResolver implements AutoCloseable {
  /// The maximum number of concurrent lookups; further ones are queued.
  private static final int THREADS = 4;

  private static final long IDLE_SECONDS = 30;

  /// The system's blocking resolver.
  interface Resolver {
    InetAddress resolve(String host) throws UnknownHostException;
  }

  private final Resolver resolver;
  private final Duration timeout;
  private final ThreadPoolExecutor threads;
  private final Map<String, CompletableFuture<InetAddress>> inFlight = new ConcurrentHashMap<>();
  private final Map<String, InetAddress> lastKnown = new ConcurrentHashMap<>();

  /// @param timeout how long a caller waits for a lookup
  HostResolver(Resolver resolver, Duration timeout) {
    this.resolver = resolver;
    this.timeout = timeout;
    this.threads =
        new ThreadPoolExecutor(
            THREADS,
            THREADS,
            IDLE_SECONDS,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            new DefaultThreadFactory("lookup", true),
            new ThreadPoolExecutor.DiscardPolicy());
    threads.allowCoreThreadTimeOut(true);
  }

  /// Resolves a host without blocking. The future fails with a [ConnectionFailure].
  CompletableFuture<InetAddress> find(String host) {
    try {
      return CompletableFuture.completedFuture(InetAddress.ofLiteral(host));
    } catch (IllegalArgumentException _) {
      // Not an IP literal, so look it up.
    }
    return inFlight
        .computeIfAbsent(host, this::begin)
        .copy()
        .orTimeout(timeout.toNanos(), TimeUnit.NANOSECONDS)
        .exceptionally(failure -> fallBack(host, failure));
  }

  private CompletableFuture<InetAddress> begin(String host) {
    CompletableFuture<InetAddress> lookup = new CompletableFuture<>();
    threads.execute(() -> resolve(host, lookup));
    return lookup;
  }

  private void resolve(String host, CompletableFuture<InetAddress> lookup) {
    try {
      InetAddress address = resolver.resolve(host);
      lastKnown.put(host, address);
      inFlight.remove(host);
      lookup.complete(address);
    } catch (UnknownHostException e) {
      inFlight.remove(host);
      lookup.completeExceptionally(e);
    }
  }

  private InetAddress fallBack(String host, Throwable failure) {
    InetAddress last = lastKnown.get(host);
    if (last != null) {
      return last;
    }
    boolean isTimeout = failure instanceof TimeoutException;
    throw new CompletionException(
        isTimeout
            ? new ConnectionFailure(
                Kind.DNS_TIMEOUT,
                "DNS lookup of " + host + " timed out; check /etc/resolv.conf",
                failure)
            : new ConnectionFailure(
                Kind.UNKNOWN_HOST,
                "unknown host " + host + "; check --nodes and your DNS configuration",
                failure));
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
