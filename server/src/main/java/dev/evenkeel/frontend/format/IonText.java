package dev.evenkeel.frontend.format;

import com.amazon.ion.IonReader;
import com.amazon.ion.system.IonReaderBuilder;
import dev.evenkeel.data.model.ApiException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/// Parses the records of one object of Ion text, in order.
final class IonText {
  private static final IonReaderBuilder READERS = IonReaderBuilder.standard().immutable();
  private static final Pattern SYMBOL_ID = Pattern.compile("\\$\\d");
  private static final int SYMBOL_CHARS_MAX = 64 << 10;

  /// Digits after `$` are not a number, and shortening them could turn a name into a symbol ID.
  private static final Pattern LONG_DIGITS =
      Pattern.compile("(?<![$0-9a-fA-F_])[0-9a-fA-F_]{1000,}+");

  private static final int SHORTENED_DIGITS = 200;
  private static final int KEPT_DIGITS = 8;

  /// The symbol tables since the last version marker. Unusable if longer than the limit.
  private final StringBuilder symbols = new StringBuilder();

  /// Returns the record's item, or none for a version marker or a symbol table.
  ///
  /// @throws ApiException if the record is malformed
  List<ItemRecord> parse(String record) {
    if (record.equals("$ion_1_0")) {
      symbols.setLength(0);
      return List.of();
    }
    boolean hasRoom = symbols.length() <= SYMBOL_CHARS_MAX;
    String text =
        hasRoom && !symbols.isEmpty() && SYMBOL_ID.matcher(record).find()
            ? symbols + record
            : record;
    // A malformed table is kept too, so that its IDs do not resolve to the names of an earlier one.
    boolean isTable = record.startsWith("$ion_symbol_table");
    try {
      // Parsing a huge number takes quadratic time. Shortened, it fails at once, while text and
      // Base64 stay valid.
      String shortened = LONG_DIGITS.matcher(text).replaceAll(run -> shorten(run.group()));
      if (shortened.length() < text.length()) {
        items(shortened);
      }
      List<ItemRecord> items = items(text);
      isTable = items.isEmpty();
      return items;
    } finally {
      if (isTable && hasRoom) {
        symbols.append(record).append('\n');
      }
    }
  }

  /// Returns digits that are too many for a number. Names stay valid and distinct, and Base64 keeps
  /// its padding.
  private static String shorten(String digits) {
    return digits.substring(0, KEPT_DIGITS)
        + "1".repeat(SHORTENED_DIGITS)
        + String.format(Locale.ROOT, "%012d", Integer.toUnsignedLong(digits.hashCode()))
        + digits.substring(digits.length() - KEPT_DIGITS - digits.length() % 4);
  }

  private static List<ItemRecord> items(String text) {
    try (IonReader in = READERS.build(text)) {
      List<ItemRecord> items = new ArrayList<>(1);
      while (in.next() != null) {
        items.add(IonItem.read(in));
      }
      return items;
    } catch (ApiException e) {
      throw e;
    } catch (IOException | RuntimeException e) {
      // For malformed text, the library throws more than its own exception.
      throw ApiException.validation("invalid Ion: " + e.getMessage());
    } catch (StackOverflowError _) {
      // The library skips unknown parts of a symbol table recursively.
      throw ApiException.validation("invalid Ion: a symbol table is nested too deeply");
    }
  }
}
