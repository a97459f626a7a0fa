package dev.evenkeel.platform.runtime;

import dev.evenkeel.platform.environment.ConnectionFailure;
import dev.evenkeel.platform.runtime.NetworkOptions.TlsFiles;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// This node's certificates, reloaded when their files change. New connections use the latest ones.
/// If the new files are unusable, the old certificates stay in use.
///
/// Only one thread may poll at a time. [#current] is thread-safe.
final class CertificateFiles<C extends CertificateFiles.Loaded> {
  private static final System.Logger LOGGER = System.getLogger(CertificateFiles.class.getName());

  private final String purpose;
  private final List<Path> files;
  private final Reader<C> reader;
  private volatile C current;

  /// The file contents at the last poll.
  private byte[] seen;

  /// Whether those contents have been either loaded or reported as unusable.
  private boolean settled = true;

  private @Nullable String lastWarning;
  private final ExpiryWarnings expiry = new ExpiryWarnings();

  /// The certificates loaded from the files.
  interface Loaded {
    /// Returns the certificate that this node presents.
    X509Certificate own();

    /// Returns every certificate in use: this node's chain and the trusted CAs.
    List<X509Certificate> all();

    /// Returns the reason why peers would currently reject this node's certificate, or null.
    @Nullable ConnectionFailure problem();
  }

  interface Reader<C> {
    /// @throws IOException with a one-line message if the files are unusable
    C read() throws IOException;
  }

  /// @param purpose describes the connections in log messages, such as `between nodes`
  /// @throws IOException if the files are unusable
  CertificateFiles(String purpose, List<Path> files, Reader<C> reader) throws IOException {
    this.purpose = purpose;
    this.files = files;
    this.reader = reader;
    this.current = reader.read();
    this.seen = contents();
    warnOfExpiry();
  }

  /// Loads the certificates for connections between nodes.
  ///
  /// @param node the node that the certificate must name, or 0 for any
  /// @throws IOException if the files are unusable
  static CertificateFiles<NodeCertificates> open(TlsFiles files, int node) throws IOException {
    return new CertificateFiles<>(
        "between nodes",
        List.of(files.certificate(), files.key(), files.authority()),
        () -> NodeCertificates.read(files, node));
  }

  C current() {
    return current;
  }

  /// Reloads the files if they have changed. They are not replaced atomically, so a mismatch is
  /// reported only if it persists until the next poll.
  void poll() {
    byte[] contents = contents();
    boolean isNew = !Arrays.equals(contents, seen);
    seen = contents;
    if (isNew || !settled) {
      reload(!isNew);
    }
    ConnectionFailure problem = current.problem();
    warnOnce(problem == null ? null : problem.message() + "; new connections fail");
    warnOfExpiry();
  }

  /// Describes the certificates that expire soon or have expired. Thread-safe.
  List<String> expiring() {
    return ExpiryWarnings.all(current.all(), Instant.now());
  }

  /// Returns the time at which the first certificate in use expires. Thread-safe.
  Instant expiry() {
    return Collections.min(
        current.all().stream().map(each -> each.getNotAfter().toInstant()).toList());
  }

  private void warnOfExpiry() {
    for (String warning : expiry.due(current.all(), Instant.now())) {
      LOGGER.log(System.Logger.Level.WARNING, "TLS connections " + purpose + ": " + warning);
    }
  }

  private void reload(boolean isPersistent) {
    try {
      current = reader.read();
      settled = true;
      LOGGER.log(
          System.Logger.Level.INFO,
          "new connections "
              + purpose
              + " use the new certificate, which is valid until "
              + current.own().getNotAfter().toInstant());
    } catch (IOException e) {
      settled = isPersistent;
      if (isPersistent) {
        LOGGER.log(
            System.Logger.Level.WARNING,
            "keeping the current certificate because the new one is unusable: " + e.getMessage());
      }
    }
  }

  private void warnOnce(@Nullable String message) {
    if (message != null && !message.equals(lastWarning)) {
      LOGGER.log(System.Logger.Level.WARNING, message);
    }
    lastWarning = message;
  }

  private byte[] contents() {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    for (Path file : files) {
      try {
        all.writeBytes(Files.readAllBytes(file));
      } catch (IOException e) {
        // The file may be missing briefly while it is replaced. If it stays missing, the reload
        // reports it.
        all.writeBytes(new byte[] {0});
      }
    }
    return all.toByteArray();
  }
}
