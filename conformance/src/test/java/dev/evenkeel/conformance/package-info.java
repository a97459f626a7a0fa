/// Tests AWS's own clients against an endpoint that implements the DynamoDB API.
///
/// ```
/// -Dconformance.endpoint=http://host:port ─┐
///                                          ├─▶ Endpoint ─▶ Clients (sync, async, enhanced) ─▶ tests
/// a node started in this process ──────────┘   └▶ src/test/applications ─▶ ApplicationTest
/// ```
///
/// Each test creates uniquely named tables and deletes them afterwards, so the tests can run
/// against an endpoint that holds other data, including AWS itself.
///
/// - `…OperationsTest`, `…ParametersTest` and `ErrorsTest` cover individual operations.
/// - `TransportTest` covers checksums, retries and connections.
/// - [ApplicationTest] runs one small application written with the AWS SDKs for Java, JavaScript
///   and Python and with the AWS CLI. Its few thousand records are Unicode character names, which
///   ship with every JDK ([UnicodeName]). [Story] defines the expected output.
/// - The `clients` package exercises more clients in their typical use and tabulates what works.
/// - The `examples` package shows how other projects use Evenkeel in their tests.
/// - The `released` package checks that this version can open data written by released versions.
///
/// A test is skipped if a tool it needs is not installed, and the skip message names the tool.
@NullMarked
package dev.evenkeel.conformance;

import org.jspecify.annotations.NullMarked;
