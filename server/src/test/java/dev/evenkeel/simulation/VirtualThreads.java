package dev.evenkeel.simulation;

import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.util.concurrent.Executor;

/// Creates virtual threads that run on a custom executor. Each stretch between two parks is one
/// task of that executor.
///
/// The required constructor is not public, so the test JVM opens `java.lang` for reflection. A
/// thread that waits for a monitor would be resumed by the JVM instead, which is one reason why
/// monitors are banned.
final class VirtualThreads {
  private static final Constructor<?> BUILDER = builder();

  private VirtualThreads() {}

  static Thread unstarted(Executor carrier, String name, Runnable body) {
    try {
      return ((Thread.Builder.OfVirtual) BUILDER.newInstance(carrier)).name(name).unstarted(body);
    } catch (InstantiationException | IllegalAccessException | InvocationTargetException e) {
      throw new IllegalStateException("no virtual threads with a scheduler of our own", e);
    }
  }

  private static Constructor<?> builder() {
    try {
      Constructor<?> constructor =
          Class.forName("java.lang.ThreadBuilders$VirtualThreadBuilder")
              .getDeclaredConstructor(Executor.class);
      constructor.setAccessible(true);
      return constructor;
    } catch (ClassNotFoundException | NoSuchMethodException e) {
      throw new IllegalStateException("this JDK builds virtual threads in another way", e);
    }
  }
}
