package dev.evenkeel.formats;

import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.engine.paxos.Value;
import dev.evenkeel.engine.wal.LogRecord;
import dev.evenkeel.replication.partition.Command;
import java.io.IOException;
import java.lang.reflect.Field;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Everything that a reader must know to understand some samples. A term is the [Class] of a
/// decoded value, an enum constant, a [Field] that is in use, or a [mark][Decoded#mark].
public final class Terms {
  final Set<Object> all = new LinkedHashSet<>();

  /// Whether to decode the formats that a sample carries as opaque bytes.
  private final boolean isDeep;

  private final Map<String, BinaryItem> pages = new TreeMap<>();

  Terms(boolean isDeep) {
    this.isDeep = isDeep;
  }

  /// Returns the vocabulary of a cluster version: the terms of all golden samples up to that
  /// version.
  public static Terms upTo(int version) {
    Terms terms = new Terms(false);
    for (Golden golden : Golden.all()) {
      if (golden.isIgnorable() || golden.version() <= version) {
        terms.add(golden.sample());
      }
    }
    return terms;
  }

  /// Returns the names of the terms that this vocabulary is missing to read the sample and
  /// everything that is nested in it.
  public List<String> missingFor(Sample sample) {
    Terms used = new Terms(true);
    ScopedValue.where(SystemRecordSamples.LIVE_PAGES, pages).run(() -> used.add(sample));
    return used.all.stream().filter(term -> !all.contains(term)).map(Terms::name).toList();
  }

  void add(Sample sample) {
    try {
      Decoded decoded = sample.decode();
      all.addAll(decoded.marks);
      walk(decoded.value);
    } catch (IOException | RuntimeException e) {
      // No vocabulary has this term, because every golden sample decodes.
      all.add(sample.format() + ": " + e.getMessage());
    }
  }

  private void walk(@Nullable Object value) {
    switch (value) {
      case null -> {}
      case Sample nested -> addNested(nested);
      case Enum<?> constant -> all.add(constant);
      case BinaryItem item -> walk(item.toMap());
      case Collection<?> elements -> elements.forEach(this::walk);
      case Map<?, ?> map -> walk(map.values());
      case Object own when Values.isOwn(own.getClass()) -> {
        all.add(own.getClass());
        Map<Field, Object> fields = Values.fieldsInUse(own);
        all.addAll(fields.keySet());
        walk(fields.values());
        addOpaqueBytes(own);
      }
      default -> {}
    }
  }

  private void addOpaqueBytes(Object value) {
    switch (value) {
      case Value.Command(var bytes) -> addNested(new Sample("command", bytes));
      case Value.Split(_, var children) -> addNested(new Sample("split-entry", children));
      case Command.Mutation.Put(var key, var bytes) -> addNested(new Sample("stored", key, bytes));
      case LogRecord(byte kind, _, _, var payload) ->
          addNested(new Sample("log-record", new byte[] {kind}, payload));
      default -> {}
    }
  }

  private void addNested(Sample nested) {
    if (isDeep) {
      add(nested);
    }
  }

  static String name(Object term) {
    return switch (term) {
      case Class<?> type -> Values.name(type);
      case Field field -> Values.name(field.getDeclaringClass()) + "." + field.getName();
      case Enum<?> constant -> Values.name(constant.getDeclaringClass()) + "." + constant.name();
      default -> term.toString();
    };
  }
}
