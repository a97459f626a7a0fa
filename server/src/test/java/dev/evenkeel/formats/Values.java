package dev.evenkeel.formats;

import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.engine.rpc.FrameSamples;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collection;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Inspects decoded values through reflection, so that a new field needs no test code.
final class Values {
  /// Fields that are computed from other fields.
  private static final Set<String> DERIVED =
      Set.of(
          "Partitioning.count",
          "Partitioning.lookup",
          "Partitioning.ranges",
          "Update.tree",
          "ApiException.complete");

  private static final ClassValue<List<Field>> FIELDS =
      new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
          List<Field> fields =
              Stream.of(type.getDeclaredFields())
                  .filter(field -> !Modifier.isStatic(field.getModifiers()))
                  .filter(field -> !DERIVED.contains(name(type) + "." + field.getName()))
                  .toList();
          fields.forEach(field -> field.setAccessible(true));
          return fields;
        }
      };

  private Values() {}

  static boolean isOwn(Class<?> type) {
    return type.getName().startsWith("dev.evenkeel.");
  }

  static List<Field> fields(Class<?> type) {
    return FIELDS.get(type);
  }

  /// Returns the fields that are not null, zero, false or empty. Older bytes decode to such a
  /// default in a field that was added later.
  static Map<Field, Object> fieldsInUse(Object value) {
    Map<Field, Object> used = new LinkedHashMap<>();
    for (Field field : fields(value.getClass())) {
      Object content = Internals.get(field, value);
      if (content != null && !isDefault(content)) {
        used.put(field, content);
      }
    }
    return used;
  }

  private static boolean isDefault(Object value) {
    return switch (value) {
      case Number number -> number.doubleValue() == 0;
      case Boolean flag -> !flag;
      case String text -> text.isEmpty();
      case Collection<?> elements -> elements.isEmpty();
      case Map<?, ?> map -> map.isEmpty();
      case AttributeValue.Bytes bytes -> bytes.length() == 0;
      default -> value.getClass().isArray() && Array.getLength(value) == 0;
    };
  }

  /// Returns the value as one line of text.
  static String describe(@Nullable Object value) {
    return switch (value) {
      case null -> "null";
      case String text -> '"' + text.replace("\n", "\\n") + '"';
      case byte[] bytes -> "0x" + HexFormat.of().formatHex(bytes);
      case float[] floats -> Arrays.toString(floats);
      case ByteBuffer buffer -> describe(FrameSamples.bytes(buffer));
      case long[] numbers -> Arrays.toString(numbers);
      case AttributeValue.Bytes bytes -> describe(bytes.array());
      case Enum<?> constant -> constant.name();
      case BinaryItem item -> describe(item.toMap());
      case Sample nested -> nested.format() + " " + describe(nested.bytes());
      case ApiException error ->
          describe(Arrays.asList(error.kind(), error.getMessage(), error.members()));
      case Set<?> set -> set.stream().map(Values::describe).sorted().toList().toString();
      case Collection<?> list -> list.stream().map(Values::describe).toList().toString();
      case Map<?, ?> map ->
          map.entrySet().stream()
              .map(entry -> entry.getKey() + ": " + describe(entry.getValue()))
              .sorted()
              .collect(Collectors.joining(", ", "{", "}"));
      case Object own when isOwn(own.getClass()) -> describeFields(own);
      default -> value.toString();
    };
  }

  private static String describeFields(Object value) {
    boolean hasNames = fields(value.getClass()).size() > 1;
    return fieldsInUse(value).entrySet().stream()
        .map(each -> (hasNames ? each.getKey().getName() + "=" : "") + describe(each.getValue()))
        .collect(Collectors.joining(", ", value.getClass().getSimpleName() + "(", ")"));
  }

  /// Returns the class name with its enclosing classes, but without its package.
  static String name(Class<?> type) {
    return type.getName().substring(type.getPackageName().length() + 1).replace('$', '.');
  }
}
