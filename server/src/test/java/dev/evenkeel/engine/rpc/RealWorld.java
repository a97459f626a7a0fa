package dev.evenkeel.engine.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.kit.Await;
import dev.evenkeel.platform.runtime.NetworkOptions;
import dev.evenkeel.platform.runtime.NetworkOptions.TlsFiles;
import dev.evenkeel.platform.runtime.RealEnvironment;
import dev.evenkeel.platform.runtime.ReservedPort;
import dev.evenkeel.platform.telemetry.Telemetry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/// Runs nodes 1 to 3 on real loopback sockets.
final class RealWorld implements MessengerWorld {
  private static final int NODES = 3;

  final Telemetry telemetry = new Telemetry();
  private final Map<Integer, InetSocketAddress> addresses = new ConcurrentHashMap<>();
  private final IntFunction<@Nullable TlsFiles> certificates;
  private final List<RealEnvironment> environments = new ArrayList<>();
  private final List<Messenger<Note>> messengers = new ArrayList<>();
  private final AtomicReference<Throwable> bug = new AtomicReference<>();
  private long startCount;

  /// The number of address lookups so far.
  final AtomicInteger attempts = new AtomicInteger();

  /// @param certificates returns each node's TLS files, or null for plaintext
  RealWorld(IntFunction<@Nullable TlsFiles> certificates) {
    this.certificates = certificates;
  }

  @Override
  public NetworkMessenger<Note> messenger(long identity, RpcLimits limits) {
    int node = NodeIdentity.node(identity);
    InetSocketAddress bind = addresses.computeIfAbsent(node, number -> freeAddress());
    RealEnvironment environment = environment(node, bind);
    environments.add(environment);
    startCount++;
    NetworkMessenger<Note> messenger =
        new NetworkMessenger<>(
            environment,
            telemetry,
            new Note.Codec(),
            limits,
            new Hello.Sender("here", identity, startCount, startCount, false),
            Affiliation.inMemory());
    messengers.add(messenger);
    return messenger;
  }

  private RealEnvironment environment(int node, InetSocketAddress bind) {
    try {
      NetworkOptions options = new NetworkOptions(0, bind, this::address, certificates.apply(node));
      return RealEnvironment.inMemory(1 << 20, options, bug::set);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private @Nullable InetSocketAddress address(int node) {
    attempts.incrementAndGet();
    return addresses.get(node);
  }

  private static InetSocketAddress freeAddress() {
    return new InetSocketAddress(InetAddress.getLoopbackAddress(), ReservedPort.next());
  }

  @Override
  public void started(Messenger<Note> messenger) {
    SimulatedWorld.connect(messenger, NODES);
  }

  @Override
  public void await(BooleanSupplier condition) {
    Await.until(Duration.ofMinutes(1), "a condition", condition::getAsBoolean);
  }

  @Override
  public void close() {
    messengers.forEach(Messenger::close);
    environments.forEach(RealEnvironment::close);
    assertThat(bug.get()).isNull();
  }
}
