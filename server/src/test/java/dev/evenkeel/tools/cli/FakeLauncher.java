package dev.evenkeel.tools.cli;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.Settings;
import dev.evenkeel.frontend.auth.AccessKeys;
import dev.evenkeel.platform.encryption.KeyCensus;
import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.platform.task.Lifecycle;
import dev.evenkeel.tools.cli.server.Launcher;
import dev.evenkeel.tools.cli.server.Survivor;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A launcher whose fake nodes stop immediately. It can also simulate a startup error or a bug.
public final class FakeLauncher implements Launcher {
  private static final Clock FIXED_CLOCK =
      new Clock() {
        @Override
        public long monotonicNanos() {
          return 0;
        }

        @Override
        public long wallMicros() {
          return 1_000_000L;
        }
      };

  private final Path keysDirectory;
  @Nullable CommandException error;
  @Nullable RuntimeException bug;
  Optional<String> failure = Optional.empty();

  /// Runs while the fake node is up.
  Runnable whileRunning = () -> {};

  public FakeLauncher(Path directory) {
    this.keysDirectory = directory.resolve("keys");
  }

  @Override
  public Running start(Settings settings, Consumer<Runnable> stoppable) throws CommandException {
    if (error != null) {
      throw error;
    }
    if (bug != null) {
      throw bug;
    }
    return new Stopped(failure, whileRunning);
  }

  @Override
  public List<String> check(Settings settings) {
    throw new UnsupportedOperationException();
  }

  @Override
  public boolean dump(List<Path> directories, Path output, Consumer<String> report) {
    return true;
  }

  @Override
  public AccessKeys accessKeys(Settings settings) {
    try {
      return accessKeys();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  AccessKeys accessKeys() throws IOException {
    return AccessKeys.open(keysDirectory, FIXED_CLOCK);
  }

  private record Stopped(Optional<String> failure, Runnable whileRunning) implements Running {
    @Override
    public InetSocketAddress address() {
      return new InetSocketAddress(InetAddress.getLoopbackAddress(), 4711);
    }

    @Override
    public int accessKeys() {
      return 0;
    }

    @Override
    public String restore(String region, @Nullable Instant at) throws CommandException {
      throw CommandException.failure("the archive has no other region");
    }

    @Override
    public Optional<String> await() {
      whileRunning.run();
      return failure;
    }

    @Override
    public void close() {}
  }

  @Override
  public void prepareRestore(
      Settings settings, @Nullable Path masterKey, String region, @Nullable Instant at)
      throws CommandException {
    if (masterKey != null) {
      throw CommandException.failure("there is no archive");
    }
  }

  @Override
  public Survivor survivor(Settings settings, Survivor.Options options) {
    throw new UnsupportedOperationException();
  }

  @Override
  public List<String> unblock(Settings settings, Set<Integer> stopped, boolean isConfirmed) {
    throw new UnsupportedOperationException();
  }

  @Override
  public KeyCensus census(Settings settings, Lifecycle lifecycle) {
    throw new UnsupportedOperationException();
  }
}
