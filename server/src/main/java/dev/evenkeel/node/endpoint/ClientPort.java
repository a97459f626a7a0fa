package dev.evenkeel.node.endpoint;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.SecuritySettings;
import dev.evenkeel.config.ServerTls;
import dev.evenkeel.config.Settings;
import dev.evenkeel.config.TestSettings;
import dev.evenkeel.frontend.http.AllowedOrigins;
import dev.evenkeel.frontend.http.Backend;
import dev.evenkeel.frontend.http.HttpEndpoint;
import dev.evenkeel.frontend.http.HttpOptions;
import dev.evenkeel.frontend.http.Starting;
import dev.evenkeel.frontend.http.TrustedProxies;
import dev.evenkeel.node.directory.DataDirectory;
import dev.evenkeel.platform.runtime.EndpointTls;
import dev.evenkeel.platform.runtime.RealEnvironment;
import dev.evenkeel.platform.task.Lifecycle;
import dev.evenkeel.platform.telemetry.Telemetry;
import dev.evenkeel.testserver.ResettableServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The port on which a node serves clients, with its certificate.
public final class ClientPort {

  /// How long in-flight requests may drain. Together with the leadership transfer, this leaves
  /// enough of the five-second shutdown budget to flush the store.
  private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(2);

  private final Settings settings;
  private final InetSocketAddress bind;
  private final Lifecycle lifecycle;

  /// Owns the endpoint if the server can be reset; otherwise null.
  private final @Nullable ResettableServer resettable;

  private volatile @Nullable EndpointTls tls;
  private volatile @Nullable HttpEndpoint endpoint;
  private volatile @Nullable Backend backend;

  /// The endpoint, if it was opened before the database.
  private @Nullable HttpEndpoint early;

  public ClientPort(
      Settings settings,
      InetSocketAddress bind,
      @Nullable ResettableServer resettable,
      Lifecycle lifecycle) {
    this.settings = settings;
    this.bind = bind;
    this.resettable = resettable;
    this.lifecycle = lifecycle;
  }

  public void loadCertificate() throws IOException, CommandException {
    @Nullable ServerTls files = settings.tls();
    tls = files == null ? null : EndpointTls.open(files.certificate(), files.key());
  }

  public @Nullable EndpointTls tls() {
    return tls;
  }

  /// Opens the port before the database, for probes.
  public void openStarting(Starting state, Telemetry telemetry) throws IOException {
    early =
        lifecycle.add(
            HttpEndpoint.openStarting(httpOptions(), state, telemetry, RealEnvironment.CLOCK));
  }

  /// @param directory the data directory, or null if none is used
  public void serve(Backend started, @Nullable Path directory) throws IOException {

    if (resettable != null) {
      ResettableServer.Guarded guarded = resettable.guard(started);
      backend = guarded.backend();
      endpoint =
          resettable.serve(
              httpOptions(),
              guarded,
              () -> {
                if (directory != null) {
                  DataDirectory.clearAtNextOpening(directory);
                }
              });
      return;
    }
    backend = started;
    if (early != null) {
      early.serve(started);
    }
    // An early endpoint is added a second time, so that it closes before the database.
    endpoint = lifecycle.add(early == null ? HttpEndpoint.open(httpOptions(), started) : early);
  }

  private HttpOptions httpOptions() {
    HttpOptions options = HttpOptions.of(bind, settings.region());
    return options
        .withTls(tls)
        .withRootStatus(settings.get(TestSettings.ROOT_STATUS))
        .withOrigins(new AllowedOrigins(settings.get(SecuritySettings.CORS_ORIGIN)))
        .withProxies(new TrustedProxies(settings.secrets().ofProxies()))
        .withLimits(FileDescriptorLimit.fit(options.limits()))
        .withTimeouts(options.timeouts().withDrain(DRAIN_TIMEOUT));
  }

  public String hostAndPort() {
    InetSocketAddress address = address();
    @Nullable String certified = certifiedHost();
    String host = certified == null ? address.getAddress().getHostAddress() : certified;
    return host + ":" + address.getPort();
  }

  public InetSocketAddress address() {
    HttpEndpoint open = endpoint;
    if (open == null) {
      throw new IllegalStateException("the endpoint is not open yet");
    }
    return open.address();
  }

  public @Nullable String certifiedHost() {
    @Nullable EndpointTls open = tls;
    InetAddress address = address().getAddress();
    return open == null
        ? null
        : open.host(address.isAnyLocalAddress() ? InetAddress.getLoopbackAddress() : address);
  }

  public Backend backend() {
    return Objects.requireNonNull(backend);
  }
}
