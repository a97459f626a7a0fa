package dev.evenkeel.config;

import java.net.URI;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// An entry of `--restore-sources`. A bucket can have options, as in
/// `s3://bucket/prefix?region=eu-west-1&profile=standby`.
///
/// @param region the bucket's AWS region, or empty
/// @param profile the AWS profile that has the credentials, or empty for those of the process
public record RestoreSource(ArchiveLocation location, String region, String profile) {
  private static final Pattern OPTION = Pattern.compile("(region|profile)=[\\w.@+-]+|endpoint=.+");

  /// Errors omit the options, because a mistaken one may be a secret.
  static RestoreSource parse(SettingValue entry) throws CommandException {
    String[] parts =
        entry.value().startsWith("s3:")
            ? entry.value().split("[?&]", -1)
            : new String[] {entry.value()};
    ArchiveLocation location = BackupSettings.location(entry.part(parts[0]));
    Map<String, String> options = new HashMap<>();
    for (int i = 1; i < parts.length; i++) {
      String[] option = parts[i].split("=", 2);
      if (!OPTION.matcher(parts[i]).matches() || options.put(option[0], option[1]) != null) {
        throw entry.error(
            ": option "
                + i
                + " of "
                + parts[0]
                + " is invalid; use region=NAME, profile=NAME and endpoint=URL, each at most once");
      }
    }
    RestoreSource source =
        new RestoreSource(
            location, options.getOrDefault("region", ""), options.getOrDefault("profile", ""));
    @Nullable String endpoint = options.get("endpoint");
    return endpoint == null
        ? source
        : source.orAt(
            new SettingValue(entry.source() + ": the endpoint of " + parts[0], endpoint)
                .storeUrl());
  }

  /// Gives an endpoint to a bucket that has none.
  RestoreSource orAt(URI endpoint) {
    return location instanceof ArchiveLocation.Bucket bucket && bucket.endpoint() == null
        ? new RestoreSource(
            new ArchiveLocation.Bucket(bucket.name(), bucket.prefix(), endpoint), region, profile)
        : this;
  }
}
