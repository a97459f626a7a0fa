package dev.evenkeel.config;

import java.io.File;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A setting's raw value together with its source, which error messages name.
public record SettingValue(String source, String value) {
  /// The default of a [#rate], which leaves about 90% of the machine for requests.
  static final String DEFAULT_RATE = 4 * Runtime.getRuntime().availableProcessors() + "MB";

  /// A Windows path: one with a drive letter, or a UNC path.
  private static final Pattern WINDOWS_PATH =
      Pattern.compile("([A-Za-z]):[\\\\/]+(.*)|\\\\\\\\[^\\\\].*", Pattern.DOTALL);

  /// The start of a path that a shell would have expanded.
  private static final Pattern UNEXPANDED = Pattern.compile("~|\\$[{A-Za-z_]|%\\w+%");

  private static final Pattern SIZE =
      Pattern.compile("([0-9]{1,18}) ?([KMGT]?)(?:i?B)?", Pattern.CASE_INSENSITIVE);

  private static final Pattern DURATION = Pattern.compile("([0-9]{1,6}) ?([smhd])");
  private static final Pattern LONG_DURATION = Pattern.compile("([0-9]{1,4}) ?(w|mo|y)");

  /// Returns other text with the same source.
  SettingValue part(String text) {
    return new SettingValue(source, text);
  }

  /// Returns the entries of a comma-separated list that are not blank.
  List<SettingValue> entries() {
    return Stream.of(value.split(",", -1))
        .filter(each -> !each.isBlank())
        .map(each -> part(each.strip()))
        .toList();
  }

  /// Parses the [#entries].
  <T> List<T> each(SettingKey.Parser<T> parser) throws CommandException {
    List<T> parsed = new ArrayList<>();
    for (SettingValue entry : entries()) {
      parsed.add(parser.parse(entry));
    }
    return parsed;
  }

  /// Like [#each], but also passes blank entries to the parser, which rejects them.
  <T> List<T> all(SettingKey.Parser<T> parser) throws CommandException {
    List<T> parsed = new ArrayList<>();
    for (String entry : value.split(",", -1)) {
      parsed.add(parser.parse(part(entry.strip())));
    }
    return parsed;
  }

  /// Returns the choice whose `toString` is the value.
  <T> T oneOf(T first, T second) throws CommandException {
    return matching(first + "|" + second, first + " or " + second).equals(first.toString())
        ? first
        : second;
  }

  String nonEmpty() throws CommandException {
    if (value.isEmpty()) {
      throw error(" is empty");
    }
    return value;
  }

  int integer(int max) throws CommandException {
    @Nullable Integer number = value.matches("[0-9]{1,9}") ? Integer.valueOf(value) : null;
    if (number == null || number > max) {
      throw invalid("a number from 0 to " + max);
    }
    return number;
  }

  /// Parses a size such as `10GB`, `500 mb`, `1g` or a plain number of bytes.
  long bytes() throws CommandException {
    Matcher size = SIZE.matcher(value.strip());
    if (!size.matches()) {
      throw invalid("a size such as 10GB or 500MB");
    }
    int shift = 10 * " KMGT".indexOf((size.group(2) + " ").toUpperCase(Locale.ROOT).charAt(0));
    long number = Long.parseLong(size.group(1));
    if (number > Long.MAX_VALUE >> shift) {
      throw invalid("a supported size (too large)");
    }
    return number << shift;
  }

  /// @param described the minimum as the error message states it
  long bytesAtLeast(long min, String described) throws CommandException {
    long bytes = bytes();
    if (bytes < min) {
      throw error(": must be at least " + described);
    }
    return bytes;
  }

  /// Parses a number of bytes per second.
  long rate() throws CommandException {
    return bytesAtLeast(1 << 20, "1 MB per second");
  }

  /// Parses a whole number of milliseconds or seconds.
  Duration latency() throws CommandException {
    long number =
        Long.parseLong(
            matching("[0-9]{1,6} ?m?s", "a time such as 25ms or 2s").replaceAll("\\D", ""));
    return value.endsWith("ms") ? Duration.ofMillis(number) : Duration.ofSeconds(number);
  }

  /// Parses a whole number of seconds, minutes, hours or days, such as `24h`. Zero needs no unit.
  public Duration duration() throws CommandException {
    Matcher duration =
        DURATION.matcher(value.equals("0") ? "0s" : value.strip().toLowerCase(Locale.ROOT));
    if (!duration.matches()) {
      throw invalid("a duration such as 30m, 24h or 7d");
    }
    long number = Long.parseLong(duration.group(1));
    return switch (duration.group(2)) {
      case "s" -> Duration.ofSeconds(number);
      case "m" -> Duration.ofMinutes(number);
      case "h" -> Duration.ofHours(number);
      default -> Duration.ofDays(number);
    };
  }

