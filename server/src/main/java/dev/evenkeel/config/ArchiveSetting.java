package dev.evenkeel.config;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Parses the archive location settings.
final class ArchiveSetting {
  private static final String FILE = "file:";
  private static final String S3 = "s3:";

  /// Prefix segments must not start with a dot, because some servers store objects as files.
  private static final Pattern BUCKET =
      Pattern.compile(
          "s3://([a-z0-9][a-z0-9.-]{1,61}[a-z0-9])((?:/[A-Za-z0-9_-][A-Za-z0-9_.-]*)*)/?");

  private ArchiveSetting() {}

  /// Parses the archive location. A bucket is returned without its endpoint.
  static ArchiveLocation location(SettingValue location) throws CommandException {
    if (location.value().startsWith(S3)) {
      Matcher bucket = BUCKET.matcher(location.value());
      if (!bucket.matches()) {
        throw CommandException.usage(
            location.source()
                + ": '"
                + location.value()
                + "' is not a valid bucket URL (s3://bucket/prefix)");
      }
      String prefix = bucket.group(2);
      return new ArchiveLocation.Bucket(
          bucket.group(1), prefix.isEmpty() ? "" : prefix.substring(1), null);
    }
    if (!location.value().startsWith(FILE)) {
      throw CommandException.usage(
          location.source()
              + ": '"
              + location.value()
              + "' is neither a directory (file:/path/to/directory) nor a bucket (s3://bucket/prefix)");
    }
    SettingValue directory =
        new SettingValue(location.source(), location.value().substring(FILE.length()));
    return new ArchiveLocation.Directory(directory.path().toAbsolutePath());
  }

  /// Parses the S3 endpoint. The error omits the value, because the URL may contain a password.
  static URI endpoint(SettingValue endpoint) throws CommandException {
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
      // Falls through to the error below.
    }
    throw CommandException.usage(
        endpoint.source()
            + " is not a valid server URL (https://host or http://host:port, without"
            + " credentials)");
  }
}
