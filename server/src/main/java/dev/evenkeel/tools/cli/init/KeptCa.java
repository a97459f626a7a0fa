package dev.evenkeel.tools.cli.init;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.platform.pem.CertificateAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;

/// The CA of an earlier cluster, which also issues the certificates of a new one. Applications that
/// trust it then need no new CA file after a disaster.
record KeptCa(Path certificate, Path key) {
  private static final String NEW_CA = "omit --ca-cert and --ca-key to create a new CA";

  /// Reads the CA, and rejects it unless clients would accept its certificates until `expiry`.
  CertificateAuthority read(Instant now, Instant expiry) throws CommandException {
    for (Path file : List.of(certificate, key)) {
      if (!Files.exists(file)) {
        throw CommandException.failure("file not found: " + file);
      }
    }
    CertificateAuthority authority;
    try {
      authority = CertificateAuthority.read(certificate, key);
    } catch (IOException | GeneralSecurityException e) {
      throw rejected(
          e.getMessage() + "; pass ca/ca.crt and ca/ca.key of a directory from 'evenkeel init'");
    }
    X509Certificate own = authority.certificate();
    Instant start = own.getNotBefore().toInstant();
    Instant end = own.getNotAfter().toInstant();
    if (now.isBefore(start)) {
      throw rejected("it is not valid before " + start + "; check this machine's clock");
    }
    if (now.isAfter(end)) {
      throw rejected("it expired at " + end + "; " + NEW_CA);
    }
    if (expiry.isAfter(end)) {
      long days = ChronoUnit.DAYS.between(now, end);
      throw rejected(
          "it expires at "
              + end
              + ", before the new certificates would; "
              + (days > 0 ? "pass --days " + days + ", or " : "")
              + NEW_CA);
    }
    return authority;
  }

  private CommandException rejected(String reason) {
    return CommandException.failure("cannot use the CA in " + certificate + ": " + reason);
  }
}
