package dev.evenkeel.frontend.http;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.frontend.api.Authorizer;
import dev.evenkeel.frontend.api.Dispatcher;
import dev.evenkeel.frontend.api.Needs;
import dev.evenkeel.frontend.api.Origin;
import dev.evenkeel.frontend.auth.Authenticator;
import dev.evenkeel.frontend.auth.RequestHead;
import dev.evenkeel.frontend.auth.Sessions;
import dev.evenkeel.frontend.policy.Principal;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/// The parts of a [Backend] that decide who may do what.
///
/// @param sessions the console's sign-in sessions
/// @param identities serves IAM and STS
/// @param monitoring checks readers of `/status` and `/metrics`; null if anyone may read them
public record Gate(
    Authenticator authenticator,
    Sessions sessions,
    Dispatcher identities,
    @Nullable Authorizer monitoring,
    Rejections rejections) {
  private static final String BASIC = "Basic ";

  /// Records failed authentication on the routes that have no dispatcher.
  @FunctionalInterface
  public interface Rejections {
    void record(Origin origin, String action, ApiException error);
  }

  public Gate with(Dispatcher otherIdentities) {
    return new Gate(authenticator, sessions, otherIdentities, monitoring, rejections);
  }

  /// Checks the reader of a monitoring page. Besides a signature, this accepts an access key ID and
  /// its secret by basic authentication, which is what Prometheus can send.
  ///
  /// @throws ApiException unless the reader has the permission
  void checkReader(Exchange exchange, RequestHead head, String action) {
    if (monitoring == null) {
      return;
    }
    try {
      exchange.setPrincipal(reader(exchange, head));
    } catch (ApiException error) {
      monitoring.audit().denial(exchange.origin(), action, "", error);
      throw error;
    }
    monitoring.check(exchange.origin(), action, Needs::unscoped);
  }

  /// Leaves the claimed key in the exchange if authentication fails.
  Principal reader(Exchange exchange, RequestHead head) {
    @Nullable String header = head.header("authorization");
    if (header == null || !header.startsWith(BASIC) || !sessions.isSignInRequired()) {
      exchange.setPrincipal(sessions.claimant(head));
      return authenticator.authenticate(head, new byte[0]);
    }
    try {
      byte[] decoded = Base64.getDecoder().decode(header.substring(BASIC.length()));
      String[] parts = new String(decoded, StandardCharsets.UTF_8).split(":", 2);
      exchange.setPrincipal(sessions.claimant(parts[0]));
      return sessions.verify(parts[0], parts[parts.length - 1]).principal();
    } catch (IllegalArgumentException _) {
      throw ApiException.of(ApiException.Kind.INCOMPLETE_SIGNATURE, "Invalid basic authentication");
    }
  }
}
