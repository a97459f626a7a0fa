/// Runs Evenkeel in other projects' tests, through [EvenkeelExtension] for JUnit 5 and 6.
///
/// ```
/// EvenkeelExtension ─▶ Servers ─▶ Server ─▶ Program     locates the `evenkeel` executable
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
/// This module requires only the JUnit API.
@NullMarked
package dev.evenkeel.testing;

import org.jspecify.annotations.NullMarked;
