package dev.evenkeel.simulation.scale;

import dev.evenkeel.platform.environment.ObjectStore;
import dev.evenkeel.platform.telemetry.Telemetry;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Adds up the heap that one node of a simulation uses, assuming compressed references. It stops at
/// the simulator, which holds the disk and the store, and at what the nodes share. The JDK's
/// collection packages must be open.
final class ReachableBytes {
  private static final int HEADER_BYTES = 12;
  private static final int ALIGNMENT = 8;
  private static final List<Class<?>> SHARED =
      List.of(Class.class, ClassLoader.class, Thread.class, Telemetry.class, ObjectStore.class);

  private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
  private final Deque<Object> pending = new ArrayDeque<>();
  private final Map<Class<?>, Shape> shapes = new HashMap<>();

  private record Shape(long bytes, List<Field> references) {
    static final Shape EXCLUDED = new Shape(0, List.of());
  }

  private ReachableBytes() {}

  static long from(Object root) {
    ReachableBytes walk = new ReachableBytes();
    walk.add(root);
    long total = 0;
    while (!walk.pending.isEmpty()) {
      total += Math.ceilDiv(walk.visit(walk.pending.pop()), ALIGNMENT) * ALIGNMENT;
    }
    return total;
  }

  private void add(@Nullable Object object) {
    if (object != null && seen.add(object)) {
      pending.push(object);
    }
  }

  private long visit(Object object) {
    Class<?> type = object.getClass();
    if (object instanceof Object[] elements) {
      for (Object element : elements) {
        add(element);
      }
    }
    if (type.isArray()) {
      return HEADER_BYTES + Integer.BYTES + Array.getLength(object) * bytes(type.componentType());
    }
    Shape shape = shapes.computeIfAbsent(type, ReachableBytes::shape);
    for (Field field : shape.references) {
      try {
        add(field.get(object));
      } catch (IllegalAccessException e) {
        throw new LinkageError(field.toString(), e);
      }
    }
    return shape.bytes;
  }

  private static Shape shape(Class<?> type) {
    if (type.getName().startsWith("dev.evenkeel.simulation.")
        || SHARED.stream().anyMatch(shared -> shared.isAssignableFrom(type))) {
      return Shape.EXCLUDED;
    }
    long bytes = HEADER_BYTES;
    List<Field> references = new ArrayList<>();
    for (Class<?> each = type; each != null; each = each.getSuperclass()) {
      for (Field field : each.getDeclaredFields()) {
        if (Modifier.isStatic(field.getModifiers())) {
          continue;
        }
        bytes += bytes(field.getType());
        if (field.getType().isPrimitive()) {
          continue;
        }
        if (each.getPackageName().matches("java\\.util(\\.concurrent.*)?")) {
          field.setAccessible(true);
        }
        if (field.trySetAccessible()) {
          references.add(field);
        }
      }
    }
    return new Shape(bytes, references);
  }

  private static long bytes(Class<?> type) {
    return switch (type.getName()) {
      case "boolean", "byte" -> 1;
      case "char", "short" -> 2;
      case "long", "double" -> 8;
      default -> 4;
    };
  }
}
