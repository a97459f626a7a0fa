package dev.evenkeel.data.model;

import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.IntPredicate;
import java.util.function.Predicate;

/// An AWS cron expression, which selects minutes using six space-separated fields.
///
/// | Field        | Values        | Wildcards other than `,` `-` `*` `/`                          |
/// |--------------|---------------|---------------------------------------------------------------|
/// | minutes      | 0–59          |                                                               |
/// | hours        | 0–23          |                                                               |
/// | day of month | 1–31          | `?` any, `L` last day, `15W` weekday nearest to the 15th      |
/// | month        | 1–12, JAN–DEC |                                                               |
/// | day of week  | 1–7, SUN–SAT  | `?` any, `6L` last Friday of the month, `6#2` second Friday   |
/// | year         | 1970–2199     |                                                               |
final class CronExpression {
  private static final int FIELDS = 6;
  private static final String SEPARATOR = ",";
  private static final List<String> MONTHS =
      List.of("JAN", "FEB", "MAR", "APR", "MAY", "JUN", "JUL", "AUG", "SEP", "OCT", "NOV", "DEC");
  private static final List<String> DAYS = List.of("SUN", "MON", "TUE", "WED", "THU", "FRI", "SAT");

  /// The valid values of a field.
  ///
  /// @param names the names of the values, starting at `min`; empty if they have no names
  private record Values(int min, int max, List<String> names) {
    int read(String text) {
      int name = names.indexOf(text);
      int value = name < 0 ? Integer.parseInt(text) : min + name;
      if (value < min || value > max) {
        throw new IllegalArgumentException(text + " is not between " + min + " and " + max);
      }
      return value;
    }

    /// Parses one list element: `*`, `5`, `5-9`, `20-2`, `5/10` or `5-9/2`.
    IntPredicate part(String text) {
      String[] stepped = text.split("/", 2);
      String[] range = stepped[0].split("-", 2);
      boolean isAny = stepped[0].equals("*");
      int from = isAny ? min : read(range[0]);
      int to =
          isAny || (stepped.length > 1 && range.length == 1) ? max : read(range[range.length - 1]);
      int step = stepped.length > 1 ? Integer.parseInt(stepped[1]) : 1;
      if (step < 1) {
        throw new IllegalArgumentException("invalid step " + step);
      }
      if (from > to && equals(YEARS)) {
        // Years do not repeat.
        return _ -> false;
      }
      // A range such as SAT-SUN or 20-2 continues at the field's first value.
      int count = max - min + 1;
      return value ->
          value >= min
              && value <= max
              && Math.floorMod(value - from, count) <= Math.floorMod(to - from, count)
              && Math.floorMod(value - from, count) % step == 0;
    }

    IntPredicate parts(String text) {
      IntPredicate any = _ -> false;
      for (String part : text.split(SEPARATOR, -1)) {
        any = any.or(part(part));
      }
      return any;
    }
  }

  private static final Values DAY_OF_MONTH = new Values(1, 31, List.of());
  private static final Values YEARS = new Values(1970, 2199, List.of());
  private static final Values DAY_OF_WEEK = new Values(1, 7, DAYS);

  private final List<Predicate<LocalDateTime>> fields;

  private CronExpression(List<Predicate<LocalDateTime>> fields) {
    this.fields = fields;
  }

  /// @throws IllegalArgumentException if the text is not a valid cron expression
  static CronExpression parse(String text) {
    String[] given = text.strip().toUpperCase(Locale.ROOT).split("\\s+", -1);
    if (given.length != FIELDS) {
      throw new IllegalArgumentException("a cron expression must have " + FIELDS + " fields");
    }
    if (isFixed(given[2]) && isFixed(given[4])) {
      throw new IllegalArgumentException("either day-of-month or day-of-week must be ?");
    }
    IntPredicate minutes = new Values(0, 59, List.of()).parts(given[0]);
    IntPredicate hours = new Values(0, 23, List.of()).parts(given[1]);
    IntPredicate months = new Values(1, 12, MONTHS).parts(given[3]);
    IntPredicate years = YEARS.parts(given[5]);
    List<Predicate<LocalDateTime>> fields = new ArrayList<>();
    fields.add(time -> minutes.test(time.getMinute()));
    fields.add(time -> hours.test(time.getHour()));
    fields.add(time -> months.test(time.getMonthValue()));
    fields.add(time -> years.test(time.getYear()));
    fields.add(days(given[2], CronExpression::dayOfMonth));
    fields.add(days(given[4], CronExpression::dayOfWeek));
    return new CronExpression(fields);
  }

  boolean includes(LocalDateTime minute) {
    return fields.stream().allMatch(field -> field.test(minute));
  }

  private static boolean isFixed(String days) {
    return !days.equals("?") && !days.equals("*");
  }

  /// Parses one list element of a day field.
  private interface DayReader {
    Predicate<LocalDate> read(String part);
  }

  private static Predicate<LocalDateTime> days(String text, DayReader reader) {
    if (!isFixed(text)) {
      return _ -> true;
    }
    Predicate<LocalDate> any = _ -> false;
    for (String part : text.split(SEPARATOR, -1)) {
      any = any.or(reader.read(part));
    }
    Predicate<LocalDate> all = any;
    return time -> all.test(time.toLocalDate());
  }

  private static Predicate<LocalDate> dayOfMonth(String part) {
    if (part.equals("L")) {
      return date -> date.getDayOfMonth() == date.lengthOfMonth();
    }
    if (part.equals("LW")) {
      return date -> date.equals(weekdayNearest(date.withDayOfMonth(date.lengthOfMonth())));
    }
    if (part.endsWith("W")) {
      int day = DAY_OF_MONTH.read(part.substring(0, part.length() - 1));
      return date ->
          day <= date.lengthOfMonth() && date.equals(weekdayNearest(date.withDayOfMonth(day)));
    }
    IntPredicate days = DAY_OF_MONTH.part(part);
    return date -> days.test(date.getDayOfMonth());
  }

  /// Returns the nearest weekday within the same month.
  private static LocalDate weekdayNearest(LocalDate date) {
    int day = date.getDayOfMonth();
    if (date.getDayOfWeek() == DayOfWeek.SATURDAY) {
      return day == 1 ? date.plusDays(2) : date.minusDays(1);
    }
    if (date.getDayOfWeek() == DayOfWeek.SUNDAY) {
      return day == date.lengthOfMonth() ? date.minusDays(2) : date.plusDays(1);
    }
    return date;
  }

  private static Predicate<LocalDate> dayOfWeek(String part) {
    if (part.length() > 1 && part.endsWith("L")) {
      int day = DAY_OF_WEEK.read(part.substring(0, part.length() - 1));
      return date ->
          number(date) == day && date.getDayOfMonth() > date.lengthOfMonth() - DAYS.size();
    }
    int hash = part.indexOf('#');
    if (hash > 0) {
      int day = DAY_OF_WEEK.read(part.substring(0, hash));
      int week = Integer.parseInt(part.substring(hash + 1));
      return date -> number(date) == day && (date.getDayOfMonth() - 1) / DAYS.size() + 1 == week;
    }
    IntPredicate days = DAY_OF_WEEK.part(part.equals("L") ? "SAT" : part);
    return date -> days.test(number(date));
  }

  /// Returns the day of the week, where Sunday is 1.
  private static int number(LocalDate date) {
    return date.getDayOfWeek().getValue() % DAYS.size() + 1;
  }
}
