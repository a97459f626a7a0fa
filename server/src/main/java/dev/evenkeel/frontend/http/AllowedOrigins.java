package dev.evenkeel.frontend.http;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/// The web pages that may use a server without access keys: pages served from loopback, and the
/// origins that the operator lists.
///
/// An origin that equals the `Host` header gets no special treatment, because a page can point its
/// own host name at 127.0.0.1 (DNS rebinding). The origin `null` is not local: any site can produce
/// it with a sandboxed frame.
///
/// @param listed origins in the form that browsers send, or `*` for all
public record AllowedOrigins(Set<String> listed) {
  public static final AllowedOrigins LOOPBACK_ONLY = new AllowedOrigins(Set.of());

  private static final Pattern LOOPBACK =
      Pattern.compile("https?://(localhost|127(\\.\\d{1,3}){3}|\\[::1])(:\\d{1,5})?");

  public AllowedOrigins {
    listed = Set.copyOf(listed);
  }

  /// @param origins the values of a request's `Origin` headers
  boolean allow(List<String> origins) {
    return listed.contains("*")
        || origins.stream()
            .allMatch(origin -> listed.contains(origin) || LOOPBACK.matcher(origin).matches());
  }
}
