package dev.evenkeel.frontend.auth;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.evenkeel.platform.encryption.AesGcm;
import dev.evenkeel.platform.encryption.EncryptionKeys;
import dev.evenkeel.platform.encryption.TestKeys;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Runs both users of AES-GCM on the sizes that JDK-8371864 affects; see [AesGcm].
@Tag("extended")
class AesGcmSizesTest {
  private static final int MEGABYTE = 1 << 20;

  @Test
  void everySizeDecryptsOnThisJdk() throws Exception {
    assertThat(runOn(System.getProperty("java.home")).contains("JDK-8371864"))
        .isEqualTo(Runtime.version().update() < 3);
  }

  @Test
  void everySizeDecryptsOnAnAffectedJdkWhichGetsAWarning() throws Exception {
    String home = System.getenv().getOrDefault("AFFECTED_JAVA_HOME", "");
    assumeTrue(!home.isEmpty(), "AFFECTED_JAVA_HOME does not name a JDK 25 before 25.0.3");
    assertThat(runOn(home)).contains("JDK-8371864", "upgrade to JDK 25.0.3");
  }

  /// Only optimized code calls the faulty routine, so the JVM must compile its caller at once.
  private static String runOn(String javaHome) throws IOException, InterruptedException {
    Process process =
        new ProcessBuilder(
                Path.of(javaHome, "bin", "java").toString(),
                "-Xcomp",
                "-XX:-TieredCompilation",
                "-XX:CompileCommand=compileonly,com.sun.crypto.provider.GaloisCounterMode::implGCMCrypt",
                "-cp",
                System.getProperty("java.class.path"),
                RoundTrips.class.getName())
            .redirectErrorStream(true)
            .start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
    return output;
  }

  /// Decryption throws if a tag is wrong.
  static final class RoundTrips {
    static void main() throws IOException {
      AesGcm.warnIfAffected();
      EncryptionKeys keys = TestKeys.upTo(1);
      SecretBox box = new SecretBox(new byte[SecretBox.KEY_BYTES], new SecureRandom());
      for (int size :
          new int[] {MEGABYTE + 113, MEGABYTE + 127, 2 * MEGABYTE + 120, MEGABYTE + 1}) {
        var _ = keys.decrypt("name", TestKeys.key(1).encrypt("name", new byte[size]));
        var _ = box.open(box.seal("x".repeat(size), "owner"), "owner");
      }
    }
  }
}
