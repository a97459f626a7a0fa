import java.security.cert.Certificate;

/// Adds the certificates of a PEM file to the trust store of the JDK that runs this program.
void main(String[] arguments) throws IOException, GeneralSecurityException {
  Path file = Path.of(System.getProperty("java.home"), "lib/security/cacerts");
  char[] password = "changeit".toCharArray();
  KeyStore store = KeyStore.getInstance(file.toFile(), password);
  try (InputStream in = Files.newInputStream(Path.of(arguments[0]))) {
    for (Certificate each : CertificateFactory.getInstance("X.509").generateCertificates(in)) {
      store.setCertificateEntry("system-" + store.size(), each);
    }
  }
  // The file may be a hard link into conda's package cache.
  Files.delete(file);
  try (OutputStream out = Files.newOutputStream(file)) {
    store.store(out, password);
  }
}
