package dev.evenkeel.simulation.mutant;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Loads a private copy of the project's classes, in which one mutant at a time can be switched on.
///
/// Loading and warming up a copy takes longer than most checks, so mutants share one: see
/// [SwitchedClass]. Only a mutant that changes more than methods gets a copy of its own.
public final class MutantLoader extends ClassLoader {
  private static final int NONE = -1;

  /// The index of the mutant that is switched on. Read by the patched methods.
  @SuppressWarnings("NonFinalStaticField")
  public static volatile int active = NONE;

  private final List<Mutant> mutants;
  private final Map<String, byte[]> patched;
  private final Map<Mutant, MutantLoader> ownCopies = new HashMap<>();

  interface Work {
    String run(ClassLoader classes) throws Exception;
  }

  private MutantLoader(List<Mutant> mutants, Map<String, byte[]> patched) {
    super(MutantLoader.class.getClassLoader());
    this.mutants = mutants;
    this.patched = patched;
  }

  static MutantLoader of(List<Mutant> mutants) throws IOException {
    MutantLoader shared = new MutantLoader(mutants, new HashMap<>());
    Map<String, SwitchedClass> classes = new HashMap<>();
    for (int i = 0; i < mutants.size(); i++) {
      Map<String, byte[]> compiled = PatchCompiler.compile(mutants.get(i).patches());
      for (Map.Entry<String, byte[]> each : compiled.entrySet()) {
        byte[] original = original(each.getKey());
        if (original == null
            || !classes
                .computeIfAbsent(each.getKey(), _ -> new SwitchedClass(original))
                .add(i, each.getValue())) {
          shared.ownCopies.put(mutants.get(i), new MutantLoader(List.of(), compiled));
          break;
        }
      }
    }
    classes.forEach((name, merged) -> shared.patched.put(name, merged.toClassFile()));
    return shared;
  }

  String runWith(Mutant mutant, Work work) throws Exception {
    MutantLoader own = ownCopies.get(mutant);
    if (own != null) {
      return work.run(own);
    }
    active = mutants.indexOf(mutant);
    try {
      return work.run(this);
    } finally {
      active = NONE;
    }
  }

  private static byte @Nullable [] original(String name) {
    String resource = "/" + name.replace('.', '/') + ".class";
    try (@Nullable InputStream in = MutantLoader.class.getResourceAsStream(resource)) {
      return in == null ? null : in.readAllBytes();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  protected synchronized Class<?> loadClass(String name, boolean resolve)
      throws ClassNotFoundException {
    if (!name.startsWith("dev.evenkeel.") || name.equals(MutantLoader.class.getName())) {
      return super.loadClass(name, resolve);
    }
    Class<?> loaded = findLoadedClass(name);
    if (loaded != null) {
      return loaded;
    }
    byte[] bytes = patched.containsKey(name) ? patched.get(name) : original(name);
    if (bytes == null) {
      throw new ClassNotFoundException(name);
    }
    return defineClass(name, bytes, 0, bytes.length);
  }
}
