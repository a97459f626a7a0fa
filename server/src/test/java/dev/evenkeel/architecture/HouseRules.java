package dev.evenkeel.architecture;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.domain.JavaPackage;
import com.tngtech.archunit.library.dependencies.SlicesRuleDefinition;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// The rules that [ArchitectureTest] applies to compiled classes. Each rule returns one line per
/// violation, or an empty list if there are none.
///
/// @param root the parent of the packages listed in [Blueprint]
/// @param classes the compiled classes
record HouseRules(String root, JavaClasses classes) {
  private static final Pattern VAGUE =
      Pattern.compile(
          "(Abstract|Base)[A-Z].*|.*[a-z](Util|Utils|Manager|Helper|Impl|Base|Data|Info)");

  /// Returns the dependencies between project packages that are not allowed.
  List<String> forbiddenDependencies(Map<String, Set<String>> arrows) {
    Collection<String> violations = new TreeSet<>();
    for (JavaClass type : ours()) {
      String from = role(type).orElseThrow();
      if (!arrows.containsKey(from)) {
        violations.add("package " + from + " is not on the map");
        continue;
      }
      for (Dependency dependency : type.getDirectDependenciesFromSelf()) {
        role(dependency.getTargetClass().getBaseComponentType())
            .filter(to -> !to.equals(from) && !arrows.get(from).contains(to))
            .ifPresent(to -> violations.add(from + " -> " + to + ": " + brief(dependency)));
      }
    }
    return List.copyOf(violations);
  }

  /// Returns the uses of a library outside the packages that are allowed to use it.
  List<String> librariesOutOfPlace(Map<String, Set<String>> allowedPackages) {
    Collection<String> violations = new TreeSet<>();
    for (JavaClass type : ours()) {
      String from = role(type).orElseThrow();
      for (Dependency dependency : type.getDirectDependenciesFromSelf()) {
        String target = dependency.getTargetClass().getBaseComponentType().getPackageName();
        allowedPackages.forEach((library, packages) -> {
          if (within(library, target) && !withinAny(packages, from)) {
            violations.add(from + " uses " + library + ": " + brief(dependency));
          }
        });
      }
    }
    return List.copyOf(violations);
  }

  /// Returns the dependency cycles between packages, including subpackages.
  List<String> cycles() {
    return SlicesRuleDefinition.slices()
        .matching(root + ".(**)")
        .should()
        .beFreeOfCycles()
        .allowEmptyShould(true)
        .evaluate(classes)
        .getFailureReport()
        .getDetails();
  }

  /// Returns the calls that match `banned`, except those from the packages and types in `exempt`.
  List<String> calls(Predicate<JavaAccess<?>> banned, Set<String> exempt) {
    Collection<String> violations = new TreeSet<>();
    for (JavaClass type : ours()) {
      String role = role(type).orElseThrow();
      if (withinAny(exempt, role + "." + type.getSimpleName())) {
        continue;
      }
      for (JavaAccess<?> access : accesses(type)) {
        if (banned.test(access)) {
          violations.add(access.getDescription());
        }
      }
    }
    return List.copyOf(violations);
  }

  /// Returns the `synchronized` methods. [Monitors] finds `synchronized` blocks.
  List<String> synchronizedMethods() {
    Collection<String> violations = new TreeSet<>();
    for (JavaClass type : ours()) {
      for (JavaMethod method : type.getMethods()) {
        if (method.getModifiers().contains(JavaModifier.SYNCHRONIZED)) {
          violations.add(method.getFullName());
        }
      }
    }
    return List.copyOf(violations);
  }

  /// Returns the packages that have no `package-info.java` annotated with `@NullMarked`.
  List<String> packagesWithoutNullMarked() {
    Map<String, JavaPackage> packages = new TreeMap<>();
    ours().forEach(type -> packages.put(type.getPackageName(), type.getPackage()));
    return packages.values().stream()
        .filter(found -> !found.isAnnotatedWith(NullMarked.class))
        .map(JavaPackage::getName)
        .toList();
  }

  /// Returns the types with vague names such as `…Manager` or `…Util`.
  List<String> vagueNames() {
    return ours().stream()
        .filter(type -> VAGUE.matcher(type.getSimpleName()).matches())
        .map(JavaClass::getFullName)
        .sorted()
        .toList();
  }

  private List<JavaClass> ours() {
    return classes.stream().filter(type -> role(type).isPresent()).toList();
  }

  private static List<JavaAccess<?>> accesses(JavaClass type) {
    List<JavaAccess<?>> all = new ArrayList<>(type.getAccessesFromSelf());
    all.addAll(type.getMethodReferencesFromSelf());
    all.addAll(type.getConstructorReferencesFromSelf());
    return all;
  }

  /// Returns the type's package relative to the root, or empty for an external type.
  private Optional<String> role(JavaClass type) {
    String name = type.getPackageName();
    if (!within(root, name) || name.equals(root)) {
      return Optional.empty();
    }
    return Optional.of(name.substring(root.length() + 1));
  }

  private static boolean withinAny(Set<String> parents, String name) {
    return parents.stream().anyMatch(parent -> within(parent, name));
  }

  private static boolean within(String parent, String name) {
    return name.startsWith(parent)
        && (name.length() == parent.length() || name.charAt(parent.length()) == '.');
  }

  private static String brief(Dependency dependency) {
    return dependency.getOriginClass().getSimpleName()
        + " -> "
        + dependency.getTargetClass().getName();
  }
}
