package dev.evenkeel.testing;

import java.net.URI;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/// A JUnit extension that runs Evenkeel. All test classes in a run share one server, which starts
/// when it is first needed:
///
/// ```java
/// class PlacesTest {
///   @RegisterExtension static final EvenkeelExtension evenkeel = new EvenkeelExtension();
///
///   @Test
///   void placeIsFound() {
///     DynamoDbClient.create().getItem(…
/// ```
///
/// Once a JVM has created an extension, the AWS SDK sends its requests for DynamoDB to the running
/// test's server, and never to AWS.
///
/// Alternatively, use `@ExtendWith(EvenkeelExtension.class)` and declare a parameter of type
/// [Evenkeel].
///
/// With [#withFreshTables], each test starts with only the initial tables on a server that it has
/// to itself. Tests can run in parallel in either mode.
public final class EvenkeelExtension
    implements BeforeAllCallback,
        BeforeEachCallback,
        AfterEachCallback,
        AfterAllCallback,
        ParameterResolver {
  private static final Namespace NAMESPACE = Namespace.create(EvenkeelExtension.class);

  /// The server of the test that is running on this thread or that started it; null outside such a
  /// test.
  private static final InheritableThreadLocal<@Nullable Server> OWN =
      new InheritableThreadLocal<>();

  private final boolean isFresh;
  private final Servers servers;

  /// Creates an extension in which all tests share one server and its tables.
  public EvenkeelExtension() {
    this(false, List.of());
  }

  private EvenkeelExtension(boolean isFresh, List<String> options) {
    Redirection.turnOn();
    this.servers = Servers.with(options);
    this.isFresh = isFresh;
  }

  /// Creates an extension in which each test starts with only the tables of `--init`, if any.
  public static EvenkeelExtension withFreshTables() {
    return new EvenkeelExtension(true, List.of());
  }

  /// Returns an extension that passes more options to `evenkeel start`, such as `--init` and a
  /// directory. Only extensions with equal options share a server.
  public EvenkeelExtension withOptions(String... options) {
    return new EvenkeelExtension(
        isFresh, Stream.concat(servers.options().stream(), Stream.of(options)).toList());
  }

  /// Returns the server's endpoint. With fresh tables, it can differ from test to test.
  ///
  /// @throws IllegalStateException if the executable is not found or fails to start, or if fresh
  ///   tables are used and no test is running
  public URI endpoint() {
    return server().endpoint();
  }

  /// Returns the server, for a reset or a fault. See [#endpoint].
  public Evenkeel server() {
    return evenkeel(isFresh ? OWN.get() : servers.shared());
  }

  private static Evenkeel evenkeel(@Nullable Server server) {
    if (server == null) {
      throw new IllegalStateException(
          "With fresh tables, the server is available only while a test runs: use it in test,"
              + " @BeforeEach or @AfterEach methods");
    }
    return server.evenkeel();
  }

  @Override
  public void beforeAll(ExtensionContext context) {
    if (!isFresh) {
      Redirection.begin(List.of(this, context), endpoint());
    }
  }

  @Override
  public void afterAll(ExtensionContext context) {
    Redirection.end(List.of(this, context));
  }

  @Override
  public void beforeEach(ExtensionContext context) throws Exception {
    if (isFresh) {
      Server server = servers.acquire();
      context.getStore(NAMESPACE).put(this, server);
      OWN.set(server);
    }
    Redirection.begin(List.of(this, context), endpoint());
  }

  @Override
  public void afterEach(ExtensionContext context) {
    Redirection.end(List.of(this, context));
    @Nullable Server server = context.getStore(NAMESPACE).remove(this, Server.class);
    if (server != null) {
      report(server, context);
      OWN.remove();
      servers.release(server);
    } else if (!isFresh) {
      report(servers.shared(), context);
    }
  }

  private static void report(Server server, ExtensionContext test) {
    String name = test.getRequiredTestClass().getSimpleName() + " > " + test.getDisplayName();
    Json report =
        server.evenkeel().admin().reportTest(name, test.getExecutionException().isPresent());
    Stream.ofNullable(report.optionalText("record")).forEach(RunAdvice.of(test)::add);
    report
        .list("warnings", String.class)
        .forEach(each -> AdminClient.warn(test.getDisplayName() + ": " + each));
    List<String> requests = report.list("requests", String.class);
    if (!requests.isEmpty()) {
      System.err.println(
          "Requests to Evenkeel in "
              + test.getDisplayName()
              + ":\n  "
              + String.join("\n  ", requests));
    }
  }

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    return parameter.getParameter().getType() == Evenkeel.class;
  }

  @Override
  public Evenkeel resolveParameter(ParameterContext parameter, ExtensionContext context) {
    return evenkeel(
        isFresh ? context.getStore(NAMESPACE).get(this, Server.class) : servers.shared());
  }
}
