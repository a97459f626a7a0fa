package dev.evenkeel.cli;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Reads where the archive is.
final class ArchiveSetting {
  private static final String FILE = "file:";
  private static final String S3 = "s3:";

  /// The parts of the prefix may not begin with a dot, since some servers keep objects as files.
  private static final Pattern BUCKET =
      Pattern.compile(
          "s3://([a-z0-9][a-z0-9.-]{1,61}[a-z0-9])((?:/[A-Za-z0-9_-][A-Za-z0-9_.-]*)*)/?");

  private ArchiveSetting() {}

  /// @param place not empty
  /// @param endpoint empty where the archive is a folder, or in AWS's own S3
  static ArchivePlace read(Setting place, Setting endpoint) throws Refusal {
    if (place.value().startsWith(S3)) {
      Matcher bucket = BUCKET.matcher(place.value());
      if (!bucket.matches()) {
        throw Refusal.misuse(
            place.place() + ": '" + place.value() + "' is not a bucket (s3://bucket/prefix)");
      }
      String prefix = bucket.group(2);
      return new ArchivePlace.Bucket(
          bucket.group(1), prefix.isEmpty() ? "" : prefix.substring(1), uri(endpoint));
    }
    refuseWithoutBucket(endpoint);
    if (!place.value().startsWith(FILE)) {
      throw Refusal.misuse(
          place.place()
              + ": '"
              + place.value()
              + "' is neither a folder (file:/path/to/folder) nor a bucket (s3://bucket/prefix)");
    }
    Setting directory = new Setting(place.place(), place.value().substring(FILE.length()));
    return new ArchivePlace.Folder(directory.path().toAbsolutePath());
  }

  static void refuseWithoutBucket(Setting endpoint) throws Refusal {
    if (!endpoint.value().isEmpty()) {
      throw Refusal.misuse(
          endpoint.place()
              + " is for an archive in a bucket; name that with --archive s3://bucket");
    }
  }

  /// What is refused is not repeated: people write passwords into addresses.
  private static @Nullable URI uri(Setting endpoint) throws Refusal {
    if (endpoint.value().isEmpty()) {
      return null;
    }
    try {
      URI uri = new URI(endpoint.value());
      String scheme = Objects.requireNonNullElse(uri.getScheme(), "");
      if (scheme.matches("https?")
          && uri.getHost() != null
          && uri.getRawUserInfo() == null
          && uri.getRawQuery() == null
          && uri.getRawFragment() == null) {
        return uri;
      }
    } catch (URISyntaxException _) {
      // Refused like others.
    }
    throw Refusal.misuse(
        endpoint.place()
            + " is not the address of a server (https://host or http://host:port, without"
            + " credentials)");
  }
}
