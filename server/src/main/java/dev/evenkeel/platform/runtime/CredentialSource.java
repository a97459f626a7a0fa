package dev.evenkeel.platform.runtime;

import dev.evenkeel.platform.pem.Authorities;
import dev.evenkeel.platform.pem.PemCertificates;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.ContainerCredentialsProvider;
import software.amazon.awssdk.auth.credentials.InstanceProfileCredentialsProvider;
import software.amazon.awssdk.auth.credentials.ProcessCredentialsProvider;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.http.apache5.ProxyConfiguration;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.sts.StsClient;
import software.amazon.awssdk.services.sts.auth.StsAssumeRoleCredentialsProvider;
import software.amazon.awssdk.services.sts.auth.StsWebIdentityTokenFileCredentialsProvider;
import software.amazon.awssdk.services.sts.model.AssumeRoleRequest;

/// The credentials of a long-running command for one server, found as the AWS CLI finds them and
/// renewed before they expire. Thread-safe.
///
/// The SDK's default chain cannot serve two servers in one process, because it takes the STS
/// endpoint and the trusted CAs from global settings. This class therefore selects the provider.
public final class CredentialSource implements AutoCloseable {
  private static final String SESSION_NAME = "evenkeel";
  private static final int ROLE_CHAIN_MAX = 5;
  private static final long RELOAD_INTERVAL_NANOS = Duration.ofSeconds(1).toNanos();

  /// The profile settings that need an interactive sign-in, whose session the AWS CLI keeps.
  private static final List<String> SIGN_IN =
      List.of("sso_session", "sso_start_url", "login_session", "mfa_serial");

  private final Map<String, String> variables;
  private final Profiles profiles;
  private final @Nullable String profile;
  private final Server server;
  private final ReentrantLock lock = new ReentrantLock();
  private final List<StsClient> clients = new ArrayList<>();
  private @Nullable AwsCredentialsProvider provider;
  private long loadedNanos;

  /// Reads the AWS configuration files.
  public interface Profiles {
    /// Returns an empty map if the profile does not exist.
    Map<String, String> settings(String profile) throws IOException;
  }

  /// @param isAws whether roles come from AWS's STS; any other server must serve STS itself
  /// @param authorities the files of CAs to trust in addition to the public ones
  public record Server(URI url, String region, boolean isAws, List<Path> authorities) {}

  public record Key(String id, String secret, @Nullable String sessionToken) {
    /// Omits the secrets.
    @Override
    public String toString() {
      return id;
    }
  }

  /// @param profile null for the environment variables or the default profile
  public CredentialSource(
      Map<String, String> variables, Profiles profiles, @Nullable String profile, Server server) {
    this.variables = variables;
    this.profiles = profiles;
    this.profile = profile;
    this.server = server;
  }

  /// Returns the current credentials, or null if there are none for a server outside AWS. May
  /// block.
  public @Nullable Key resolve() throws IOException {
    lock.lock();
    try {
      if (provider == null) {
        provider = find();
        loadedNanos = System.nanoTime();
      }
      AwsCredentials found = provider.resolveCredentials();
      String token = found instanceof AwsSessionCredentials session ? session.sessionToken() : null;
      return found.accessKeyId() == null
          ? null
          : new Key(found.accessKeyId(), found.secretAccessKey(), token);
    } catch (RuntimeException e) {
      throw new IOException(
          String.format(
              Locale.ROOT,
              "cannot get credentials (%s); check the profile '%s', or sign in again",
              AssumedRole.reason(e),
              profileName()),
          e);
    } finally {
      lock.unlock();
    }
  }

  /// Discards credentials that have expired. Returns false if they cannot change, because they are
  /// environment variables.
  public boolean reload() {
    lock.lock();
    try {
      if (System.nanoTime() - loadedNanos > RELOAD_INTERVAL_NANOS) {
        close();
      }
      return !usesVariables();
    } finally {
      lock.unlock();
    }
  }

