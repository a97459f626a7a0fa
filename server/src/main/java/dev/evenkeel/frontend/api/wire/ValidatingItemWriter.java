package dev.evenkeel.frontend.api.wire;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Comparator.comparing;
import static java.util.Comparator.naturalOrder;

import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.ItemWriter;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.Numbers;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.io.JsonStringEncoder;

/// Builds an item during parsing, and stops writing at the first validation error. The error is
/// deferred so that the rest of the input can still be checked for JSON type errors, which take
/// precedence.
final class ValidatingItemWriter {
  private static final String INVALID = "One or more parameter values were invalid: ";

  private final ItemWriter writer;
  private final Function<String, BigDecimal> numberParser;
  private @Nullable ApiException problem;

  private int reportedBytes;

  /// False once the value shows that only AWS's older layer can read it; see [ItemValidation].
  private boolean isRegular = true;

  /// Collects numbers as spelled in the request; null if not needed.
  private final @Nullable List<String> numbers;

  ValidatingItemWriter() {
    this(null);
  }

  /// @param numbers receives the numbers as spelled in the request
  ValidatingItemWriter(@Nullable List<String> numbers) {
    this(new ItemWriter(), Numbers::parse, numbers);
  }

  private ValidatingItemWriter(
      ItemWriter writer,
      Function<String, BigDecimal> numberParser,
      @Nullable List<String> numbers) {
    this.writer = writer;
    this.numberParser = numberParser;
    this.numbers = numbers;
  }

  /// Creates a writer for ExpressionAttributeValues.
  static ValidatingItemWriter forSubstitutions() {
    return new ValidatingItemWriter(ItemWriter.forSubstitutions(), Numbers::parse, null);
  }

  /// Creates a writer for a PartiQL parameter.
  static ValidatingItemWriter forParameter() {
    return new ValidatingItemWriter(ItemWriter.forSubstitutions(), Numbers::parseParameter, null);
  }

  /// @param error a ValidationException; only the first is kept
  void reject(ApiException error) {
    if (error.kind() != ApiException.Kind.VALIDATION) {
      throw error;
    }
    if (problem == null) {
      problem = error;
    }
  }

  void reject(String text) {
    reject(ApiException.validation(text));
  }

  /// Rejects a value that AWS's newer layer cannot read.
  void rejectIrregular(String text) {
    reject(text);
    isRegular = false;
  }

  /// Records a level that is too deep for AWS's newer layer. The writer has already rejected it.
  void onExtremeNesting() {
    isRegular = false;
  }

  boolean hasProblem() {
    return problem != null;
  }

  /// Adds the context that only AWS's older layer gives to an error.
  void explainIfIrregular(String prefix, String suffix) {
    if (problem != null && !isRegular) {
      problem = ApiException.validation(prefix + problem.getMessage() + suffix);
    }
  }

  /// Starts a top-level attribute. AWS's older layer checks these names before any value.
  void attribute(String name) {
    if (!isRegular && name.isEmpty()) {
      problem = ApiException.emptyAttributeName();
    }
    name(name);
  }

  /// @throws ApiException a ValidationException if the item is invalid, or a SerializationException
  ///   if it has a duplicate name
  BinaryItem finish() {
    if (problem != null) {
      throw isRegular ? problem : ApiException.complete(String.valueOf(problem.getMessage()));
    }
    return writer.finish();
  }

  void name(String name) {
    if (problem == null) {
      try {
        writer.name(name);
      } catch (ApiException error) {
        reject(error);
      }
    }
  }

  /// Returns how much the stored form has grown since the last call.
  int takeGrowth() {
    int growth = writer.length() - reportedBytes;
    reportedBytes += growth;
    return growth;
  }

  void string(String text) {
    write(() -> writer.string(text));
  }

  void number(String text) {
    if (numbers != null) {
      numbers.add(text);
    }
    write(() -> writer.number(numberParser.apply(text)));
  }

  void binary(byte[] blob) {
    write(() -> writer.binary(blob));
  }

  void bool(boolean value) {
    write(() -> writer.bool(value));
  }

  void nul(boolean value) {
    if (!value) {
      reject(INVALID + "Null attribute value types must have the value of true");
    }
    write(writer::nul);
  }

  void startMap() {
    write(writer::startMap);
  }

  void startList() {
    write(writer::startList);
  }

  void end() {
    write(writer::end);
  }

  void strings(List<String> elements) {
    write(writer::startStringSet);
    if (new HashSet<>(elements).size() < elements.size()) {
      List<String> shown =
          repeating(elements, comparing(each -> new AttributeValue.Bytes(each.getBytes(UTF_8))));
      reject(INVALID + "Input collection [" + quoted(shown, ", ") + "] contains duplicates.");
    }
    write(() -> elements.forEach(each -> writer.element(each.getBytes(UTF_8))));
    end();
  }

  void numbers(List<String> elements) {
    write(writer::startNumberSet);
    write(() -> {
      List<BigDecimal> numbers = new ArrayList<>(elements.size());
      elements.forEach(each -> numbers.add(numberParser.apply(each)));
      if (new HashSet<>(numbers).size() < numbers.size()) {
        throw ApiException.validation(INVALID + "Input collection contains duplicates.");
      }
      numbers.forEach(writer::element);
    });
    end();
  }

  void binaries(List<byte[]> elements) {
    write(writer::startBinarySet);
    List<AttributeValue.Bytes> bytes = elements.stream().map(AttributeValue.Bytes::new).toList();
    if (new HashSet<>(bytes).size() < bytes.size()) {
      List<String> shown =
          repeating(bytes, naturalOrder()).stream()
              .map(each -> Base64.getEncoder().encodeToString(each.array()))
              .toList();
      reject(
          INVALID + "Input collection [" + quoted(shown, ",") + "]of type BS contains duplicates.");
    }
    write(() -> elements.forEach(writer::element));
    end();
  }

  /// Orders the elements of a set with a duplicate as AWS's error message does: sorted up to the
  /// first repetition, then in their original order.
  private static <T> List<T> repeating(List<T> elements, Comparator<T> order) {
    Set<T> sorted = new TreeSet<>(order);
    int repeated = 0;
    while (sorted.add(elements.get(repeated))) {
      repeated++;
    }
    List<T> shown = new ArrayList<>(sorted);
    shown.addAll(elements.subList(repeated, elements.size()));
    return shown;
  }

  private static String quoted(List<String> texts, String between) {
    return texts.stream()
        .map(text -> '"' + new String(JsonStringEncoder.getInstance().quoteAsCharArray(text)) + '"')
        .collect(Collectors.joining(between));
  }

  private void write(Runnable step) {
    if (problem == null) {
      try {
        step.run();
      } catch (ApiException error) {
        reject(error);
      }
    }
  }
}
