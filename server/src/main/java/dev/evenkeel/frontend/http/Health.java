package dev.evenkeel.frontend.http;

import java.util.Map;

/// The result of a health check, as returned by `GET /health`.
///
/// @param ready whether requests are being served; the HTTP status is 200 if so, otherwise 503
/// @param details additional JSON members, in the map's iteration order
public record Health(boolean ready, Map<String, String> details) {
  public static final Health READY = new Health(true, Map.of());
}
