package dev.evenkeel.data.text;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;

/// Converts between records and JSON objects. A component is a string, an integer, a [BigDecimal],
/// a Boolean, another record, or a list or map of these. [JsonTree] writes a record.
///
/// A tool that took a missing member for zero would report a failing cluster as healthy. Reading
/// therefore fails unless the member's component is `@Nullable`. Unknown members are ignored.
public final class JsonRecords {
  /// The name of a member that differs from the name of its component.
  @Retention(RetentionPolicy.RUNTIME)
  @Target(ElementType.RECORD_COMPONENT)
  public @interface Named {
    String value();
  }

  private record Member(String name, boolean isOptional, Method accessor) {
    static Member of(RecordComponent component) {
      @Nullable Named named = component.getAnnotation(Named.class);
      component.getAccessor().setAccessible(true);
      return new Member(
          named == null ? component.getName() : named.value(),
          component.getAnnotatedType().isAnnotationPresent(Nullable.class),
          component.getAccessor());
    }
  }

  private static final ClassValue<List<Member>> MEMBERS =
      new ClassValue<>() {
        @Override
        protected List<Member> computeValue(Class<?> type) {
          return Stream.of(type.getRecordComponents()).map(Member::of).toList();
        }
      };

  private JsonRecords() {}

  /// Returns the components that are not null, by the names of their members.
  public static Map<String, Object> members(Record record) {
    Map<String, Object> members = new LinkedHashMap<>();
    try {
      for (Member member : MEMBERS.get(record.getClass())) {
        @Nullable Object value = member.accessor.invoke(record);
        if (value != null) {
          members.put(member.name, value);
        }
      }
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException("cannot write " + record.getClass(), e);
    }
    return members;
  }

  /// @throws SyntaxException if the text is not a JSON object, a required member is missing, or a
  ///   member has the wrong type
  public static <T> T read(Class<T> type, String json) throws SyntaxException {
    try {
      if (JsonTree.read(json) instanceof Map<?, ?> object) {
        return read(type, object);
      }
      throw new SyntaxException("expected a JSON object");
    } catch (JacksonException _) {
      throw new SyntaxException("invalid JSON");
    }
  }

  private static <T> T read(Class<T> type, Map<?, ?> object) throws SyntaxException {
    List<Member> members = MEMBERS.get(type);
    @Nullable Object[] values = new Object[members.size()];
    Class<?>[] types = new Class<?>[members.size()];
    for (int i = 0; i < values.length; i++) {
      Member member = members.get(i);
      @Nullable Object json = object.get(member.name);
      if (json == null && !member.isOptional) {
        throw new SyntaxException("member '" + member.name + "' is missing");
      }
      values[i] =
          json == null ? null : read(member.name, member.accessor.getGenericReturnType(), json);
      types[i] = member.accessor.getReturnType();
    }

    try {
      Constructor<T> constructor = type.getDeclaredConstructor(types);
      constructor.setAccessible(true);
      return constructor.newInstance(values);
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException("cannot read " + type, e);
    }
  }

  private static Object read(String name, Type type, @Nullable Object json) throws SyntaxException {
    return switch (json) {
      case String text when isAny(type, String.class) -> text;
      case Boolean bool when isAny(type, boolean.class, Boolean.class) -> bool;
      case BigDecimal number when isAny(type, BigDecimal.class) -> number;
      case BigDecimal number when isAny(type, int.class, Integer.class) ->
          Integer.valueOf(number.intValue());
      case BigDecimal number when isAny(type, long.class, Long.class) ->
          Long.valueOf(number.longValue());
      // In the status of a node of 0.6.0, a job's partition is a number.
      case BigDecimal number when isAny(type, String.class) -> number.toString();
      case Map<?, ?> object when type instanceof Class<?> record && record.isRecord() ->
          read(record, object);
      case Map<?, ?> object
          when type instanceof ParameterizedType map && isAny(map.getRawType(), Map.class) -> {
        Map<Object, Object> values = new LinkedHashMap<>();
        for (Map.Entry<?, ?> member : object.entrySet()) {
          values.put(
              member.getKey(), read(name, map.getActualTypeArguments()[1], member.getValue()));
        }
        yield values;
      }
      case List<?> elements
          when type instanceof ParameterizedType list && isAny(list.getRawType(), List.class) -> {
        List<Object> values = new ArrayList<>();
        for (Object element : elements) {
          values.add(read(name, list.getActualTypeArguments()[0], element));
        }
        yield values;
      }
      case null, default -> throw new SyntaxException("member '" + name + "' has the wrong type");
    };
  }

  private static boolean isAny(Type type, Type... candidates) {
    return List.of(candidates).contains(type);
  }

  /// Rounds a number for a component.
  public static BigDecimal decimal(double value, int places) {
    return BigDecimal.valueOf(value).setScale(places, RoundingMode.HALF_UP);
  }
}
