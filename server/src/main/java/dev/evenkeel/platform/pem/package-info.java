/// Reads private keys and certificates from files. Issues the certificates of a new cluster.
///
/// ```
/// PemFile ─┬▶ PemKey           unencrypted PKCS #8, PKCS #1 or SEC 1 (see Der)
///          └▶ PemCertificates  all certificates in a file
/// OwnCertificate               a key with its certificate chain
/// CertificateAuthority         issues certificates, which PemText encodes
/// ```
///
/// If a file is unusable, the error names its actual format and gives the command that converts it.
///
/// Callers decide which CAs to trust. [Authorities] builds trust managers from their certificates.
@NullMarked
package dev.evenkeel.platform.pem;

import org.jspecify.annotations.NullMarked;
