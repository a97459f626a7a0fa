package dev.evenkeel.simulation.mutant;

import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.Label;
import java.lang.classfile.MethodModel;
import java.lang.classfile.instruction.LineNumber;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Merges the mutants of a class into one class file, a technique known as mutant schemata. Each
/// changed method contains all of its versions, and runs the one that [MutantLoader#active]
/// selects.
final class SwitchedClass {
  private static final ClassFile FORMAT =
      ClassFile.of(
          ClassFile.DebugElementsOption.DROP_DEBUG,
          ClassFile.ClassHierarchyResolverOption.of(
              ClassHierarchyResolver.ofResourceParsing(SwitchedClass.class.getClassLoader())
                  .cached()));
  private static final ClassFile CODE_ONLY =
      FORMAT.withOptions(ClassFile.StackMapsOption.DROP_STACK_MAPS);

  private final ClassModel original;

  /// By signature. A method that only mutants have, such as a lambda, has its first version here.
  private final Map<String, MethodModel> defaults = new LinkedHashMap<>();

  /// The versions that differ from the default, by signature and mutant.
  private final Map<String, Map<Integer, MethodModel>> versions = new TreeMap<>();

  SwitchedClass(byte[] classFile) {
    original = FORMAT.parse(classFile);
    original.methods().forEach(method -> defaults.put(signature(method), method));
  }

  /// Returns false if the mutant cannot be switched on, because it changes the fields or the static
  /// initializer.
  boolean add(int mutant, byte[] classFile) {
    ClassModel patched = FORMAT.parse(classFile);
    List<MethodModel> changed = patched.methods().stream().filter(this::isChanged).toList();
    if (patched.fields().size() != original.fields().size()
        || changed.stream().anyMatch(method -> method.methodName().equalsString("<clinit>"))) {
      return false;
    }
    for (MethodModel method : changed) {
      if (defaults.putIfAbsent(signature(method), method) != null) {
        versions.computeIfAbsent(signature(method), _ -> new TreeMap<>()).put(mutant, method);
      }
    }
    return true;
  }

  byte[] toClassFile() {
    return FORMAT.build(
        original.thisClass().asSymbol(),
        type -> {
          original.elementStream().filter(each -> !(each instanceof MethodModel)).forEach(type);
          for (MethodModel method : defaults.values()) {
            Map<Integer, MethodModel> mutants = versions.get(signature(method));
            if (mutants == null) {
              type.with(method);
            } else {
              type.withMethodBody(
                  method.methodName(),
                  method.methodType(),
                  method.flags().flagsMask(),
                  code -> writeSwitch(code, mutants, method));
            }
          }
        });
  }

  private static void writeSwitch(
      CodeBuilder code, Map<Integer, MethodModel> mutants, MethodModel otherwise) {
    mutants.forEach((mutant, version) -> {
      Label next = code.newLabel();
      code.getstatic(ClassDesc.of(MutantLoader.class.getName()), "active", ConstantDescs.CD_int)
          .loadConstant(mutant.intValue())
          .if_icmpne(next);
      version.code().orElseThrow().forEach(code);
      code.labelBinding(next);
    });
    otherwise.code().orElseThrow().forEach(code);
  }

  private boolean isChanged(MethodModel method) {
    MethodModel known = defaults.get(signature(method));
    return known == null
        || (method.code().isPresent() && !Arrays.equals(normalized(known), normalized(method)));
  }

  /// Encodes a method independently of its line numbers and of its class's constant pool.
  private static byte[] normalized(MethodModel method) {
    return CODE_ONLY.build(
        ClassDesc.of("Normalized"),
        type ->
            type.withMethodBody(
                method.methodName(),
                method.methodType(),
                method.flags().flagsMask(),
                code ->
                    method
                        .code()
                        .orElseThrow()
                        .elementStream()
                        .filter(each -> !(each instanceof LineNumber))
                        .forEach(code)));
  }

  private static String signature(MethodModel method) {
    return method.methodName().stringValue() + method.methodType().stringValue();
  }
}
