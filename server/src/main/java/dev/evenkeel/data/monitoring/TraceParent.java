package dev.evenkeel.data.monitoring;

import java.util.HexFormat;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The client's trace, which a request continues. IDs are in lowercase hexadecimal.
///
/// Source: [W3C Trace Context](https://www.w3.org/TR/trace-context/), [X-Ray's tracing
/// header](https://docs.aws.amazon.com/xray/latest/devguide/xray-concepts.html#xray-concepts-tracingheader)
///
/// @param spanId empty if the trace has no span yet, as after a load balancer
/// @param isSampled null if the client leaves the decision to the server
public record TraceParent(String traceId, String spanId, @Nullable Boolean isSampled) {
  private static final int CHARS_MAX = 512;

  /// A version after 00 may append fields.
  private static final Pattern W3C =
      Pattern.compile(
          "(?!ff|00.{54})[0-9a-f]{2}-(?!0{32})([0-9a-f]{32})-(?!0{16})([0-9a-f]{16})-([0-9a-f]{2})(?:-.*)?");

  private static final Pattern ROOT = field("root=1-(?!0{8}-0{24})([0-9a-f]{8})-([0-9a-f]{24})");
  private static final Pattern PARENT = field("parent=(?!0{16})([0-9a-f]{16})");
  private static final Pattern SAMPLED = field("sampled=([01])");

  private static Pattern field(String pattern) {
    return Pattern.compile("(?:^|;) *" + pattern + " *(?:;|$)");
  }

  /// Parses a `traceparent` or `X-Amzn-Trace-Id` header. Returns null if it is absent or invalid.
  public static @Nullable TraceParent parse(@Nullable String header) {
    if (header == null || header.length() > CHARS_MAX) {
      return null;
    }
    Matcher standard = W3C.matcher(header);
    if (standard.matches()) {
      return new TraceParent(
          standard.group(1),
          standard.group(2),
          (HexFormat.fromHexDigits(standard.group(3)) & 1) == 1);
    }
    String fields = header.toLowerCase(Locale.ROOT);
    Matcher root = ROOT.matcher(fields);
    Matcher parent = PARENT.matcher(fields);
    Matcher sampled = SAMPLED.matcher(fields);
    return root.find()
        ? new TraceParent(
            root.group(1) + root.group(2),
            parent.find() ? parent.group(1) : "",
            sampled.find() ? sampled.group(1).equals("1") : null)
        : null;
  }
}
