package dev.evenkeel.runtime;

import dev.evenkeel.environment.ConnectionFailure;
import dev.evenkeel.runtime.NetworkOptions.TlsFiles;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// This node's certificates, reloaded when their files change. New connections use the latest ones.
/// If the new files are unusable, the old certificates stay in use.
///
/// Only one thread may poll at a time. [#current] is thread-safe.
final class CertificateFiles<C extends CertificateFiles.Read> {
  private static final System.Logger LOGGER = System.getLogger(CertificateFiles.class.getName());

  private final String users;
  private final List<Path> files;
  private final Reader<C> reader;
  private volatile C current;

  /// The file contents at the last poll.
  private byte[] seen;

  /// Whether those contents have been either loaded or reported as unusable.
  private boolean settled = true;

  private @Nullable String said;
  private final ExpiryWarnings expiry = new ExpiryWarnings();

  /// The certificates loaded from the files.
  interface Read {
    /// Returns the certificate that this node presents.
    X509Certificate own();

    /// Returns every certificate in use: this node's chain and the trusted CAs.
    List<X509Certificate> all();

    /// Returns the reason why peers would currently reject this node's certificate, or null.
    @Nullable ConnectionFailure complaint();
  }

  interface Reader<C> {
    /// @throws IOException with a one-line message if the files are unusable
    C read() throws IOException;
  }

  /// @param users describes the connections in log messages, such as `between nodes`
  /// @throws IOException if the files are unusable
  CertificateFiles(String users, List<Path> files, Reader<C> reader) throws IOException {
    this.users = users;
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
  void look() {
    byte[] now = contents();
    boolean isNew = !Arrays.equals(now, seen);
    seen = now;
    if (isNew || !settled) {
      take(!isNew);
    }
    ConnectionFailure complaint = current.complaint();
    say(complaint == null ? null : complaint.sentence() + "; new connections fail");
    warnOfExpiry();
  }

  private void warnOfExpiry() {
    for (String warning : expiry.due(current.all(), Instant.now())) {
      LOGGER.log(System.Logger.Level.WARNING, "TLS connections " + users + ": " + warning);
    }
  }

  private void take(boolean isLasting) {
    try {
      current = reader.read();
      settled = true;
      LOGGER.log(
          System.Logger.Level.INFO,
          "new connections "
              + users
              + " use the new certificate, which is valid until "
              + current.own().getNotAfter().toInstant());
    } catch (IOException e) {
      settled = isLasting;
      if (isLasting) {
        LOGGER.log(
            System.Logger.Level.WARNING,
            "keeping the current certificate because the new one is unusable: " + e.getMessage());
      }
    }
  }

  private void say(@Nullable String sentence) {
    if (sentence != null && !sentence.equals(said)) {
      LOGGER.log(System.Logger.Level.WARNING, sentence);
    }
    said = sentence;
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
