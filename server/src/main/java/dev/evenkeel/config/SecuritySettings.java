package dev.evenkeel.config;

import static dev.evenkeel.config.SettingKey.list;
import static dev.evenkeel.config.SettingKey.optional;
import static dev.evenkeel.config.SettingKey.toggle;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The settings that determine who can use a server, and how its use is recorded.
public final class SecuritySettings {
  private static final Pattern ORIGIN =
      Pattern.compile("([a-z][a-z0-9+.-]*)://([a-z0-9_.-]+|\\[[0-9a-f:]+])(:[1-9][0-9]{0,4})?/?");

  static final SettingTopic TOPIC = new SettingTopic("Security");

  public static final SettingKey<Path> CERT =
      TOPIC.everyday(
          optional("cert", "FILE", SettingValue::path),
          "TLS certificate (PEM) for client connections.");

  public static final SettingKey<Path> KEY =
      TOPIC.everyday(
          optional("key", "FILE", SettingValue::path),
          "Unencrypted private key (PEM) for --cert (default: the certificate file).");

  public static final SettingKey<Path> NODE_CERT =
      TOPIC.add(
          optional("node-cert", "FILE", SettingValue::path),
          "TLS certificate (PEM) for connections between nodes, issued for the name node-N.");

  public static final SettingKey<Path> NODE_KEY =
      TOPIC.add(
          optional("node-key", "FILE", SettingValue::path),
          "Unencrypted private key (PEM) for --node-cert.");

  public static final SettingKey<Path> NODE_CA =
      TOPIC.add(
          optional("node-ca", "FILE", SettingValue::path),
          "Certificate (PEM) of the CA that issued all node certificates.");

  public static final SettingKey<String> INITIAL_KEY_ID =
      TOPIC.add(
          optional("initial-key-id", "ID", SettingValue::nonEmpty),
          "Add an access key with this ID if the cluster has never had one.");

  public static final SettingKey<String> INITIAL_KEY_SECRET =
      TOPIC.add(
          optional("initial-key-secret", "SECRET", SettingValue::nonEmpty),
          "Secret for --initial-key-id.");

  public static final SettingKey<Path> INITIAL_KEY_SECRET_FILE =
      TOPIC.add(
          optional("initial-key-secret-file", "FILE", SettingValue::path),
          "File that contains the secret for --initial-key-id, instead of EVENKEEL_INITIAL_KEY_SECRET.");

  public static final SettingKey<Boolean> PRIVATE_MONITORING =
      TOPIC.add(
          toggle("private-monitoring"),
          "Require an access key for /status and /metrics, and omit the details of health checks.");

  public static final SettingKey<String> MONITORING_KEY_ID =
      TOPIC.add(
          optional("monitoring-key-id", "ID", SettingValue::nonEmpty),
          "Add an access key with this ID and the monitoring policy, unless it has been removed.");

  public static final SettingKey<Path> MONITORING_KEY_SECRET_FILE =
      TOPIC.add(
          optional("monitoring-key-secret-file", "FILE", SettingValue::path),
          "File that contains the secret for --monitoring-key-id.");

  public static final SettingKey<Path> AUDIT_LOG =
      TOPIC.add(
          optional("audit-log", "FILE", SettingValue::path),
          "Write the audit log to this file, to 'stderr', or turn it 'off' (default: audit.log in the data directory).");

  public static final SettingKey<Set<String>> CORS_ORIGIN =
      TOPIC.add(
          list("cors-origin", "ORIGIN", SecuritySettings::origins),
          "Allow web pages from these origins (comma-separated, or * for all) to use a server without access keys (default: loopback origins only).");

  public static final SettingKey<Set<Port>> ALLOW_PLAINTEXT =
      TOPIC.add(
          list("allow-plaintext", "clients,nodes", SecuritySettings::ports),
          "Let these ports listen on a non-loopback address without TLS. Use it only on a private network.");

  public static final SettingKey<Path> PROXY_SECRET_FILE =
      TOPIC.add(
          optional("proxy-secret-file", "FILE", SettingValue::path),
          "File with the secret by which a load balancer vouches for the addresses of its clients.");

  private SecuritySettings() {}

  /// A listening port, named after those who connect to it.
  public enum Port {
    CLIENTS,
    NODES;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /// An access key that the operator supplies.
  public record InitialKey(String id, String secret) {
    /// Omits the secret.
    @Override
    public String toString() {
      return "InitialKey[" + id + "]";
    }
  }

