package dev.evenkeel.platform.runtime;

import dev.evenkeel.platform.environment.ConnectionFailure;
import dev.evenkeel.platform.environment.ConnectionFailure.Kind;
import io.netty.channel.ConnectTimeoutException;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.NotSslRecordException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.util.Locale;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/// Determines why a connection failed from the events observed on it. Confined to the event loop.
final class ConnectionDiagnosis {
  /// The first bytes of a TLS handshake record, as they appear in place of a frame length.
  private static final int TLS_HANDSHAKE = 0x1603;

  private final String peer;

  /// Null without TLS.
  private final @Nullable NodeCertificates own;

  private boolean hasReceived;
  private boolean isInHandshake;

  /// The first failure observed.
  private @Nullable IOException reason;

  /// @param peer describes the peer in error messages
  /// @param own this node's certificates, or null without TLS
  ConnectionDiagnosis(String peer, @Nullable NodeCertificates own) {
    this.peer = peer;
    this.own = own;
    this.isInHandshake = own != null;
  }

  /// Records that the TLS handshake has completed locally. The peer may still reject it.
  void onHandshakeComplete() {
    isInHandshake = false;
  }

  /// Records that a frame has been received.
  void onReceived() {
    hasReceived = true;
  }

  void onError(Throwable cause) {
    if (reason == null) {
      reason = explain(cause);
    }
  }

  /// Returns the error for an invalid frame length.
  IOException invalidLength(int length) {
    return !hasReceived && length >>> Short.SIZE == TLS_HANDSHAKE
        ? new ConnectionFailure(
            Kind.TLS_MISMATCH,
            peer
                + " uses TLS, but this node has no certificates; configure them on all nodes or none")
        : new IOException(
            "received an oversized frame of " + Integer.toUnsignedString(length) + " bytes");
  }

  /// Returns the reason why an outgoing connection ended.
  ///
  /// @param isClosedLocally whether this node closed it
  /// @return the reason, or null if it was closed gracefully
  @Nullable IOException outgoingFailure(boolean isClosedLocally) {
    if (reason instanceof ConnectionFailure || hasReceived || isClosedLocally) {
      return reason;
    }
    if (own != null && !isInHandshake) {
      return certificateRejected("it closed the connection");
    }
    return new ConnectionFailure(
        Kind.CLOSED,
        peer
            + " closed the connection without responding; it may be down behind a proxy, or "
            + (own == null
                ? "require TLS, but this node has no certificates"
                : "have been started without certificates"),
        reason);
  }

  /// Returns the reason why an incoming connection ended, or null if there is none to report.
  @Nullable IOException incomingFailure() {
    return reason;
  }

  private IOException explain(Throwable cause) {
    for (Throwable each = cause; each != null; each = each.getCause()) {
      if (each instanceof ConnectionFailure known) {
        return known;
      }
    }
    return switch (cause) {
      case ConnectTimeoutException _ ->
          new ConnectionFailure(
              Kind.NO_RESPONSE,
              peer + " is not responding; check the host, the network and firewalls",
              cause);
      case NoRouteToHostException _ ->
          new ConnectionFailure(Kind.NO_RESPONSE, "no route to " + peer, cause);
      case ConnectException _ ->
          new ConnectionFailure(
              Kind.REFUSED, "nothing is listening at " + peer + "; start the node", cause);
      case NotSslRecordException _ ->
          new ConnectionFailure(
              Kind.TLS_MISMATCH,
              peer
                  + " does not use TLS, which this node requires; configure certificates on all nodes or"
                  + " none",
              cause);
      case SSLException _ -> certificateRejected(String.valueOf(cause.getMessage()));
      case DecoderException _ when cause.getCause() != null -> explain(cause.getCause());
      case IOException io -> io;
      default -> new IOException(cause.getMessage(), cause);
    };
  }

  private ConnectionFailure certificateRejected(String detail) {
    ConnectionFailure problem = own == null ? null : own.problem();
    return problem != null
        ? problem
        : new ConnectionFailure(
            Kind.CERTIFICATE_REJECTED,
            String.format(
                Locale.ROOT,
                "%s rejected this node's certificate (%s); see its log for the reason",
                peer,
                detail));
  }
}
