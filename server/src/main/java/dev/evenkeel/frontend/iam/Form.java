package dev.evenkeel.frontend.iam;

import dev.evenkeel.data.model.ApiException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The parameters of a Query request. Accessors throw a validation error for an invalid value.
final class Form {
  /// Enough for the largest policy document with every character percent-encoded.
  private static final int BYTES_MAX = 512 << 10;

  private static final int PARAMETERS_MAX = 500;
  private static final int TAGS_MAX = 50;
  private static final Pattern TAG = Pattern.compile("[\\p{L}\\p{Z}\\p{N}_.:/=+\\-@]*");

  static final Text NAME = new Text("[\\w+=,.@-]+", 1, 128);
  static final Text PRINCIPAL_NAME = new Text("[\\w+=,.@-]+", 1, 64);
  static final Text PATH = new Text("/|/[!-~&&[^*?]]+/", 1, 512);
  static final Text ARN = new Text("[!-~]+", 20, 2_048);
  static final Text DOCUMENT = new Text("[\\t\\n\\r -\\xff]+", 1, 131_072);
  static final Text DESCRIPTION = new Text("[\\t\\n\\r -~\\xa1-\\xff]*", 0, 1_000);
  static final Text TAG_KEY = new Text(TAG, 1, 128);
  static final Text TAG_VALUE = new Text(TAG, 0, 256);
  static final Text WORD = new Text("[!-~]+", 1, 1_224);

  /// The constraints on a string parameter.
  record Text(Pattern pattern, int charsMin, int charsMax) {
    Text(String pattern, int charsMin, int charsMax) {
      this(Pattern.compile(pattern), charsMin, charsMax);
    }

    /// The message omits the value, which may be a secret.
    String check(String name, String value) {
      if (value.length() < charsMin || value.length() > charsMax) {
        throw invalid(name, "have a length between " + charsMin + " and " + charsMax);
      }
      if (!pattern.matcher(value).matches()) {
        throw invalid(name, "satisfy regular expression pattern: " + pattern);
      }
      return value;
    }
  }

  private final Map<String, String> values;

  /// The parameters that the operation has accepted, for the audit log.
  private final Map<String, String> accepted = new TreeMap<>();

  private Form(Map<String, String> values) {
    this.values = values;
  }

  static Form parse(byte[] body) {
    if (body.length > BYTES_MAX) {
      throw ApiException.validation("The request exceeds " + BYTES_MAX + " bytes");
    }
    Map<String, String> values = new HashMap<>();
    String[] pairs = new String(body, StandardCharsets.UTF_8).split("&", PARAMETERS_MAX + 1);
    if (pairs.length > PARAMETERS_MAX) {
      throw ApiException.validation("The request has more than " + PARAMETERS_MAX + " parameters");
    }
    for (String pair : pairs) {
      String[] parts = pair.split("=", 2);
      if (!pair.isEmpty()
          && values.put(decode(parts[0]), parts.length == 1 ? "" : decode(parts[1])) != null) {
        throw ApiException.validation("The request has a repeated parameter");
      }
    }
    return new Form(values);
  }

  private static String decode(String text) {
    try {
      return URLDecoder.decode(text, StandardCharsets.UTF_8);
    } catch (IllegalArgumentException _) {
      throw ApiException.validation("The request has an invalid percent escape");
    }
  }

  /// Whether the request has this parameter, or a list with this name.
  boolean has(String name) {
    return values.keySet().stream()
        .anyMatch(each -> each.equals(name) || each.startsWith(name + "."));
  }

  String required(String name, Text constraints) {
    String value = secret(name, constraints);
    accepted.put(name, value);
    return value;
  }

  /// Returns a required parameter that must not be logged.
  String secret(String name, Text constraints) {
    @Nullable String value = values.get(name);
    if (value == null) {
      throw invalid(name, "not be null");
    }
    return constraints.check(name, value);
  }

  String optional(String name, Text constraints, String absent) {
    return values.containsKey(name) ? required(name, constraints) : absent;
  }

  long number(String name, long min, long max, long absent) {
    String text = optional(name, WORD, Long.toString(absent));
    long number = text.matches("\\d{1,9}") ? Long.parseLong(text) : -1;
    if (number < min || number > max) {
      throw invalid(name, "have a value between " + min + " and " + max);
    }
    return number;
  }

  boolean isTrue(String name) {
    return optional(name, WORD, "").equalsIgnoreCase("true");
  }

  /// @param field the suffix that selects a member of each element, such as `.arn`; may be empty
  List<String> list(String name, String field, Text constraints) {
    List<String> list = new ArrayList<>();
    for (int i = 1; values.containsKey(name + ".member." + i + field); i++) {
      list.add(required(name + ".member." + i + field, constraints));
    }
    return list;
  }

  List<String> tagKeys(String name, String field) {
    return list(name, field, TAG_KEY);
  }

  SortedMap<String, String> tags() {
    List<String> keys = tagKeys("Tags", ".Key");
    SortedMap<String, String> tags = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    for (int i = 0; i < keys.size(); i++) {
      String value = required("Tags.member." + (i + 1) + ".Value", TAG_VALUE);
      if (tags.put(keys.get(i), value) != null) {
        throw ApiException.validation("Duplicate tag keys found. Tag keys are case insensitive.");
      }
    }
    return checkCount(tags);
  }

  static SortedMap<String, String> checkCount(SortedMap<String, String> tags) {
    Entities.checkQuota(tags.size(), TAGS_MAX, "TagsPerEntity");
    return tags;
  }

  Map<String, String> accepted() {
    return accepted;
  }

  private static ApiException invalid(String name, String constraint) {
    String camel = Character.toLowerCase(name.charAt(0)) + name.substring(1);
    return ApiException.counted(
        List.of(
            "Value at '" + camel + "' failed to satisfy constraint: Member must " + constraint));
  }
}
