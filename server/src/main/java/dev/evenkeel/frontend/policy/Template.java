package dev.evenkeel.frontend.policy;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A resource or a condition value, which may contain policy variables such as `${aws:username}`.
/// Wildcards in a variable's value are ordinary characters.
final class Template {
  private static final Pattern VARIABLE =
      Pattern.compile("\\$\\{(?:([*?$])|([^,}]+?)(?:, ?'([^'}]*)')?)}");

  private sealed interface Part {}

  private record Fixed(String text, Glob glob) implements Part {}

  private record Variable(ConditionKey key, @Nullable String fallback) implements Part {
    @Nullable String value(Context context) {
      Collection<String> values = context.values(key);
      return values.size() == 1 ? values.iterator().next() : values.isEmpty() ? fallback : null;
    }
  }

  private final String source;
  private final List<Part> parts;

  private Template(String source, List<Part> parts) {
    this.source = source;
    this.parts = parts;
  }

  /// @param hasVariables whether the policy's language version has variables
  static Template parse(String text, boolean hasVariables) throws InvalidPolicyException {
    List<Part> parts = new ArrayList<>();
    int from = 0;
    for (int start = text.indexOf("${");
        hasVariables && start >= 0;
        start = text.indexOf("${", from)) {
      Matcher variable = VARIABLE.matcher(text).region(start, text.length());
      if (!variable.lookingAt()) {
        throw new InvalidPolicyException("Invalid policy variable in " + text);
      }
      if (start > from) {
        parts.add(pattern(text.substring(from, start)));
      }
      @Nullable String escaped = variable.group(1);
      parts.add(
          escaped != null
              ? new Fixed(escaped, Glob.literal(escaped))
              : new Variable(key(variable.group(2).strip()), variable.group(3)));
      from = variable.end();
    }
    if (from < text.length() || parts.isEmpty()) {
      parts.add(pattern(text.substring(from)));
    }
    return new Template(text, List.copyOf(parts));
  }

  private static Fixed pattern(String text) {
    return new Fixed(text, Glob.of(text));
  }

  private static ConditionKey key(String name) throws InvalidPolicyException {
    @Nullable ConditionKey key = ConditionKey.parse(name);
    if (key == null || !key.kind().isVariable()) {
      throw new InvalidPolicyException("Unsupported policy variable: " + name);
    }
    return key;
  }

  /// Returns null if a variable has no value.
  @Nullable String text(Context context) {
    String text = "";
    for (Part part : parts) {
      @Nullable String next =
          switch (part) {
            case Fixed fixed -> fixed.text;
            case Variable variable -> variable.value(context);
          };
      if (next == null) {
        return null;
      }
      text = text.isEmpty() ? next : text + next;
    }
    return text;
  }

  /// Returns null if a variable has no value.
  @Nullable Glob glob(Context context) {
    if (parts.size() == 1 && parts.getFirst() instanceof Fixed fixed) {
      return fixed.glob;
    }
    List<Glob> globs = new ArrayList<>(parts.size());
    for (Part part : parts) {
      switch (part) {
        case Fixed fixed -> globs.add(fixed.glob);
        case Variable variable -> {
          @Nullable String value = variable.value(context);
          if (value == null) {
            return null;
          }
          globs.add(Glob.literal(value));
        }
      }
    }
    return Glob.concat(globs);
  }

  /// Returns the text as written.
  String source() {
    return source;
  }
}
