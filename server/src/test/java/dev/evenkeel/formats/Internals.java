package dev.evenkeel.formats;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reaches the readers and writers that the production code keeps private.
public final class Internals {
  private Internals() {}

  /// Loads a class by its name relative to `dev.evenkeel`.
  public static Class<?> type(String name) {
    try {
      return Class.forName("dev.evenkeel." + name);
    } catch (ClassNotFoundException e) {
      throw new LinkageError(name, e);
    }
  }

  /// Calls the method that has the given name and number of parameters.
  ///
  /// @param target a class for a static method
  public static Object call(Object target, String name, Object... arguments) {
    return Objects.requireNonNull(run(target, name, arguments), name + " rejects the sample");
  }

  /// Like [#call], for a method without a result.
  static @Nullable Object run(Object target, String name, Object... arguments) {
    Class<?> type = target instanceof Class<?> owner ? owner : target.getClass();
    Method method =
        Stream.of(type.getDeclaredMethods())
            .filter(it -> it.getName().equals(name) && it.getParameterCount() == arguments.length)
            .findFirst()
            .orElseThrow(() -> new LinkageError(type + " has no method " + name));
    method.setAccessible(true);
    try {
      return method.invoke(target, arguments);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError(method.toString(), e);
    }
  }

  /// Returns the value of a field.
  public static <T> T field(Object owner, String name, Class<T> type) {
    try {
      Field field = owner.getClass().getDeclaredField(name);
      field.setAccessible(true);
      return type.cast(Objects.requireNonNull(get(field, owner)));
    } catch (NoSuchFieldException e) {
      throw new LinkageError(name, e);
    }
  }

  static @Nullable Object get(Field field, @Nullable Object owner) {
    try {
      return field.get(owner);
    } catch (IllegalAccessException e) {
      throw new LinkageError(field.toString(), e);
    }
  }
}
