/// A DynamoDB API client for the CLI. It relies on nothing specific to Evenkeel, so it also works
/// against AWS.
///
/// ```
/// Profile ──▶ Target ──▶ DynamoClient ──▶ Signer ──▶ HTTP
/// (environment, ~/.aws)    │  ▲
///                          ▼  │
///      JsonText: JSON as values    DynamoJson: typed values    TableShape: keys, indexes
/// ```
///
/// - Requests and responses are `AttributeValue` trees that contain only maps, lists, strings,
///   numbers, Booleans and nulls. They represent JSON without losing numeric precision.
/// - [DynamoClient] is blocking and not thread-safe. It is optimized for short-lived commands: a
///   first request with the JDK's older `HttpURLConnection` takes a third of the CPU time of
///   `java.net.http` or Netty (0.27 s versus 0.86 s and 0.96 s, including JVM startup).
/// - [Signer] signs requests. The load generator uses it too.
/// - Transient failures (throttling, lost connections, server errors) are retried until the
///   client's retry timeout. Any other failure is a [ClientException] that carries DynamoDB's error
///   code.
///
/// File import and export, and output formatting, are in other packages.
@NullMarked
package dev.evenkeel.tools.client;

import org.jspecify.annotations.NullMarked;
