package dev.evenkeel.frontend.policy;

import java.util.Arrays;
import java.util.List;

/// A pattern in which `*` matches any characters and `?` matches one.
final class Glob {
  private static final int ANY = -1;
  private static final int ONE = -2;
  private static final int ARN_SEPARATORS = 5;

  /// UTF-16 code units, [#ANY] and [#ONE].
  private final int[] units;

  private Glob(int[] units) {
    this.units = units;
  }

  static Glob of(String pattern) {
    Glob glob = literal(pattern);
    Arrays.setAll(
        glob.units, i -> glob.units[i] == '*' ? ANY : glob.units[i] == '?' ? ONE : glob.units[i]);
    return glob;
  }

  /// Returns a pattern that matches only the given text.
  static Glob literal(String text) {
    int[] units = new int[text.length()];
    for (int i = 0; i < units.length; i++) {
      units[i] = text.charAt(i);
    }
    return new Glob(units);
  }

  static Glob concat(List<Glob> parts) {
    if (parts.size() == 1) {
      return parts.getFirst();
    }
    int length = 0;
    for (Glob part : parts) {
      length += part.units.length;
    }
    int[] units = new int[length];
    int at = 0;
    for (Glob part : parts) {
      System.arraycopy(part.units, 0, units, at, part.units.length);
      at += part.units.length;
    }
    return new Glob(units);
  }

  boolean matches(String text) {
    return matches(0, units.length, text, 0, text.length());
  }

  /// Matches the partition, service, region and account separately, so that a wildcard in one of
  /// them cannot extend into the resource name.
  boolean matchesArn(String arn) {
    int from = 0;
    int textFrom = 0;
    for (int separators = 0; separators < ARN_SEPARATORS; separators++) {
      int to = from;
      while (to < units.length && units[to] != ':') {
        to++;
      }
      if (to == units.length) {
        break;
      }
      int textTo = arn.indexOf(':', textFrom);
      if (textTo < 0 || !matches(from, to, arn, textFrom, textTo)) {
        return false;
      }
      from = to + 1;
      textFrom = textTo + 1;
    }
    return matches(from, units.length, arn, textFrom, arn.length());
  }

  /// Whether every ARN that begins with a prefix matches. The prefix includes the account.
  boolean matchesAllArns(String prefix) {
    return units.length > 0 && units[units.length - 1] == ANY && matchesArn(prefix);
  }

  /// Whether some ARN that begins with a prefix matches. That is so if a beginning of the pattern
  /// matches the prefix.
  boolean matchesAnyArn(String prefix) {
    int resource = 0;
    for (int at = 0, separators = 0; at < units.length && separators < ARN_SEPARATORS; at++) {
      if (units[at] == ':') {
        separators++;
        resource = at + 1;
      }
    }
    for (int end = resource; end <= units.length; end++) {
      if (new Glob(Arrays.copyOf(units, end)).matchesArn(prefix)) {
        return true;
      }
      // A star takes the rest of the prefix, so the mismatch precedes it.
      if (end > resource && units[end - 1] == ANY) {
        return false;
      }
    }
    return false;
  }

  /// After a mismatch, only the latest `*` needs to take another character. An earlier one could
  /// match nothing that the latest cannot.
  private boolean matches(int from, int to, String text, int textFrom, int textTo) {
    int at = from;
    int textAt = textFrom;
    int afterStar = -1;
    int starEnd = 0;
    while (textAt < textTo) {
      if (at < to && units[at] == ANY) {
        afterStar = ++at;
        starEnd = textAt;
        if (at == to) {
          return true;
        }
      } else if (at < to && (units[at] == ONE || units[at] == text.charAt(textAt))) {
        textAt += units[at++] == ONE ? Character.charCount(text.codePointAt(textAt)) : 1;
      } else if (afterStar >= 0) {
        at = afterStar;
        textAt = ++starEnd;
      } else {
        return false;
      }
    }
    while (at < to && units[at] == ANY) {
      at++;
    }
    return at == to;
  }
}
