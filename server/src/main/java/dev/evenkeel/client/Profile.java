package dev.evenkeel.client;

import dev.evenkeel.text.SavedText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Credentials and region, resolved as the AWS CLI does: from environment variables, then
/// `~/.aws/credentials`, then `~/.aws/config`.
///
/// Source: [Configuration and credential file
/// settings](https://docs.aws.amazon.com/cli/latest/userguide/cli-configure-files.html)
///
/// @param credentials the credentials, or null if none are configured
/// @param region the region, or null if none is configured
public record Profile(@Nullable Credentials credentials, @Nullable String region) {
  /// @param variables the environment variables
  /// @param asked the profile that the user specified, or null for the default
  /// @throws IOException if a file cannot be read or the specified profile does not exist
  public static Profile find(Map<String, String> variables, @Nullable String asked)
      throws IOException {
    String name = asked != null ? asked : variables.getOrDefault("AWS_PROFILE", "default");
    Map<String, String> kept = new LinkedHashMap<>();
    String home = variables.getOrDefault("HOME", variables.getOrDefault("USERPROFILE", ""));
    boolean isConfigured = read(file(variables, "AWS_CONFIG_FILE", home, "config"), name, kept);
    boolean isKnown =
        read(file(variables, "AWS_SHARED_CREDENTIALS_FILE", home, "credentials"), name, kept)
            || isConfigured;
    if (asked != null && !isKnown) {
      throw new IOException("profile '" + asked + "' not found in ~/.aws");
    }
    Credentials ofFiles =
        credentials(kept, "aws_access_key_id", "aws_secret_access_key", "aws_session_token");
    Credentials ofVariables =
        credentials(variables, "AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY", "AWS_SESSION_TOKEN");
    String region = first(variables.get("AWS_REGION"), variables.get("AWS_DEFAULT_REGION"));
    if (asked != null) {
      if (ofFiles == null) {
        throw new IOException(
            "profile '"
                + asked
                + "' has no static access key; run 'aws configure export-credentials --profile "
                + asked
                + " --format env' to get environment variables instead");
      }
      return new Profile(ofFiles, first(kept.get("region"), region));
    }
    return new Profile(
        ofVariables != null ? ofVariables : ofFiles, first(region, kept.get("region")));
  }

  private static @Nullable String first(@Nullable String one, @Nullable String other) {
    return one != null && !one.isBlank() ? one : other;
  }

  private static @Nullable Credentials credentials(
      Map<String, String> from, String id, String secret, String token) {
    String key = from.getOrDefault(id, "");
    String hidden = from.getOrDefault(secret, "");
    return key.isEmpty() || hidden.isEmpty() ? null : new Credentials(key, hidden, from.get(token));
  }

  private static @Nullable Path file(
      Map<String, String> variables, String variable, String home, String usual) {
    String named = variables.getOrDefault(variable, "");
    if (!named.isEmpty()) {
      return named.startsWith("~/") && !home.isEmpty()
          ? Path.of(home, named.substring(1))
          : Path.of(named);
    }
    return home.isEmpty() ? null : Path.of(home, ".aws", usual);
  }

  /// Adds a profile's properties to `into`.
  ///
  /// @return whether the file contains the profile
  private static boolean read(@Nullable Path file, String profile, Map<String, String> into)
      throws IOException {
    if (file == null) {
      return false;
    }
    String text;
    try {
      text = SavedText.of(Files.readAllBytes(file)).text();
    } catch (NoSuchFileException _) {
      return false;
    }
    boolean isThere = false;
    boolean isOurs = false;
    for (String line : text.lines().map(String::strip).toList()) {
      int equals = line.indexOf('=');
      if (line.startsWith("[")) {
        String section = line.replaceAll("[\\[\\]]", "").strip();
        isOurs = section.equals(profile) || section.equals("profile " + profile);
        isThere |= isOurs;
      } else if (isOurs && equals > 0 && !line.startsWith("#")) {
        into.put(line.substring(0, equals).strip(), line.substring(equals + 1).strip());
      }
    }
    return isThere;
  }
}
