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
/// - [DynamoClient] is blocking and not thread-safe. It uses `HttpURLConnection`, because a short
///   command takes more CPU time with `HttpClient`; see `docs/decisions/README.md`.
/// - [Signer] signs requests. The load generator uses it too.
/// - Transient failures (throttling, lost connections, server errors) are retried until the
///   client's retry timeout. Any other failure is a [ClientException] that carries DynamoDB's error
///   code.
///
/// File import and export, and output formatting, are in other packages.
@NullMarked
package dev.evenkeel.tools.client;

import org.jspecify.annotations.NullMarked;
