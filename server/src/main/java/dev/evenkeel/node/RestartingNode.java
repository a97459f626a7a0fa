package dev.evenkeel.node;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.Settings;
import dev.evenkeel.node.topology.Topology;
import dev.evenkeel.platform.runtime.StopAction;
import dev.evenkeel.testserver.ResettableServer;
import dev.evenkeel.tools.cli.server.Launcher;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A [Node] that is opened again within the process whenever it requests that.
final class RestartingNode implements Launcher.Running {
  private final Settings settings;
  private final InetAddress address;
  private final @Nullable ResettableServer resettable;
  private final StopAction stop = new StopAction();

  private volatile @Nullable Node node;

  private RestartingNode(
      Settings settings, InetAddress address, @Nullable ResettableServer resettable) {
    this.resettable = resettable;
    this.settings = settings;
    this.address = address;
  }

  /// See [Node#open].
  static RestartingNode open(
      Settings settings,
      InetAddress address,
      @Nullable ResettableServer resettable,
      Consumer<Runnable> stoppable)
      throws CommandException {
    RestartingNode restarting = new RestartingNode(settings, address, resettable);
    stoppable.accept(restarting::close);
    restarting.openNode();
    return restarting;
  }

  private void openNode() throws CommandException {
    node = Node.open(settings, address, null, resettable, stop::set);
  }

  Node node() {
    return Objects.requireNonNull(node);
  }

  @Override
  public Optional<String> await() throws InterruptedException {
    Optional<String> reason = node().await();
    while (reason.equals(Optional.of(Topology.RESTART))) {
      node().closeForRestart();
      try {
        openNode();
      } catch (CommandException e) {
        return stop.isRequested() ? Optional.empty() : Optional.of(String.valueOf(e.getMessage()));
      }
      reason = node().await();
    }
    return reason;
  }

  @Override
  public InetSocketAddress address() {
    return node().address();
  }

  @Override
  public @Nullable String certifiedHost() {
    return node().certifiedHost();
  }

  @Override
  public boolean needsSignature() {
    return node().needsSignature();
  }

  @Override
  public int accessKeys() {
    return node().accessKeys();
  }

  @Override
  public String restore(String region, @Nullable Instant at) throws CommandException {
    return node().restore(region, at);
  }

  @Override
  public Optional<String> reserveStop() {
    return node().reserveStop();
  }

  @Override
  public void close() {
    stop.run();
  }
}
