package dev.evenkeel.platform.runtime;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/// Decides when to warn about expiring certificates: once a day during their last 30 days, and once
/// after they have expired. Not thread-safe.
final class ExpiryWarnings {
  private static final Duration NOTICE = Duration.ofDays(30);

  /// The warnings of the last check. The text of a warning changes once a day.
  private List<String> reported = List.of();

  /// Returns the warnings that the previous call did not already cover.
  List<String> due(List<X509Certificate> certificates, Instant now) {
    List<String> before = reported;
    reported = all(certificates, now);
    return reported.stream().filter(warning -> !before.contains(warning)).toList();
  }

  /// Returns a warning for each certificate that expires soon or has expired.
  static List<String> all(List<X509Certificate> certificates, Instant now) {
    return certificates.stream()
        .filter(each -> each.getNotAfter().toInstant().isBefore(now.plus(NOTICE)))
        .map(each -> warning(each, now))
        .distinct()
        .toList();
  }

  private static String warning(X509Certificate certificate, Instant now) {
    Instant expiry = certificate.getNotAfter().toInstant();
    long days = Duration.between(now, expiry).toDays() + 1;
    String when =
        now.isAfter(expiry)
            ? " expired on "
            : " expires within " + days + (days == 1 ? " day, on " : " days, on ");
    return PeerTrust.describe(certificate) + when + expiry + "; renew it";
  }
}
