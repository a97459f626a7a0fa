package dev.evenkeel.platform.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.evenkeel.kit.Await;
import dev.evenkeel.platform.environment.ConnectionFailure;
import dev.evenkeel.platform.environment.ConnectionFailure.Kind;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Tests that host names are resolved without blocking callers for long.
class HostResolverTest {
  private static final InetAddress FIRST = InetAddress.ofLiteral("10.0.0.1");
  private static final InetAddress SECOND = InetAddress.ofLiteral("10.0.0.2");

  /// The address that the fake DNS server returns; null for an unknown host.
  private volatile @Nullable InetAddress resolved = FIRST;

  /// Blocks lookups while the fake DNS server is unresponsive.
  private volatile CountDownLatch silence = new CountDownLatch(0);

  private final AtomicInteger lookupCount = new AtomicInteger();
  private final HostResolver resolver = new HostResolver(this::resolve, Duration.ofMillis(20));

  private InetAddress resolve(String host) throws UnknownHostException {
    lookupCount.incrementAndGet();
    try {
      silence.await();
    } catch (InterruptedException e) {
      throw new UnknownHostException(host);
    }
    InetAddress found = resolved;
    if (found == null) {
      throw new UnknownHostException(host);
    }
    return found;
  }

  @AfterEach
  void close() {
    silence.countDown();
    resolver.close();
  }

  /// Retries until the address is returned, because a lookup can exceed the short timeout on a busy
  /// machine.
  private void awaitAddress(InetAddress expected) {
    Await.until(
        "the address",
        () -> resolver.find("node").thenApply(expected::equals).exceptionally(_ -> false).join());
  }

  private void requireFailure(Kind kind) {
    assertThatThrownBy(() -> resolver.find("node").join())
        .cause()
        .isInstanceOfSatisfying(
            ConnectionFailure.class, failure -> assertThat(failure.kind()).isEqualTo(kind));
  }

  @Test
  void usesLastAddressWhileDnsIsUnresponsive() {
    awaitAddress(FIRST);
    resolved = SECOND;
    CountDownLatch silent = new CountDownLatch(1);
    silence = silent;
    assertThat(resolver.find("node").join()).isEqualTo(FIRST);
    silent.countDown();
    awaitAddress(SECOND);
  }

  @Test
  void usesLastAddressIfTheNameNoLongerResolves() {
    awaitAddress(FIRST);
    resolved = null;
    assertThat(resolver.find("node").join()).isEqualTo(FIRST);
  }

  @Test
  void distinguishesTimeoutFromUnknownHost() {
    silence = new CountDownLatch(1);
    requireFailure(Kind.DNS_TIMEOUT);
  }

  @Test
  void concurrentCallersShareOneLookup() {
    silence = new CountDownLatch(1);
    CompletableFuture<InetAddress> first = resolver.find("node");
    CompletableFuture<InetAddress> second = resolver.find("node");
    assertThat(CompletableFuture.allOf(first, second)).failsWithin(Duration.ofSeconds(30));
    assertThat(lookupCount.get()).isLessThanOrEqualTo(1);
  }

  @Test
  void ipLiteralIsNotLookedUp() {
    assertThat(resolver.find("10.0.0.2").join()).isEqualTo(SECOND);
    assertThat(resolver.find("::1").join().isLoopbackAddress()).isTrue();
    assertThat(lookupCount).hasValue(0);
  }
}
