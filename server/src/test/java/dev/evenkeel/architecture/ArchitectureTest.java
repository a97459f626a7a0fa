package dev.evenkeel.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import dev.evenkeel.platform.deletion.TrustedTime;
import dev.evenkeel.platform.environment.Clock;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Enforces the architecture rules on the main code. [ArchitectureRulesTest] shows that each rule
/// can fail.
class ArchitectureTest {
  private static final Path SOURCES = Path.of("src", "main", "java");
  private static final Path COMPILED = Path.of("target", "classes");
  private static final JavaClasses CLASSES = new ClassFileImporter().importPath(COMPILED);
  private static final HouseRules HOUSE = new HouseRules("dev.evenkeel", CLASSES);

  @Test
  void packagesUseOnlyAllowedDependencies() {
    assertThat(HOUSE.forbiddenDependencies(Blueprint.ARROWS)).isEmpty();
  }

  @Test
  void allowedDependenciesAreAcyclic() {
    Map<String, Set<String>> left = new TreeMap<>(Blueprint.ARROWS);
    while (left.values().removeIf(below -> Collections.disjoint(below, left.keySet()))) {
      assertThat(left.size()).isLessThan(Blueprint.ARROWS.size());
    }
    assertThat(left).as("packages that are in a cycle or depend on one").isEmpty();
  }

  @Test
  void packagesFormNoCycles() {
    assertThat(HOUSE.cycles()).isEmpty();
  }

  @Test
  void librariesAreUsedOnlyInAllowedPackages() {
    assertThat(HOUSE.librariesOutOfPlace(Blueprint.LIBRARIES)).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(BannedCalls.class)
  void deterministicCodeMakesNoBannedCalls(BannedCalls banned) {
    Set<String> exempt =
        banned == BannedCalls.DEFAULT_LOCALE_AND_ZONE ? Set.of() : Blueprint.OUTSIDE;
    assertThat(HOUSE.calls(banned, exempt)).isEmpty();
  }

  /// A wall clock may be days ahead, so deletions follow `TrustedTime`. In the packages that delete
  /// data, only these classes read another clock, to stamp, report or schedule something.
  @Test
  void deletionsDoNotFollowTheWallClock() {
    Pattern deleting =
        Pattern.compile(
            ".*\\.(deletion|expiry|archive|transaction|storagenode|service\\.stream|autoadmin\\.table)");
    assertThat(
            CLASSES.stream()
                .filter(type -> deleting.matcher(type.getPackageName()).matches())
                .filter(type ->
                    type.getMethodCallsFromSelf().stream()
                        .anyMatch(call ->
                            call.getName().startsWith("wallMi")
                                && call.getTargetOwner().isAssignableTo(Clock.class)
                                && !call.getTargetOwner().isEquivalentTo(TrustedTime.class)))
                .map(type -> type.getName().replaceAll(".*\\.|\\$.*", "")))
        .containsOnly(
            "ArchiveAuditor",
            "ArchiveCleaner",
            "ArchiveRecords",
            "ArchiveSession",
            "AuditRound",
            "ClockSteps",
            "Coordinator",
            "ExpiredHistory",
            "GroupArchiver",
            "Journal",
            "LatestStates",
            "Ledger",
            "LocalStream",
            "LogArchiver",
            "RecoveryWindowCache",
            "ShardRollover",
            "StreamReader",
            "SuspendDetector",
            "TableLifecycle",
            "TableSweep",
            "TrustedTime");
  }

  @Test
  void nothingIsSynchronized() throws IOException {
    assertThat(HOUSE.synchronizedMethods()).isEmpty();
    assertThat(Monitors.in(COMPILED)).isEmpty();
  }

  @Test
  void everyPackageIsNullMarked() {
    assertThat(HOUSE.packagesWithoutNullMarked()).isEmpty();
  }

  @Test
  void noTypeHasAVagueName() {
    assertThat(HOUSE.vagueNames()).isEmpty();
  }

  @Test
  void sourceFilesAreShortAndFinished() {
    SourceRules sources = new SourceRules(SOURCES);
    assertThat(sources.tooLong()).isEmpty();
    assertThat(sources.longMethods()).isEmpty();
    assertThat(sources.unfinished()).isEmpty();
  }

  /// A factory of its own would keep the names of everything that it has parsed.
  @Test
  void jsonParsersAreCreatedInOnePlace() {
    assertThat(new SourceRules(SOURCES).matching(text -> text.contains(".createParser(")))
        .singleElement()
        .asString()
        .endsWith("JsonParsers.java");
  }

  /// The others implement `Disk` and `ObjectStore`, and swap a link in a game day.
  @Test
  void filesAreReplacedInOneWay() {
    assertThat(new SourceRules(SOURCES).matching(text -> text.contains("ATOMIC_MOVE")))
        .map(file -> file.substring(file.lastIndexOf('/') + 1))
        .containsExactlyInAnyOrder(
            "DurableFiles.java", "FileDisk.java", "FileObjectStore.java", "LocalCluster.java");
  }
}
