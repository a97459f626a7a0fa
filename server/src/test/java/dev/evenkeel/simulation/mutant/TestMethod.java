package dev.evenkeel.simulation.mutant;

import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import java.io.IOException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.platform.commons.annotation.Testable;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.engine.CancellationToken;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/// A JUnit test. A repeated or parameterized test stops at its first failure.
///
/// @param type the simple name of the class
record TestMethod(String type, String name) implements Check {
  /// @throws IllegalArgumentException unless exactly one test has this name
  Method resolve() throws ClassNotFoundException {
    List<Method> found = new ArrayList<>();
    for (String each : TestSources.classesEndingWith("." + type)) {
      Stream.of(Class.forName(each, false, getClass().getClassLoader()).getDeclaredMethods())
          .filter(method -> method.getName().equals(name))
          .filter(method -> AnnotationSupport.isAnnotated(method, Testable.class))
          .forEach(found::add);
    }
    if (found.size() != 1) {
      throw new IllegalArgumentException(found.size() + " tests are named " + this);
    }
    return found.getFirst();
  }

  @Override
  public String run() throws ClassNotFoundException, IOException {
    Method method = resolve();
    List<Throwable> failures = new ArrayList<>();
    CancellationToken remaining = CancellationToken.create();
    TestExecutionListener listener =
        new TestExecutionListener() {
          @Override
          public void executionFinished(TestIdentifier test, TestExecutionResult result) {
            result.getThrowable().ifPresent(failures::add);
            if (!failures.isEmpty()) {
              remaining.cancel();
            }
          }
        };
    LauncherFactory.create()
        .execute(
            LauncherDiscoveryRequestBuilder.request()
                .selectors(selectMethod(method.getDeclaringClass(), method))
                .forExecution()
                .listeners(listener)
                .cancellationToken(remaining)
                .build());
    return failures.isEmpty() ? "" : describe(failures.getFirst(), method.getDeclaringClass());
  }

  /// Adds the statements that failed, because many assertions have no distinctive message.
  private static String describe(Throwable failure, Class<?> test) throws IOException {
    StringBuilder text = new StringBuilder(Check.describe(failure));
    for (StackTraceElement frame : failure.getStackTrace()) {
      if (frame.getClassName().equals(test.getName()) && frame.getLineNumber() > 0) {
        text.append("\nin: ").append(TestSources.statementAt(test, frame.getLineNumber()).strip());
      }
    }
    return text.toString();
  }

  @Override
  public String toString() {
    return type + "." + name;
  }
}