  private boolean usesVariables() {
    return profile == null && isSet("AWS_ACCESS_KEY_ID");
  }

  private boolean isSet(String variable) {
    return !variables.getOrDefault(variable, "").isEmpty();
  }

  private String profileName() {
    return profile != null ? profile : variables.getOrDefault("AWS_PROFILE", "default");
  }

  private AwsCredentialsProvider find() throws IOException {
    if (usesVariables()) {
      return fromVariables();
    }
    if (profile == null && server.isAws && isSet("AWS_WEB_IDENTITY_TOKEN_FILE")) {
      return webIdentity(
          variables.getOrDefault("AWS_ROLE_ARN", ""),
          variables.getOrDefault("AWS_WEB_IDENTITY_TOKEN_FILE", ""));
    }
    AwsCredentialsProvider found = fromProfile(profileName(), 0);
    if (found != null) {
      return found;
    }
    if (profile != null || isSet("AWS_PROFILE")) {
      throw noCredentials(profileName());
    }
    if (!server.isAws) {
      return AnonymousCredentialsProvider.create();
    }
    return isSet("AWS_CONTAINER_CREDENTIALS_RELATIVE_URI")
            || isSet("AWS_CONTAINER_CREDENTIALS_FULL_URI")
        ? ContainerCredentialsProvider.builder().build()
        : InstanceProfileCredentialsProvider.create();
  }

  private static IOException noCredentials(String name) {
    return new IOException("profile '" + name + "' not found in ~/.aws, or it has no credentials");
  }

  private @Nullable AwsCredentialsProvider fromProfile(String name, int depth) throws IOException {
    Map<String, String> settings = profiles.settings(name);
    if (SIGN_IN.stream().anyMatch(settings::containsKey)) {
      return ProcessCredentialsProvider.builder()
          .command(List.of("aws", "configure", "export-credentials", "--profile", name))
          .build();
    }
    String role = settings.get("role_arn");
    if (role == null) {
      String command = settings.get("credential_process");
      AwsCredentialsProvider key = fromKey(settings);
      return key != null || command == null ? key : fromCommand(command);
    }
    String tokenFile = settings.get("web_identity_token_file");
    if (tokenFile != null) {
      if (!server.isAws && profile == null) {
        throw new IOException(
            String.format(
                Locale.ROOT,
                "the web identity token of profile '%s' may be meant for AWS; name a profile for %s",
                name,
                server.url));
      }
      return webIdentity(role, tokenFile);
    }
    String seconds = settings.get("duration_seconds");
    return StsAssumeRoleCredentialsProvider.builder()
        .stsClient(sts(caller(name, settings, depth)))
        .refreshRequest(
            AssumeRoleRequest.builder()
                .roleArn(role)
                .roleSessionName(settings.getOrDefault("role_session_name", SESSION_NAME))
                .externalId(settings.get("external_id"))
                .durationSeconds(seconds == null ? null : Integer.valueOf(seconds))
                .build())
        .build();
  }

  /// Returns the credentials that assume a profile's role.
  private AwsCredentialsProvider caller(String name, Map<String, String> settings, int depth)
      throws IOException {
    if (depth == ROLE_CHAIN_MAX) {
      throw new IOException("the source_profile settings of profile '" + name + "' form a cycle");
    }
    String source = settings.getOrDefault("source_profile", name);
    AwsCredentialsProvider caller =
        switch (settings.getOrDefault("credential_source", "")) {
          case "Environment" -> fromVariables();
          case "EcsContainer" -> ContainerCredentialsProvider.builder().build();
          case "Ec2InstanceMetadata" -> InstanceProfileCredentialsProvider.create();
          default -> source.equals(name) ? fromKey(settings) : fromProfile(source, depth + 1);
        };
    if (caller == null) {
      throw noCredentials(source);
    }
    return caller;
  }