  Duration durationUpTo(int days) throws CommandException {
    Duration duration = duration();
    if (duration.compareTo(Duration.ofDays(days)) > 0) {
      throw error(": must be at most " + days + "d");
    }
    return duration;
  }

  /// Parses a [#duration], or a number of weeks, months or years. A month has 31 days and a year
  /// 366, so that a retention never ends before the calendar says.
  public Duration retention() throws CommandException {
    if (value.strip().matches("[0-9]+ ?M")) {
      throw invalid("a duration with a clear unit: use mo for months, or m for minutes");
    }
    String text = value.strip().toLowerCase(Locale.ROOT);
    Matcher retention = LONG_DURATION.matcher(text);
    if (!retention.matches()) {
      if (!text.equals("0") && !DURATION.matcher(text).matches()) {
        throw invalid("a duration such as 12h, 30d, 4w, 6mo or 1y");
      }
      return duration();
    }
    return Duration.ofDays(
        Long.parseLong(retention.group(1))
            * switch (retention.group(2)) {
              case "w" -> 7;
              case "mo" -> 31;
              default -> 366;
            });
  }

  boolean bool() throws CommandException {
    return switch (value.toLowerCase(Locale.ROOT)) {
      case "true" -> true;
      case "false" -> false;
      default -> throw invalid("true or false");
    };
  }

  String matching(String regex, String expected) throws CommandException {
    if (!value.matches(regex)) {
      throw invalid(expected);
    }
    return value;
  }

  /// Parses an HTTP URL. The error does not repeat it, because it may contain a secret.
  public URI url() throws CommandException {
    @Nullable URI url = httpUrl(value.strip());
    if (url != null) {
      return url;
    }
    throw error(": expected a URL that begins with http:// or https://");
  }

  /// Parses the URL of a DynamoDB endpoint.
  public URI endpoint() throws CommandException {
    SettingValue trimmed = part(value.strip().replaceFirst("/+$", ""));
    trimmed.matching(
        "https?://[^/?#@]+", "a URL without a path, such as https://db.example.com:8000");
    return trimmed.url();
  }

  /// Parses the URL of an object store. The error does not repeat it either.
  URI storeUrl() throws CommandException {
    @Nullable URI url = httpUrl(value);
    if (url != null
        && url.getRawUserInfo() == null
        && url.getRawQuery() == null
        && url.getRawFragment() == null) {
      return url;
    }
    throw error(
        " is not a valid server URL (https://host or http://host:port, without credentials)");
  }

  private static @Nullable URI httpUrl(String text) {
    try {
      URI url = new URI(text);
      boolean isHttp = Set.of("http", "https").contains(String.valueOf(url.getScheme()));
      return isHttp && url.getHost() != null && url.getPort() <= MemberSettings.PORT_MAX
          ? url
          : null;
    } catch (URISyntaxException _) {
      return null;
    }
  }

  /// Returns the value as a path, with a leading `~` expanded to the home directory.
  public Path path() throws CommandException {
    Matcher windowsPath = WINDOWS_PATH.matcher(nonEmpty());
    if (File.separatorChar == '/' && windowsPath.matches()) {
      throw invalid("a valid path on this system (it is a Windows path)" + wslHint(windowsPath));
    }
    try {
      return UNEXPANDED.matcher(value).lookingAt() ? expanded() : Path.of(value);
    } catch (InvalidPathException e) {
      throw invalid("a valid path (" + e.getReason() + ")");
    }
  }

  /// No shell expands a configuration file or `--flag=~/x`. Taken literally, such a value would
  /// create a directory named `~` or `$HOME`.
  private Path expanded() throws CommandException {

    if (!value.equals("~") && !value.startsWith("~/")) {
      String literal = "write ./" + value + " for a path with exactly this name";
      throw error(": cannot expand '" + value + "'; use an absolute path or ~/, or " + literal);
    }

    String home = System.getenv().getOrDefault("HOME", System.getProperty("user.home"));
    if (!Path.of(home).isAbsolute()) {
      throw error(": cannot expand '" + value + "' because HOME is not set");
    }
    return Path.of(home, value.substring(1));
  }

  /// Returns a hint with the equivalent path under WSL.
  private static String wslHint(Matcher windowsPath) {
    String drive = windowsPath.group(1);
    return drive == null
        ? ""
        : "; under WSL, use /mnt/"
            + drive.toLowerCase(Locale.ROOT)
            + "/"
            + windowsPath.group(2).replaceAll("[\\\\/]+", "/");
  }

  CommandException invalid(String expected) {
    return error(": '" + value + "' is not " + expected);
  }

  /// Returns a usage error whose message is the source, followed by the reason.
  CommandException error(String reason) {
    return CommandException.usage(source + reason);
  }
}
