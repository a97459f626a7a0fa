package dev.evenkeel.frontend.policy;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Enforces the restrictions of a stored statement that was written for an AWS account.
///
/// No request has that account, so the statement's `Deny` or exception would never apply. It is
/// therefore also read as naming this account, in any region. That never allows more than the
/// statement does as written.
final class OtherAccounts {
  /// Captures the service, the region and the account.
  static final Pattern ARN =
      Pattern.compile(
          "^arn:[^:]*:(dynamodb|iam|sts|application-autoscaling|\\*|lambda(?=:[^:]*:\\d+:event-source))"
              + ":([^:]*):(?!"
              + Principal.ACCOUNT
              + ")(\\d{12}):");

  private static final Pattern ACCOUNT_MEMBER =
      Pattern.compile("(?i)AWS|aws:(Principal|Resource)Account");

  private OtherAccounts() {}

  /// Returns the statements to enforce in place of one.
  static List<Map<?, ?>> enforced(Map<?, ?> statement) {
    boolean isDeny = "Deny".equals(statement.get("Effect"));
    Map<?, ?> own = members(statement, isDeny);
    return isDeny && !own.equals(statement) ? List.of(statement, own) : List.of(own);
  }

  /// @param isReplaced whether to replace all accounts, or only those below a negation such as
  ///   `NotResource` or `ArnNotLike`
  private static Map<?, ?> members(Map<?, ?> given, boolean isReplaced) {
    Map<String, @Nullable Object> members = new LinkedHashMap<>();
    given.forEach((key, value) -> {
      String name = String.valueOf(key);
      boolean isNegation = name.contains("Not") && (name.startsWith("Not") || value instanceof Map);
      members.put(name, value(name, value, isReplaced || isNegation));
    });
    return members;
  }

  private static @Nullable Object value(String name, @Nullable Object given, boolean isReplaced) {
    return switch (given) {
      case null -> null;
      case Map<?, ?> members -> members(members, isReplaced);
      case List<?> values -> {
        List<@Nullable Object> all = new ArrayList<>();
        values.forEach(each -> all.add(value(name, each, isReplaced)));
        yield all;
      }
      default -> isReplaced ? own(name, given) : given;
    };
  }

  private static Object own(String name, Object value) {
    String text = value.toString();
    if (text.matches("\\d{12}") && ACCOUNT_MEMBER.matcher(name).matches()) {
      return Principal.ACCOUNT;
    }
    Matcher arn = ARN.matcher(text);
    if (!arn.find()) {
      return value;
    }
    String region = arn.group(2).isEmpty() ? "" : "*";
    return String.join(
        ":", "arn:aws", arn.group(1), region, Principal.ACCOUNT, text.substring(arn.end()));
  }
}
