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

/// The certificates of this node, read again when their files change: connections that are made
/// from then on use them. New files that cannot be used leave the old ones in place.
///
/// One thread looks at a time; any may ask for what is [#current].
final class CertificateFiles<C extends CertificateFiles.Read> {
  private static final System.Logger LOGGER = System.getLogger(CertificateFiles.class.getName());

  private final String users;
  private final List<Path> files;
  private final Reader<C> reader;
  private volatile C current;

  /// What the files held at the last look.
  private byte[] seen;

  /// Whether that is in use, or said to be of no use.
  private boolean settled = true;

  private @Nullable String said;
  private final ExpiryWarnings expiry = new ExpiryWarnings();

  /// What was made of the files.
  interface Read {
    /// The certificate that this node shows.
    X509Certificate own();

    /// Every certificate in use: the chain of this node, and the trusted CAs.
    List<X509Certificate> all();

    /// What others would find wrong with that by now; null for nothing.
    @Nullable ConnectionFailure complaint();
  }

  interface Reader<C> {
    /// @throws IOException in one sentence, when the files cannot be used
    C read() throws IOException;
  }

  /// @param users whose connections use them, such as `between nodes`
  /// @throws IOException when the files cannot be used
  CertificateFiles(String users, List<Path> files, Reader<C> reader) throws IOException {
    this.users = users;
    this.files = files;
    this.reader = reader;
    this.current = reader.read();
    this.seen = contents();
    warnOfExpiry();
  }

  /// Those for connections between nodes.
  ///
  /// @param node that the certificate must name; 0 for any
  /// @throws IOException when the files cannot be used
  static CertificateFiles<NodeCertificates> open(TlsFiles files, int node) throws IOException {
    return new CertificateFiles<>(
        "between nodes",
        List.of(files.certificate(), files.key(), files.authority()),
        () -> NodeCertificates.read(files, node));
  }

  C current() {
    return current;
  }

  /// Takes what the files hold if it is new. They are not replaced at one moment, so what does not
  /// fit together is complained of only when it is the same at the next look.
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
              + " use the new certificate, which is good until "
              + current.own().getNotAfter().toInstant());
    } catch (IOException e) {
      settled = isLasting;
      if (isLasting) {
        LOGGER.log(
            System.Logger.Level.WARNING,
            "the certificate in use stays, since the new one is of no use: " + e.getMessage());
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
        // Missing for a moment while it is replaced, or for good: then reading it says so.
        all.writeBytes(new byte[] {0});
      }
    }
    return all.toByteArray();
  }
}
