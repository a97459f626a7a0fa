package dev.evenkeel.testing;

import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Decides where the SDK's requests for DynamoDB go once this JVM has created an extension.
///
/// System properties alone would miss a client that already exists, and each test with fresh tables
/// may have another server. The server is therefore chosen for each request.
final class Redirection {
  /// The endpoint of later clients. An SDK that does not load the interceptor cannot resolve it.
  private static final String PLACEHOLDER = "http://pass-the-endpoint-of-evenkeel.invalid";

  private static final List<String> PROPERTIES =
      List.of("aws.endpointUrlDynamoDb", "aws.endpointUrlDynamoDbStreams");

  /// The host names of DynamoDB and its streams in all of AWS's partitions, including those of
  /// accounts and VPC endpoints.
  private static final Pattern AWS_HOST =
      Pattern.compile("(^|[.-])(dynamodb|ddb)(-fips)?\\.[a-z]+(-[a-z]+)+-\\d+\\.");

  private static final AtomicBoolean IS_ON = new AtomicBoolean();

  /// The origins that clients without their own endpoint use, before and after [#turnOn].
  private static final Set<String> DEFAULTS = ConcurrentHashMap.newKeySet();

  /// The servers of the running tests and classes.
  private static final Map<Object, URI> RUNNING = new ConcurrentHashMap<>();

  /// The server of the latest test or class that began on this thread or on its creator.
  private static final InheritableThreadLocal<@Nullable URI> LATEST =
      new InheritableThreadLocal<>();

  private Redirection() {}

  static void turnOn() {
    if (IS_ON.getAndSet(true)) {
      return;
    }
    addDefault(PLACEHOLDER);
    addDefault(System.getProperty("aws.endpointUrl"));
    PROPERTIES.forEach(name -> addDefault(System.getProperty(name)));
    for (String service : List.of("", "_DYNAMODB", "_DYNAMODB_STREAMS")) {
      addDefault(System.getenv("AWS_ENDPOINT_URL" + service));
    }
    PROPERTIES.forEach(name -> System.setProperty(name, PLACEHOLDER));
    System.setProperty("aws.accessKeyId", "any");
    System.setProperty("aws.secretAccessKey", "any");
    System.clearProperty("aws.sessionToken");
    if (System.getProperty("aws.region", System.getenv("AWS_REGION")) == null) {
      System.setProperty("aws.region", "local");
    }
  }

  private static void addDefault(@Nullable String url) {
    if (url != null) {
      DEFAULTS.add(origin(url));
    }
  }

  static boolean isOn() {
    return IS_ON.get();
  }

  /// Whether a URL belongs to AWS, or is the default of this machine.
  static boolean covers(URI url) {
    return AWS_HOST.matcher(String.valueOf(url.getHost())).find()
        || DEFAULTS.contains(origin(url.toString()));
  }

  /// Drops the path and a default port.
  private static String origin(String url) {
    return url.strip().replaceFirst("^(\\w+://[^/]*?)(:80|:443)?(/.*)?$", "$1");
  }

  static void begin(Object scope, URI server) {
    RUNNING.put(scope, server);
    LATEST.set(server);
  }

  static void end(Object scope) {
    RUNNING.remove(scope);
  }

  /// Returns the endpoint of the calling test's server.
  static URI endpoint() {
    Set<URI> servers = Set.copyOf(RUNNING.values());
    @Nullable URI latest = LATEST.get();
    if (latest != null && servers.contains(latest)) {
      return latest;
    }
    if (servers.size() == 1) {
      return servers.iterator().next();
    }
    throw new IllegalStateException(
        "Evenkeel blocked a request to DynamoDB, because "
            + (servers.isEmpty()
                ? "no test with its extension is running; send it from such a test, or run tests for AWS in another JVM"
                : "it could belong to several running tests; build the client with endpointOverride(evenkeel.endpoint())"));
  }
}
