package dev.evenkeel.data.admin;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.text.SyntaxException;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;

/// Converts between records and JSON objects. A component is a string, an integer, a [BigDecimal],
/// a Boolean, another record or a list of these. A component of type `Object` is a string or a
/// `Long`.
///
/// A tool that took a missing member for zero would report a failing cluster as healthy. Reading
/// therefore fails unless the member's component is `@Nullable`. Unknown members are ignored.
public final class AdminJson {
  /// The name of a member that differs from the name of its component.
  @Retention(RetentionPolicy.RUNTIME)
  @Target(ElementType.RECORD_COMPONENT)
  public @interface Named {
    String value();
  }

  private record Member(String name, boolean isOptional, RecordComponent component) {
    static Member of(RecordComponent component) {
      @Nullable Named named = component.getAnnotation(Named.class);
      return new Member(
          named == null ? component.getName() : named.value(),
          component.getAnnotatedType().isAnnotationPresent(Nullable.class),
          component);
    }
  }

  private static final ClassValue<List<Member>> MEMBERS =
      new ClassValue<>() {
        @Override
        protected List<Member> computeValue(Class<?> type) {
          return Stream.of(type.getRecordComponents()).map(Member::of).toList();
        }
      };

  private AdminJson() {}

  /// Writes the components that are not null into the generator's current object.
  public static void writeMembers(Record record, JsonGenerator out) {
    try {
      for (Member member : MEMBERS.get(record.getClass())) {
        @Nullable Object value = member.component.getAccessor().invoke(record);
        if (value != null) {
          out.writeName(member.name);
          write(value, out);
        }
      }
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException("cannot write " + record.getClass(), e);
    }
  }

  private static void write(Object value, JsonGenerator out) {
    switch (value) {
      case String text -> out.writeString(text);
      case Boolean bool -> out.writeBoolean(bool);
      case BigDecimal decimal -> out.writeNumber(decimal);
      case Integer number -> out.writeNumber(number);
      case Long number -> out.writeNumber(number);
      case List<?> list -> {
        out.writeStartArray();
        list.forEach(element -> write(element, out));
        out.writeEndArray();
      }
      case Record record -> {
        out.writeStartObject();
        writeMembers(record, out);
        out.writeEndObject();
      }
      default -> throw new IllegalArgumentException("cannot write " + value.getClass());
    }
  }

  /// @throws SyntaxException if a required member is missing, or a member has the wrong type
  public static <T> T read(Class<T> type, Map<String, AttributeValue> object)
      throws SyntaxException {
    List<Member> members = MEMBERS.get(type);
    @Nullable Object[] values = new Object[members.size()];
    Class<?>[] types = new Class<?>[members.size()];
    for (int i = 0; i < values.length; i++) {
      Member member = members.get(i);
      @Nullable AttributeValue json = object.get(member.name);
      if (json == null && !member.isOptional) {
        throw new SyntaxException("member '" + member.name + "' is missing");
      }
      values[i] = json == null ? null : read(member.name, member.component.getGenericType(), json);
      types[i] = member.component.getType();
    }

    try {
      return type.getConstructor(types).newInstance(values);
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException("cannot read " + type, e);
    }
  }

  private static Object read(String name, Type type, AttributeValue json) throws SyntaxException {
    return switch (json) {
      case AttributeValue.S(var text) when isAny(type, String.class, Object.class) -> text;
      case AttributeValue.Bool(var bool) when isAny(type, boolean.class, Boolean.class) -> bool;
      case AttributeValue.N(var number) when isAny(type, BigDecimal.class) -> number;
      case AttributeValue.N(var number) when isAny(type, int.class, Integer.class) ->
          Integer.valueOf(number.intValue());
      case AttributeValue.N(var number) when isAny(type, long.class, Long.class, Object.class) ->
          Long.valueOf(number.longValue());
      case AttributeValue.M(var object) when type instanceof Class<?> record && record.isRecord() ->
          read(record, object);
      case AttributeValue.L(var elements) when type instanceof ParameterizedType list -> {
        List<Object> values = new ArrayList<>();
        for (AttributeValue element : elements) {
          values.add(read(name, list.getActualTypeArguments()[0], element));
        }
        yield values;
      }
      default -> throw new SyntaxException("member '" + name + "' has the wrong type");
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