  /// The secrets that the settings contain or point to.
  ///
  /// @param initialKey the key to add if the cluster has never had one
  /// @param monitoringKey the key to add with the `monitoring` policy
  /// @param ofProxies the secrets with which a proxy vouches for a client's address
  public record Secrets(
      @Nullable InitialKey initialKey, @Nullable InitialKey monitoringKey, List<String> ofProxies) {
    /// Omits the secrets.
    @Override
    public String toString() {
      return "Secrets";
    }
  }

  static Secrets resolve(SettingsReader reader) throws CommandException {
    if (reader.isSet(KEY) && !reader.isSet(CERT)) {
      throw reader.error(KEY, " requires a certificate; pass --cert");
    }
    reader.setDefault(KEY, reader.find(CERT));
    return new Secrets(initialKey(reader), monitoringKey(reader), proxySecrets(reader));
  }

  static MemberSettings.@Nullable Tls nodeTls(SettingsReader reader) throws CommandException {
    if (Stream.of(NODE_CERT, NODE_KEY, NODE_CA).noneMatch(reader::isSet)) {
      return null;
    }
    reader.require(
        "--node-cert, --node-key and --node-ca must be used together",
        NODE_CERT,
        NODE_KEY,
        NODE_CA);
    return new MemberSettings.Tls(reader.get(NODE_CERT), reader.get(NODE_KEY), reader.get(NODE_CA));
  }

  private static @Nullable InitialKey initialKey(SettingsReader reader) throws CommandException {
    if (!reader.isSet(INITIAL_KEY_ID)) {
      reader.reject(" requires --initial-key-id", INITIAL_KEY_SECRET, INITIAL_KEY_SECRET_FILE);
      return null;
    }
    reader.reject(" cannot be used with --initial-key-id", TestSettings.ALLOW_ANONYMOUS);
    if (reader.isSet(INITIAL_KEY_SECRET) == reader.isSet(INITIAL_KEY_SECRET_FILE)) {
      throw reader.error(
          INITIAL_KEY_ID,
          " requires either EVENKEEL_INITIAL_KEY_SECRET or --initial-key-secret-file");
    }
    @Nullable String secret = reader.find(INITIAL_KEY_SECRET);
    return new InitialKey(
        reader.get(INITIAL_KEY_ID),
        secret != null ? secret : secretIn(reader, INITIAL_KEY_SECRET_FILE));
  }

  private static @Nullable InitialKey monitoringKey(SettingsReader reader) throws CommandException {
    if (!reader.isSet(MONITORING_KEY_ID) && !reader.isSet(MONITORING_KEY_SECRET_FILE)) {
      return null;
    }
    reader.require(
        "--monitoring-key-id and --monitoring-key-secret-file must be used together",
        MONITORING_KEY_ID,
        MONITORING_KEY_SECRET_FILE);
    return new InitialKey(
        reader.get(MONITORING_KEY_ID), secretIn(reader, MONITORING_KEY_SECRET_FILE));
  }

  /// The file has a second line while the secret is being replaced.
  private static List<String> proxySecrets(SettingsReader reader) throws CommandException {
    if (!reader.isSet(PROXY_SECRET_FILE)) {
      return List.of();
    }
    List<String> secrets = List.of(secretIn(reader, PROXY_SECRET_FILE).split("\\s+", -1));
    if (!secrets.stream().allMatch(secret -> secret.matches("[!-~]{16,128}"))) {
      throw reader.error(
          PROXY_SECRET_FILE, ": each line must have 16 to 128 visible ASCII characters");
    }
    return secrets;
  }

  private static String secretIn(SettingsReader reader, SettingKey<Path> key)
      throws CommandException {
    Path path = reader.get(key);
    try {
      return Files.readString(path).strip();
    } catch (IOException _) {
      throw reader.error(key, ": " + path + " is not a readable UTF-8 text file");
    }
  }

  private static Set<Port> ports(SettingValue list) throws CommandException {
    return new TreeSet<>(list.each(port -> port.oneOf(Port.CLIENTS, Port.NODES)));
  }

  private static Set<String> origins(SettingValue list) throws CommandException {
    return Set.copyOf(list.each(each -> each.value().equals("*") ? "*" : origin(each)));
  }

  /// Returns an origin in the form in which browsers send it.
  private static String origin(SettingValue origin) throws CommandException {
    Matcher parts = ORIGIN.matcher(origin.value().toLowerCase(Locale.ROOT));
    if (!parts.matches()) {
      throw origin.error(
          ": invalid origin '"
              + origin.value()
              + "'; use scheme://host[:port], such as https://app.example.com, or * for all");
    }
    String scheme = parts.group(1);
    String port = parts.group(3);
    boolean isDefaultPort = port == null || Set.of("http:80", "https:443").contains(scheme + port);
    return scheme + "://" + parts.group(2) + (isDefaultPort ? "" : port);
  }
}
