package dev.evenkeel.tools.cli.init;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.platform.file.DurableFiles;
import dev.evenkeel.platform.pem.CertificateAuthority;
import dev.evenkeel.platform.pem.PemCertificates;
import dev.evenkeel.platform.pem.PemText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;

/// Replaces the CA of a [ClusterDirectory] in three steps. Processes that are one step apart trust
/// each other. An interrupted step can be repeated, and no step needs the old CA's key.
///
/// ```
/// ca/next.pem       the new CA and its key, from the first step until the second is complete
/// ca/previous.crt   the old CA, from the end of the first step until the last is complete
/// ```
record CaReplacement(Path root, Inventory inventory) {
  private static final String NEXT = "ca/next.pem";
  private static final String PREVIOUS = "ca/previous.crt";

  enum Step {
    TRUST,
    ISSUE,
    FINISH
  }

  /// Rejects a step that is out of order. The first step can be repeated until the second has run.
  void require(Step step) throws CommandException {
    Step due =
        !Files.exists(root.resolve(PREVIOUS))
            ? Step.TRUST
            : Files.exists(root.resolve(NEXT)) ? Step.ISSUE : Step.FINISH;
    if (step != due && !(step == Step.TRUST && due == Step.ISSUE)) {
      throw CommandException.failure(
          "nothing was changed; the next step is 'evenkeel init replace-ca "
              + due.name().toLowerCase(Locale.ROOT)
              + "'");
    }
  }

  /// Creates the new CA, and adds it to all CA files.
  void trust() throws IOException, GeneralSecurityException {
    if (!Files.exists(root.resolve(NEXT))) {
      Instant now = Instant.now();
      CertificateAuthority next =
          CertificateAuthority.create(now, now.plus(ClusterDirectory.CA_VALIDITY));
      PrivateFiles.replace(
          root.resolve(NEXT), PemText.of(next.certificate()) + PemText.of(next.key()));
    }
    X509Certificate added = certificate(NEXT);
    changeBundles(trusted -> trusted.add(added));
    for (Path home : homes()) {
      ClusterDirectory.writeInstaller(home);
    }
    if (!Files.exists(root.resolve(PREVIOUS))) {
      PrivateFiles.replace(
          root.resolve(PREVIOUS), PemText.of(certificate(ClusterDirectory.CA_CERTIFICATE)));
    }
  }

  /// Replaces the old CA's certificates and their keys, and returns the certificates of other CAs.
  List<Path> issue(Duration validity)
      throws IOException, GeneralSecurityException, CommandException {
    CertificateAuthority next = CertificateAuthority.read(root.resolve(NEXT), root.resolve(NEXT));
    List<Path> foreign =
        ClusterDirectory.issuingWith(next, root, inventory, validity).renew(certificate(PREVIOUS));
    PrivateFiles.replace(root.resolve(ClusterDirectory.CA_KEY), PemText.of(next.key()));
    PrivateFiles.replace(
        root.resolve(ClusterDirectory.CA_CERTIFICATE), PemText.of(next.certificate()));
    DurableFiles.delete(root.resolve(NEXT));
    return foreign;
  }

  /// Removes the old CA from all CA files.
  void finish() throws IOException, GeneralSecurityException {
    X509Certificate removed = certificate(PREVIOUS);
    changeBundles(trusted -> trusted.remove(removed));
    DurableFiles.delete(root.resolve(PREVIOUS));
  }

  private X509Certificate certificate(String file) throws IOException, GeneralSecurityException {
    return PemCertificates.read(root.resolve(file)).getFirst();
  }

  private List<Path> homes() {
    return inventory.all().stream()
        .map(each -> root.resolve(each.name()))
        .filter(Files::exists)
        .toList();
  }

  private void changeBundles(Consumer<Set<X509Certificate>> change)
      throws IOException, GeneralSecurityException {
    List<Path> bundles = new ArrayList<>(List.of(root.resolve(ClusterDirectory.CLIENT_BUNDLE)));
    homes().forEach(home -> bundles.add(home.resolve(ClusterDirectory.BUNDLE)));
    if (Files.exists(root.resolve(PrometheusFiles.BUNDLE))) {
      bundles.add(root.resolve(PrometheusFiles.BUNDLE));
    }
    for (Path bundle : bundles) {
      // The clients' directory may have been moved away.
      Set<X509Certificate> trusted =
          new LinkedHashSet<>(
              Files.exists(bundle)
                  ? PemCertificates.read(bundle)
                  : List.of(certificate(ClusterDirectory.CA_CERTIFICATE)));
      change.accept(trusted);
      StringBuilder text = new StringBuilder();
      for (X509Certificate each : trusted) {
        text.append(PemText.of(each));
      }
      PrivateFiles.replace(bundle, text.toString());
    }
  }
}