  private AwsCredentialsProvider fromVariables() throws IOException {
    Map<String, String> settings = new HashMap<>();
    for (String name : List.of("AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY", "AWS_SESSION_TOKEN")) {
      settings.put(name.toLowerCase(Locale.ROOT), variables.getOrDefault(name, ""));
    }
    AwsCredentialsProvider key = fromKey(settings);
    if (key == null) {
      throw new IOException("set both AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY");
    }
    return key;
  }

  private static @Nullable AwsCredentialsProvider fromKey(Map<String, String> settings) {
    String id = settings.getOrDefault("aws_access_key_id", "");
    String secret = settings.getOrDefault("aws_secret_access_key", "");
    String token = settings.getOrDefault("aws_session_token", "");
    if (id.isEmpty() || secret.isEmpty()) {
      return null;
    }
    return StaticCredentialsProvider.create(
        token.isEmpty()
            ? AwsBasicCredentials.create(id, secret)
            : AwsSessionCredentials.create(id, secret, token));
  }

  private static AwsCredentialsProvider fromCommand(String command) {
    boolean isWindows = System.getProperty("os.name", "").startsWith("Windows");
    return ProcessCredentialsProvider.builder()
        .command(isWindows ? List.of("cmd.exe", "/C", command) : List.of("sh", "-c", command))
        .build();
  }

  private AwsCredentialsProvider webIdentity(String role, String tokenFile) throws IOException {
    return StsWebIdentityTokenFileCredentialsProvider.builder()
        .stsClient(sts(AnonymousCredentialsProvider.create()))
        .roleArn(role)
        .roleSessionName(SESSION_NAME)
        .webIdentityTokenFile(Path.of(tokenFile))
        .build();
  }

  private StsClient sts(AwsCredentialsProvider caller) throws IOException {
    String domain = server.region.startsWith("cn-") ? ".amazonaws.com.cn" : ".amazonaws.com";
    URI url = server.isAws ? URI.create("https://sts." + server.region + domain) : server.url;
    TrustManager[] trust = trustManagers();
    Apache5HttpClient.Builder http =
        Apache5HttpClient.builder()
            .connectionTimeout(S3Connection.CONNECT_TIMEOUT)
            .socketTimeout(S3Connection.SOCKET_TIMEOUT)
            .tlsTrustManagersProvider(() -> trust)
            .proxyConfiguration(proxy(url));
    StsClient client =
        StsClient.builder()
            .region(Region.of(server.region))
            .endpointOverride(url)
            .httpClientBuilder(http)
            .credentialsProvider(caller)
            .build();
    clients.add(client);
    return client;
  }

  /// Selects the same proxy as all other requests of a command.
  private ProxyConfiguration proxy(URI url) throws IOException {
    Proxies proxies = new Proxies(variables);
    ProxyConfiguration.Builder proxy =
        ProxyConfiguration.builder().useEnvironmentVariableValues(false);
    Proxy selected = proxies.select(url).getFirst();
    if (selected.type() == Proxy.Type.HTTP
        && selected.address() instanceof InetSocketAddress address) {
      proxy.endpoint(URI.create("http://" + address.getHostString() + ":" + address.getPort()));
      List<String> login = proxies.login(url);
      if (!login.isEmpty()) {
        proxy.username(login.getFirst()).password(login.getLast());
      }
    }
    return proxy.build();
  }

  private TrustManager[] trustManagers() throws IOException {
    try {
      List<X509Certificate> all = new ArrayList<>(Authorities.ofJdk());
      for (Path file : server.authorities) {
        all.addAll(PemCertificates.read(file));
      }
      return Authorities.trustManagers(all);
    } catch (GeneralSecurityException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  /// Releases the connections to STS. A later [#resolve] begins again.
  @Override
  public void close() {
    lock.lock();
    try {
      clients.forEach(StsClient::close);
      clients.clear();
      provider = null;
    } finally {
      lock.unlock();
    }
  }
}
