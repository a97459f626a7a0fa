package dev.evenkeel.platform.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CredentialSourceTest {
  @TempDir private Path directory;
  private final Map<String, String> variables = new HashMap<>();
  private final Map<String, Map<String, String>> profiles = new HashMap<>();
  private final MockSts sts = new MockSts();

  CredentialSourceTest() throws IOException {}

  @AfterEach
  void stop() {
    sts.close();
  }

  private CredentialSource open(@Nullable String profile) {
    URI url = URI.create(sts.properties().getOrDefault("aws.endpointUrlSts", ""));
    return new CredentialSource(
        variables,
        name -> profiles.getOrDefault(name, Map.of()),
        profile,
        new CredentialSource.Server(url, "local", false, List.of()));
  }

  @Test
  void sendsAWebIdentityTokenOutsideAwsOnlyForANamedProfile() throws IOException {
    String token = Files.writeString(directory.resolve("token"), "the-token").toString();
    variables.putAll(Map.of("AWS_ROLE_ARN", MockSts.ROLE, "AWS_WEB_IDENTITY_TOKEN_FILE", token));
    assertThat(open(null).resolve()).isNull();
    profiles.put("default", Map.of("role_arn", MockSts.ROLE, "web_identity_token_file", token));
    assertThatThrownBy(open(null)::resolve).hasMessageContaining("may be meant for AWS");
    assertThat(sts.requests).isEmpty();

    try (CredentialSource source = open("default")) {
      assertThat(source.resolve()).hasToString(BucketServer.ACCESS_KEY);
    }
    assertThat(sts.requests.getFirst()).contains("the-token");
  }

  @Test
  void environmentVariablesApplyOnlyWithoutAProfileAndCannotBeRenewed() throws IOException {
    variables.putAll(Map.of("AWS_ACCESS_KEY_ID", "variable", "AWS_SECRET_ACCESS_KEY", "s"));
    profiles.put("default", Map.of("aws_access_key_id", "file", "aws_secret_access_key", "s"));
    assertThat(open(null).resolve()).hasToString("variable");
    assertThat(open(null).reload()).isFalse();
    assertThat(open("default").resolve()).hasToString("file");
  }

  @Test
  void reportsACycleOfRoles() {
    profiles.put("a", Map.of("role_arn", MockSts.ROLE, "source_profile", "b"));
    profiles.put("b", Map.of("role_arn", MockSts.ROLE, "source_profile", "a"));
    try (CredentialSource source = open("a")) {
      assertThatThrownBy(source::resolve).hasMessageContaining("form a cycle");
    }
  }
}
