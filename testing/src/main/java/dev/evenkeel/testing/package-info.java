/// Runs Evenkeel in other projects' tests, through [EvenkeelExtension] for JUnit 5 and 6.
///
/// ```
/// EvenkeelExtension ─▶ Servers ─▶ Server ─▶ Program     locates the server, such as the [BundledProgram]
///                         │          └▶ evenkeel start --port 0 --in-memory --exit-with-parent
///                         └▶ Evenkeel ─▶ AdminClient    resets a server before it is reused
/// ```
///
/// Each server runs in a separate process, so none of its classes or libraries are on the test
/// class path. It exits with the JVM that started it, even if that JVM is killed.
///
/// If the AWS SDK is on the class path, it loads [SdkInterceptor] into every client. [Redirection]
/// then sends the requests for DynamoDB to the running test's server.
///
/// This module's classes require only the JUnit API.
@NullMarked
package dev.evenkeel.testing;

import org.jspecify.annotations.NullMarked;
