package dev.evenkeel.tools.client;

import dev.evenkeel.platform.text.StrictText;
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
  /// @param requested the profile that the user specified, or null for the default
  /// @throws IOException if a file cannot be read or the specified profile does not exist
  public static Profile find(Map<String, String> variables, @Nullable String requested)
      throws IOException {
    String name = requested != null ? requested : variables.getOrDefault("AWS_PROFILE", "default");
    Map<String, String> properties = new LinkedHashMap<>();
    boolean isKnown = readFiles(variables, name, properties);
    if (requested != null && !isKnown) {
      throw new IOException("profile '" + requested + "' not found in ~/.aws");
    }
    Credentials fromFiles =
        credentials(properties, "aws_access_key_id", "aws_secret_access_key", "aws_session_token");
    Credentials fromVariables =
        credentials(variables, "AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY", "AWS_SESSION_TOKEN");
    String region = first(variables.get("AWS_REGION"), variables.get("AWS_DEFAULT_REGION"));
    if (requested != null) {
      if (fromFiles == null) {
        throw new IOException(
            "profile '"
                + requested
                + "' has no static access key; run 'aws configure export-credentials --profile "
                + requested
                + " --format env' to get environment variables instead");
      }
      return new Profile(fromFiles, first(properties.get("region"), region));
    }
    return new Profile(
        fromVariables != null ? fromVariables : fromFiles, first(region, properties.get("region")));
  }

  /// Returns a profile's settings from both files, or an empty map if it does not exist.
  public static Map<String, String> settings(Map<String, String> variables, String name)
      throws IOException {
    Map<String, String> properties = new LinkedHashMap<>();
    readFiles(variables, name, properties);
    return properties;
  }

  /// @return whether either file contains the profile
  private static boolean readFiles(
      Map<String, String> variables, String name, Map<String, String> properties)
      throws IOException {
    String home = variables.getOrDefault("HOME", variables.getOrDefault("USERPROFILE", ""));
    boolean isConfigured =
        read(file(variables, "AWS_CONFIG_FILE", home, "config"), name, properties);
    return read(
            file(variables, "AWS_SHARED_CREDENTIALS_FILE", home, "credentials"), name, properties)
        || isConfigured;
  }

  private static @Nullable String first(@Nullable String one, @Nullable String other) {
    return one != null && !one.isBlank() ? one : other;
  }

  private static @Nullable Credentials credentials(
      Map<String, String> from, String id, String secret, String token) {
    String key = from.getOrDefault(id, "");
    String secretKey = from.getOrDefault(secret, "");
    return key.isEmpty() || secretKey.isEmpty()
        ? null
        : new Credentials(key, secretKey, from.get(token));
  }

  private static @Nullable Path file(
      Map<String, String> variables, String variable, String home, String defaultName) {
    String named = variables.getOrDefault(variable, "");
    if (!named.isEmpty()) {
      return named.startsWith("~/") && !home.isEmpty()
          ? Path.of(home, named.substring(1))
          : Path.of(named);
    }
    return home.isEmpty() ? null : Path.of(home, ".aws", defaultName);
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
      text = StrictText.decode(file.toString(), Files.readAllBytes(file));
    } catch (NoSuchFileException _) {
      return false;
    }
    boolean found = false;
    boolean inProfile = false;
    for (String line : text.lines().map(String::strip).toList()) {
      int equals = line.indexOf('=');
      if (line.startsWith("[")) {
        String section = line.replaceAll("[\\[\\]]", "").strip();
        inProfile = section.equals(profile) || section.equals("profile " + profile);
        found |= inProfile;
      } else if (inProfile && equals > 0 && !line.startsWith("#")) {
        into.put(line.substring(0, equals).strip(), line.substring(equals + 1).strip());
      }
    }
    return found;
  }
}
