package dev.evenkeel.tools.client;

import static software.amazon.awssdk.profiles.ProfileFile.Type.CONFIGURATION;
import static software.amazon.awssdk.profiles.ProfileFile.Type.CREDENTIALS;

import dev.evenkeel.platform.text.StrictText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.profiles.ProfileFile;

/// Credentials and region, resolved as the AWS CLI does: from environment variables, then
/// `~/.aws/credentials`, then `~/.aws/config`.
///
/// Source: [Configuration and credential file
/// settings](https://docs.aws.amazon.com/cli/latest/userguide/cli-configure-files.html)
///
/// @param credentials the credentials, or null if none are configured
/// @param region the region, or null if none is configured
public record Profile(@Nullable Credentials credentials, @Nullable String region) {
  /// The SDK warns about sections that only the AWS CLI knows, such as `[plugins]`. A logger keeps
  /// its level only while it is referenced.
  private static final Logger SDK_LOG = Logger.getLogger(ProfileFile.class.getPackageName());

  static {
    SDK_LOG.setLevel(Level.SEVERE);
  }

  /// @param variables the environment variables
  /// @param requested the profile that the user specified, or null for the default
  /// @throws IOException if a file cannot be read or the specified profile does not exist
  public static Profile find(Map<String, String> variables, @Nullable String requested)
      throws IOException {
    String name = requested != null ? requested : variables.getOrDefault("AWS_PROFILE", "default");
    Optional<Map<String, String>> found = read(variables, name);
    if (requested != null && found.isEmpty()) {
      throw new IOException("profile '" + requested + "' not found in ~/.aws");
    }
    Map<String, String> properties = found.orElse(Map.of());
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
    return read(variables, name).orElse(Map.of());
  }

  private static Optional<Map<String, String>> read(Map<String, String> variables, String name)
      throws IOException {
    return ProfileFile.aggregator()
        .addFile(parse(file(variables, "AWS_SHARED_CREDENTIALS_FILE", "credentials"), CREDENTIALS))
        .addFile(parse(file(variables, "AWS_CONFIG_FILE", "config"), CONFIGURATION))
        .build()
        .profile(name)
        .map(profile -> profile.properties());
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
      Map<String, String> variables, String variable, String defaultName) {
    String home = variables.getOrDefault("HOME", variables.getOrDefault("USERPROFILE", ""));
    String named = variables.getOrDefault(variable, "");
    if (!named.isEmpty()) {
      return named.startsWith("~/") && !home.isEmpty()
          ? Path.of(home, named.substring(1))
          : Path.of(named);
    }
    return home.isEmpty() ? null : Path.of(home, ".aws", defaultName);
  }

  private static ProfileFile parse(@Nullable Path file, ProfileFile.Type type) throws IOException {
    String text =
        file == null || !Files.exists(file)
            ? ""
            : StrictText.decode(file.toString(), Files.readAllBytes(file));
    try {
      return ProfileFile.builder().type(type).content(text).build();
    } catch (IllegalArgumentException e) {
      throw new IOException("cannot parse " + file + ": " + e.getMessage(), e);
    }
  }
}
