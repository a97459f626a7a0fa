package dev.evenkeel.engine.rpc;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.evenkeel.platform.runtime.NetworkOptions.TlsFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/// A test certificate authority (CA) that issues certificates with the JDK's keytool.
public final class Certificates {
  private static final String PASSWORD = "password";

  /// Without these options, keytool spends most of its time on compilation and key derivation.
  private static final List<String> FAST_START =
      List.of(
          "-J-XX:TieredStopAtLevel=1",
          "-J-XX:+UseSerialGC",
          "-J-Dkeystore.pkcs12.keyPbeIterationCount=1",
          "-J-Dkeystore.pkcs12.certPbeIterationCount=1",
          "-J-Dkeystore.pkcs12.macIterationCount=1");

  private final Path directory;
  private final Path store;

  private Certificates(Path directory) {
    this.directory = directory;
    this.store = directory.resolve("keys.p12");
  }

  public static Certificates in(Path directory) throws IOException, InterruptedException {
    Files.createDirectories(directory);
    Certificates certificates = new Certificates(directory);
    certificates.keytool("authority", "-ext", "bc:c");
    return certificates;
  }

  /// Issues a certificate for the DNS name `name` and returns the node's TLS files.
  ///
  /// @param extraArguments additional keytool arguments
  public TlsFiles issue(String name, String... extraArguments)
      throws IOException, InterruptedException, GeneralSecurityException {
    List<String> arguments = new ArrayList<>(List.of("-signer", "authority"));
    arguments.addAll(List.of("-ext", "san=dns:" + name));
    arguments.addAll(List.of(extraArguments));
    keytool(name, arguments.toArray(String[]::new));
    KeyStore keys = KeyStore.getInstance("PKCS12");
    try (InputStream in = Files.newInputStream(store)) {
      keys.load(in, PASSWORD.toCharArray());
    }
    return new TlsFiles(
        pem(name + ".crt", "CERTIFICATE", keys.getCertificate(name).getEncoded()),
        pem(name + ".key", "PRIVATE KEY", keys.getKey(name, PASSWORD.toCharArray()).getEncoded()),
        pem("ca.crt", "CERTIFICATE", keys.getCertificate("authority").getEncoded()));
  }

  private Path pem(String file, String kind, byte[] der) throws IOException {
    String text =
        "-----BEGIN %s-----\n%s\n-----END %s-----\n"
            .formatted(
                kind, Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(der), kind);
    return Files.writeString(directory.resolve(file), text, US_ASCII);
  }

  private void keytool(String alias, String... extraArguments)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
    command.addAll(FAST_START);
    command.addAll(
        List.of("-genkeypair", "-alias", alias, "-dname", "CN=" + alias, "-keyalg", "EC"));
    command.addAll(List.of("-groupname", "secp256r1", "-storetype", "PKCS12"));
    if (!List.of(extraArguments).contains("-validity")) {
      command.addAll(List.of("-validity", "2"));
    }
    command.addAll(List.of("-keystore", store.toString(), "-storepass", PASSWORD));
    command.addAll(List.of(extraArguments));
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), US_ASCII);
    if (process.waitFor() != 0) {
      throw new IOException("keytool: " + output);
    }
  }
}
