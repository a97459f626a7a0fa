package dev.evenkeel.frontend.http;

import io.netty.handler.ssl.SslContext;
import java.net.InetSocketAddress;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The configuration of the HTTP endpoint.
///
/// @param bind the address to listen on; port 0 picks a free port
/// @param region the region named in the health line
/// @param eventLoops the number of threads that serve connections
/// @param nativeTransport whether to use epoll, if available, instead of Java NIO
/// @param tls supplies the TLS context for each new connection; null for plain HTTP
/// @param origins the web pages that may send requests while there are no access keys
/// @param rootStatus the status of `GET /`
public record HttpOptions(
    InetSocketAddress bind,
    String region,
    int eventLoops,
    boolean nativeTransport,
    HttpLimits limits,
    HttpTimeouts timeouts,
    @Nullable Supplier<SslContext> tls,
    AllowedOrigins origins,
    int rootStatus,
    TrustedProxies proxies) {
  public static HttpOptions of(InetSocketAddress bind, String region) {
    int loops = Runtime.getRuntime().availableProcessors();
    return new HttpOptions(
        bind,
        region,
        loops,
        true,
        HttpLimits.defaults(),
        HttpTimeouts.defaults(),
        null,
        AllowedOrigins.LOOPBACK_ONLY,
        200,
        TrustedProxies.NONE);
  }

  public HttpOptions withEventLoops(int loops) {
    return new HttpOptions(
        bind, region, loops, nativeTransport, limits, timeouts, tls, origins, rootStatus, proxies);
  }

  public HttpOptions withNativeTransport(boolean enabled) {
    return new HttpOptions(
        bind, region, eventLoops, enabled, limits, timeouts, tls, origins, rootStatus, proxies);
  }

  public HttpOptions withLimits(HttpLimits changed) {
    return new HttpOptions(
        bind,
        region,
        eventLoops,
        nativeTransport,
        changed,
        timeouts,
        tls,
        origins,
        rootStatus,
        proxies);
  }

  public HttpOptions withTimeouts(HttpTimeouts changed) {
    return new HttpOptions(
        bind,
        region,
        eventLoops,
        nativeTransport,
        limits,
        changed,
        tls,
        origins,
        rootStatus,
        proxies);
  }

  public HttpOptions withTls(@Nullable Supplier<SslContext> contexts) {
    return new HttpOptions(
        bind,
        region,
        eventLoops,
        nativeTransport,
        limits,
        timeouts,
        contexts,
        origins,
        rootStatus,
        proxies);
  }

  public HttpOptions withOrigins(AllowedOrigins allowed) {
    return new HttpOptions(
        bind,
        region,
        eventLoops,
        nativeTransport,
        limits,
        timeouts,
        tls,
        allowed,
        rootStatus,
        proxies);
  }

  public HttpOptions withRootStatus(int status) {
    return new HttpOptions(
        bind, region, eventLoops, nativeTransport, limits, timeouts, tls, origins, status, proxies);
  }

  public HttpOptions withProxies(TrustedProxies trusted) {
    return new HttpOptions(
        bind,
        region,
        eventLoops,
        nativeTransport,
        limits,
        timeouts,
        tls,
        origins,
        rootStatus,
        trusted);
  }
}
