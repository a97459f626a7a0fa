package dev.evenkeel.platform.environment;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/// A failure to connect to another node. The message explains the cause to the operator and, where
/// possible, suggests a fix.
public final class ConnectionFailure extends IOException {
  private static final long serialVersionUID = 1;

  private final Kind kind;

  /// The distinguishable causes of a connection failure.
  public enum Kind {
    /// The host is reachable, but nothing is listening on the port.
    REFUSED("refused"),
    /// The connection attempt timed out.
    NO_RESPONSE("no answer"),
    /// The host name does not resolve to an address.
    UNKNOWN_HOST("name unknown"),
    /// No DNS server responded to the lookup.
    DNS_TIMEOUT("name server silent"),
    /// One side's certificate has expired or is not yet valid.
    CERTIFICATE_EXPIRED("certificate expired"),
    /// A certificate does not permit the usage (client or server) for which it was presented.
    WRONG_CERTIFICATE_USAGE("certificate for another use"),
    /// A certificate was issued by a CA that this node does not trust.
    CERTIFICATE_NOT_TRUSTED("certificate not trusted"),
    /// The peer rejected this node's certificate; only the peer knows the reason.
    CERTIFICATE_REJECTED("own certificate not taken"),
    /// Only one side uses TLS.
    TLS_MISMATCH("one side without TLS"),
    /// The peer accepted the connection and closed it, but sent nothing.
    CLOSED("closed at once"),
    /// One side determined that the two nodes must not communicate.
    HANDSHAKE_REJECTED("turned away"),
    /// An established connection broke.
    LOST("connection lost"),
    /// No connection has been attempted yet.
    NOT_ATTEMPTED("not tried yet");

    private final String text;

    Kind(String text) {
      this.text = text;
    }

    /// Returns a short description of two or three words.
    @Override
    public String toString() {
      return text;
    }
  }

  public ConnectionFailure(Kind kind, String message) {
    this(kind, message, null);
  }

  public ConnectionFailure(Kind kind, String message, @Nullable Throwable cause) {
    super(message, cause);
    this.kind = kind;
  }

  public Kind kind() {
    return kind;
  }

  public String message() {
    return String.valueOf(getMessage());
  }
}
