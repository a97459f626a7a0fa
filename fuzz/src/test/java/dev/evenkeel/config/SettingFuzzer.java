package dev.evenkeel.config;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.evenkeel.fuzz.Seeds;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.provider.MethodSource;

/// Each input serves as the value of every setting.
@Tag("fuzz")
class SettingFuzzer {
  static Stream<byte[]> seeds() {
    return Seeds.of(
        "audit=https://user:word@example.com:8443/changes,b:live=http://[::1]/invocations",
        "1=a@10.0.0.1:9000,2=b@[::1]:9000",
        "s3://bucket/prefix",
        "exports=file:/mnt/shared",
        "standby=s3://copy/orders?region=eu-west-1&profile=p&endpoint=https://store:9000",
        "a,b,c",
        "70ms",
        "15m",
        "400MB",
        "99.99");
  }

  @MethodSource("seeds")
  @FuzzTest
  void onlyUsageErrorsAreThrown(byte[] data) {
    SettingValue value = new SettingValue("--setting", new String(data, UTF_8));
    for (SettingKey<?> key : SettingTopic.allKeys()) {
      try {
        var _ = key.parser().parse(value);
      } catch (CommandException e) {
        assertThat(e).message().isNotBlank();
      }
    }
  }
}
