/// The HTTP/1.1 endpoint. It decodes requests from sockets and writes responses back.
///
/// ```
/// socket ─▶ RequestDecoder ─▶ Connection ─▶ RequestAggregator ─▶ Routes ─▶ Authenticator
///           (strict parser)   (ordering,    (head and body)        │
///                             backpressure)                        ▼
///                                                         Dispatcher.dispatch
///                                                                  │ operation (any thread)
///                                                                  ▼
/// socket ◀─ ResponseWriter ◀─ Connection ◀─ EventLoopState ◀─ Exchange.accept
/// ```
///
/// - Each connection stays on one event loop, which decodes, authenticates and dispatches its
///   requests. A response that is ready before `dispatch` returns is written immediately. A later
///   response, from any thread, is pushed onto the loop's response stack. Only a push onto an empty
///   stack wakes the loop, so many responses share one wake-up and each connection is flushed once
///   per batch.
/// - Responses are sent in request order. Reading pauses on a connection that has
///   [HttpLimits#pipelinedMax] requests in flight or whose client is not reading its responses.
/// - Large responses share a memory budget ([ConnectionBudget]) from when their first item is
///   collected until their last byte is sent. They are copied off the heap in chunks
///   ([ResponseRegion]) and sent in time slices of one millisecond, between which the loop serves
///   other connections. An error while writing one closes only its own connection.
/// - Ambiguous framing (Content-Length with Transfer-Encoding, two lengths, a bare line feed, a
///   chunk with the wrong size) gets a 400 response, and nothing after it is read. This prevents
///   request smuggling.
/// - [HttpTimeouts] bounds every wait for a client, and [HttpLimits] bounds every size. One timer
///   per loop checks all its connections; requests schedule no timers.
/// - To close a connection after a response, the endpoint shuts down its output and then briefly
///   drains its input. This way the client receives the response instead of a reset.
/// - [HttpEndpoint#close] stops listening, waits up to [HttpTimeouts#drain] for in-flight requests,
///   and then closes the remaining connections.
///
/// Routes:
///
/// - `POST /`: the operation named by `X-Amz-Target`
/// - `POST /admin/v1/…`: the operation named by the path
/// - `GET /`: DynamoDB's health line
/// - `GET /health`, `/health/live`, `/health/ready` and `/health/redundant`: the node's health, as
///   JSON
/// - `GET /status`: the node's view of the cluster, as JSON
/// - `GET /metrics`: Prometheus metrics
/// - `/console`: the data browser ([ConsolePages])
/// - `OPTIONS`: a CORS preflight
///
/// Anything else gets a 404 with `<UnknownOperationException/>`, as in DynamoDB. Checks run in this
/// order: framing and size → origin ([AllowedOrigins]) → path, method and media type → target →
/// signature → decompression → the operation's own validation.
///
/// The endpoint can listen before its node is ready ([Starting]). If it has a certificate, [Tls]
/// sits between the socket and these handlers.
///
/// Threading: one thread accepts connections and assigns each to a loop. [HttpEndpoint] and
/// [Exchange#accept] are thread-safe; everything else is confined to its event loop. Slow work
/// (decompression, compressing large responses, rendering metrics) is offloaded to virtual threads,
/// and its result returns to the loop as a task.
///
/// Out of scope: HTTP/2, the semantics of operations, and loading certificates.
///
/// Sources: RFC 9110, RFC 9112 and the [low-level
/// API](https://docs.aws.amazon.com/amazondynamodb/latest/developerguide/Programming.LowLevelAPI.html)
@NullMarked
package dev.evenkeel.frontend.http;

import org.jspecify.annotations.NullMarked;
