package dev.evenkeel.tools.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests that credentials and regions are resolved as the AWS CLI does.
class ProfileTest {
  @TempDir private Path home;
  private final Map<String, String> variables = new HashMap<>();

  @BeforeEach
  void writeFiles() throws IOException {
    variables.put("HOME", home.toString());
    Files.createDirectory(home.resolve(".aws"));
    String credentials =
        """
        [default]
        aws_access_key_id = one
        aws_secret_access_key=first
        [work]
        # a note = none
        aws_access_key_id=two
        aws_secret_access_key=second
        aws_session_token=t
        """;
    // Use a byte order mark and CRLF, as a Windows editor would.
    Files.writeString(
        home.resolve(".aws/credentials"), "\uFEFF" + credentials.replace("\n", "\r\n"));
    Files.writeString(
        home.resolve(".aws/config"),
        """
        [default]
        region = eu-west-1

        [profile work]
        region=us-east-2
        [profile sso]
        sso_session = x
        """);
  }

  @Test
  void readsTheDefaultProfile() throws IOException {
    assertThat(Profile.find(variables, null))
        .isEqualTo(new Profile(new Credentials("one", "first", null), "eu-west-1"));
    variables.put("AWS_PROFILE", "work");
    assertThat(Profile.find(variables, null))
        .isEqualTo(new Profile(new Credentials("two", "second", "t"), "us-east-2"));
  }

  @Test
  void explicitProfileOverridesVariablesWhichOverrideFiles() throws IOException {
    variables.put("AWS_ACCESS_KEY_ID", "three");
    variables.put("AWS_SECRET_ACCESS_KEY", "third");
    variables.put("AWS_DEFAULT_REGION", "local");
    assertThat(Profile.find(variables, null))
        .isEqualTo(new Profile(new Credentials("three", "third", null), "local"));
    assertThat(Profile.find(variables, "work"))
        .isEqualTo(new Profile(new Credentials("two", "second", "t"), "us-east-2"));
  }

  @Test
  void findsNothingWithoutFiles() throws IOException {
    variables.put("HOME", home.resolve("nobody").toString());
    assertThat(Profile.find(variables, null)).isEqualTo(new Profile(null, null));
    assertThat(Profile.find(Map.of(), null)).isEqualTo(new Profile(null, null));
  }

  @Test
  void reportsTheLineOfAnErrorWithoutQuotingIt() throws IOException {
    Path file = Files.writeString(home.resolve(".aws/credentials"), "[default]\nhunter2\n");
    assertThatThrownBy(() -> Profile.find(variables, null))
        .isInstanceOf(IOException.class)
        .hasMessageContainingAll(file.toString(), "line 2")
        .hasMessageNotContaining("hunter2");
  }

  @Test
  void reportsUnusableProfile() {
    assertThatThrownBy(() -> Profile.find(variables, "wrok")).hasMessageContaining("'wrok'");
    assertThatThrownBy(() -> Profile.find(variables, "sso"))
        .hasMessageContaining("export-credentials --profile sso");
  }
}
