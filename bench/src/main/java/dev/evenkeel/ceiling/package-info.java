/// The performance ceiling: the minimum cost of a request on this machine with Netty and this JVM.
///
/// [dev.evenkeel.ceiling.Ceiling] decodes an HTTP request as the server does, copies and checksums
/// the body, and immediately replies with the bytes that the server returned for the same request.
/// Any cost above this baseline is the cost of the database itself.
///
/// Runs only on Netty's event loops and never interprets a request.
@NullMarked
package dev.evenkeel.ceiling;

import org.jspecify.annotations.NullMarked;
