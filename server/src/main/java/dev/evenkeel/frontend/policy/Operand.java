package dev.evenkeel.frontend.policy;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.InetAddress;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/// One of the values in a condition, together with the comparison that its operator defines.
@FunctionalInterface
interface Operand {
  /// Whether a value from the request matches. A value of the wrong type does not.
  boolean matches(String value, Context context);

  /// @param operator a positive operator without a set prefix or `IfExists`
  static Operand parse(String operator, String text, boolean hasVariables)
      throws InvalidPolicyException {
    if (operator.startsWith("Numeric")) {
      return ordered(operator, "Numeric", text, Operand::number);
    }
    if (operator.startsWith("Date")) {
      return ordered(operator, "Date", text, Operand::time);
    }
    Template template = Template.parse(text, hasVariables);
    return switch (operator) {
      case "StringEquals", "BinaryEquals" ->
          (value, context) -> value.equals(template.text(context));
      case "StringEqualsIgnoreCase" ->
          (value, context) -> value.equalsIgnoreCase(template.text(context));
      case "StringLike" -> pattern(template, Glob::matches);
      case "ArnEquals", "ArnLike" -> pattern(template, Glob::matchesArn);
      case "Bool", "Null" -> {
        if (!text.equalsIgnoreCase("true") && !text.equalsIgnoreCase("false")) {
          throw invalid(operator, text);
        }
        yield (value, _) -> value.equalsIgnoreCase(text);
      }
      case "IpAddress" -> network(text);
      default -> throw unknown(operator);
    };
  }

  private static Operand pattern(Template template, BiPredicate<Glob, String> matcher) {
    return (value, context) -> {
      @Nullable Glob glob = template.glob(context);
      return glob != null && matcher.test(glob, value);
    };
  }

  private static <T extends Comparable<T>> Operand ordered(
      String operator, String type, String text, Function<String, @Nullable T> parser)
      throws InvalidPolicyException {
    IntPredicate holds =
        switch (operator.substring(type.length())) {
          case "Equals" -> order -> order == 0;
          case "LessThan" -> order -> order < 0;
          case "LessThanEquals" -> order -> order <= 0;
          case "GreaterThan" -> order -> order > 0;
          case "GreaterThanEquals" -> order -> order >= 0;
          default -> throw unknown(operator);
        };
    @Nullable T bound = parser.apply(text);
    if (bound == null) {
      throw invalid(operator, text);
    }
    return (value, _) -> {
      @Nullable T parsed = parser.apply(value);
      return parsed != null && holds.test(parsed.compareTo(bound));
    };
  }

  private static @Nullable BigDecimal number(String text) {
    try {
      // Parsing takes quadratic time, and no number in DynamoDB is longer.
      return text.length() > 200 ? null : new BigDecimal(text);
    } catch (NumberFormatException _) {
      return null;
    }
  }

  /// Parses an ISO 8601 date or time, or a number of seconds since the epoch.
  private static @Nullable Instant time(String text) {
    try {
      if (text.indexOf('-') < 0) {
        return Instant.ofEpochSecond(Long.parseLong(text));
      }
      return OffsetDateTime.parse(text.indexOf('T') < 0 ? text + "T00:00Z" : text).toInstant();
    } catch (DateTimeException | NumberFormatException _) {
      return null;
    }
  }

  private static Operand network(String cidr) throws InvalidPolicyException {
    String[] parts = cidr.split("/", 2);
    byte[] network = address(parts[0]);
    int all = network.length * Byte.SIZE;
    int bits =
        parts.length == 1 ? all : parts[1].matches("\\d{1,3}") ? Integer.parseInt(parts[1]) : -1;
    if (all == 0 || bits < 0 || bits > all) {
      throw invalid("IpAddress", cidr);
    }
    BigInteger prefix = new BigInteger(1, network).shiftRight(all - bits);
    return (value, _) -> {
      byte[] address = address(value);
      return address.length == network.length
          && new BigInteger(1, address).shiftRight(all - bits).equals(prefix);
    };
  }

  /// Returns no bytes if the text is not an IP address.
  private static byte[] address(String text) {
    try {
      return InetAddress.ofLiteral(text).getAddress();
    } catch (IllegalArgumentException _) {
      return new byte[0];
    }
  }

  private static InvalidPolicyException unknown(String operator) {
    return new InvalidPolicyException("Unsupported condition operator: " + operator);
  }

  private static InvalidPolicyException invalid(String operator, String text) {
    return new InvalidPolicyException("Invalid value for " + operator + ": " + text);
  }
}
