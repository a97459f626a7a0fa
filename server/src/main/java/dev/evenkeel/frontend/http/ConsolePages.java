package dev.evenkeel.frontend.http;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.auth.Sessions;
import dev.evenkeel.frontend.console.ConsoleFiles;
import io.netty.handler.codec.http.HttpMethod;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Serves the console's static files and sign-in session. Its API operations are routed like all
/// others.
final class ConsolePages {
  private static final System.Logger LOG = System.getLogger(ConsolePages.class.getName());

  /// The path to which the console sends operations, instead of `/`.
  static final String API = "/console/api";

  /// The prefix of the calls that only the console needs.
  static final String CALLS = "/console/calls/";

  /// The prefix of all console paths.
  static final String HOME = "/console";

  /// The path of the sign-in session.
  static final String SESSION = "/console/session";

  private static final int OK = 200;
  private static final int MOVED = 302;
  private static final int FORBIDDEN = 403;
  private static final int NOT_FOUND = 404;

  /// Browsers must revalidate on every load, because the files change with each release.
  private static final String FILE_HEADERS =
      "Cache-Control: no-cache\r\nX-Content-Type-Options: nosniff\r\nReferrer-Policy: no-referrer"
          + "\r\nContent-Security-Policy: "
          + ConsoleFiles.CONTENT_SECURITY_POLICY;

  private final String region;
  private final Executor offloadExecutor;
  private final Supplier<Gate> gate;

  /// Extra attributes appended to every cookie.
  private final String cookieAttributes;

  private final ConsoleFiles files = new ConsoleFiles();

  /// @param isEncrypted whether clients use TLS, in which case cookies are marked `Secure`
  ConsolePages(String region, Supplier<Gate> gate, boolean isEncrypted, Executor offloadExecutor) {
    this.offloadExecutor = offloadExecutor;
    this.region = region;
    this.gate = gate;
    this.cookieAttributes = isEncrypted ? "; Secure" : "";
  }

  /// Serves a console request. Returns false if the path does not belong to the console.
  boolean serve(Exchange exchange, HttpMethod method, ParsedHead head, byte[] body) {
    String path = head.path();
    if (!path.equals(SESSION)) {
      return (method.equals(HttpMethod.GET) || method.equals(HttpMethod.HEAD))
          && serveFile(exchange, path);
    }
    if (method.equals(HttpMethod.DELETE)) {
      offloadExecutor.execute(() -> signOut(exchange, head));
    } else {
      session(exchange, method, head, body);
    }
    return true;
  }

  /// Serves a static file, even during startup. Returns false if the path does not belong to the
  /// console.
  boolean serveFile(Exchange exchange, String path) {
    if (path.equals(HOME)) {
      exchange.setHeaders("Location: /console/");
      exchange.respond(MOVED, MediaTypes.TEXT, new byte[0]);
    } else if (path.startsWith(HOME + "/")) {
      file(exchange, path.substring(HOME.length() + 1));
    } else {
      return false;
    }
    return true;
  }

  private void file(Exchange exchange, String path) {
    ConsoleFiles.File file = files.find(path);
    if (file == null) {
      exchange.respond(NOT_FOUND, MediaTypes.TEXT, utf8("File not found.\n"));
      return;
    }
    exchange.setHeaders(FILE_HEADERS);
    exchange.respond(OK, utf8(file.type()), file.content());
  }

  private void session(Exchange exchange, HttpMethod method, ParsedHead head, byte[] body) {
    String user = gate.get().sessions().user(head);
    String headers = "Cache-Control: no-store";
    if (method.equals(HttpMethod.POST)) {
      try {
        Sessions.NewSession session = gate.get().sessions().signIn(head, body);
        user = session.user();
        headers += "\r\nSet-Cookie: " + session.cookie() + cookieAttributes;
      } catch (ApiException error) {
        exchange.setPrincipal(gate.get().sessions().claimant(body));
        gate.get().rejections().record(exchange.origin(), "evenkeel:SignIn", error);
        exchange.respond(FORBIDDEN, MediaTypes.TEXT, utf8(error.getMessage() + "\n"));
        return;
      }
    }
    respond(exchange, headers, user);
  }

  /// The browser forgets the session even if other nodes cannot be notified.
  private void signOut(Exchange exchange, ParsedHead head) {
    try {
      gate.get().sessions().signOut(head);
    } catch (ApiException error) {
      LOG.log(
          System.Logger.Level.WARNING,
          "a console session was ended only on this node: " + error.getMessage());
    }
    respond(
        exchange,
        "Cache-Control: no-store\r\nSet-Cookie: " + Sessions.expiredCookie() + cookieAttributes,
        null);
  }

  private void respond(Exchange exchange, String headers, @Nullable String user) {
    exchange.setHeaders(headers);
    JsonOut out =
        JsonOut.start()
            .string("region", region)
            .bool("keys", gate.get().sessions().isSignInRequired())
            .string("user", user == null ? "" : user);
    exchange.respond(OK, MediaTypes.JSON, out.toLine());
  }

  private static byte[] utf8(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
