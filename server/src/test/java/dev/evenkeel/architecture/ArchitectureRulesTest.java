package dev.evenkeel.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests that every rule of [ArchitectureTest] detects its deliberate violation in `offenders`.
class ArchitectureRulesTest {
  private static final String ROOT = "dev.evenkeel.architecture.offenders";
  private static final HouseRules OFFENDERS =
      new HouseRules(ROOT, new ClassFileImporter().importPackages(ROOT));
  private static final Map<String, Set<String>> ARROWS =
      Map.of("model", Set.of(), "wal", Set.of("model"), "odd", Set.of());

  @Test
  void detectsForbiddenDependency() {
    assertThat(OFFENDERS.forbiddenDependencies(ARROWS))
        .anyMatch(line -> line.startsWith("model -> wal: "))
        .noneMatch(line -> line.startsWith("wal -> model"));
  }

  @Test
  void detectsUnlistedPackage() {
    assertThat(OFFENDERS.forbiddenDependencies(ARROWS))
        .contains("package shadow is not on the map");
  }

  @Test
  void detectsCycle() {
    assertThat(OFFENDERS.cycles()).anyMatch(line -> line.contains("Cycle detected"));
  }

  @Test
  void detectsLibraryInWrongPackage() {
    assertThat(OFFENDERS.librariesOutOfPlace(Map.of("org.assertj", Set.of("wal"))))
        .anyMatch(line -> line.startsWith("odd uses org.assertj"));
  }

  @ParameterizedTest
  @EnumSource(BannedCalls.class)
  void detectsBannedCall(BannedCalls banned) {
    String offender = ROOT + ".odd.Banned." + banned.name().toLowerCase(Locale.ROOT);
    assertThat(OFFENDERS.calls(banned, Set.of())).anyMatch(line -> line.contains(offender));
    assertThat(OFFENDERS.calls(banned, Set.of("odd"))).isEmpty();
  }

  @Test
  void ignoresPermittedCall() {
    for (BannedCalls banned : BannedCalls.values()) {
      assertThat(OFFENDERS.calls(banned, Set.of()))
          .noneMatch(line -> line.contains(ROOT + ".odd.Permitted"));
    }
  }

  @Test
  void detectsSynchronizedMethodAndBlock() throws IOException, URISyntaxException {
    Path classes = Path.of(getClass().getResource("offenders").toURI());
    assertThat(OFFENDERS.synchronizedMethods()).singleElement().asString().contains("locksItself");
    assertThat(Monitors.in(classes)).singleElement().asString().endsWith(".locksInside");
  }

  @Test
  void detectsPackageWithoutNullMarked() {
    assertThat(OFFENDERS.packagesWithoutNullMarked()).contains(ROOT + ".shadow");
    assertThat(OFFENDERS.packagesWithoutNullMarked()).doesNotContain(ROOT + ".wal");
  }

  @Test
  void detectsVagueName() {
    assertThat(OFFENDERS.vagueNames()).containsExactly(ROOT + ".shadow.ThingManager");
  }

  @Test
  void detectsLongOrUnfinishedFile(@TempDir Path directory) throws IOException {
    Files.write(directory.resolve("Long.java"), Collections.nCopies(801, "//"));
    Files.write(directory.resolve("Unfinished.java"), List.of("// TO" + "DO: later"));
    SourceRules sources = new SourceRules(directory);
    assertThat(sources.tooLong()).containsExactly("Long.java: 801");
    assertThat(sources.unfinished()).containsExactly("Unfinished.java");
  }

  @Test
  void detectsLongMethodUnlessItIsTheSwitchOfACodec(@TempDir Path directory) throws IOException {
    String source = "class A {\n  static class B {\n    B(\n        int a) {\n%s    }\n  }\n}\n";
    String call = "      run();\n";
    String choice = "      switch (a) {}\n";
    Files.writeString(directory.resolve("Fits.java"), source.formatted(call.repeat(67)));
    Files.writeString(directory.resolve("Long.java"), source.formatted(choice.repeat(68)));
    Files.writeString(directory.resolve("LongCodec.java"), source.formatted(call.repeat(68)));
    Files.writeString(directory.resolve("SwitchCodec.java"), source.formatted(choice.repeat(68)));
    assertThat(new SourceRules(directory).longMethods())
        .containsExactly("Long.java:3: 71", "LongCodec.java:3: 71");
  }
}
