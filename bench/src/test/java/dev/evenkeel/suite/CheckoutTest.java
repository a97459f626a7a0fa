package dev.evenkeel.suite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.evenkeel.tools.bench.BenchFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests checking out another commit in a separate worktree.
class CheckoutTest {
  @TempDir private Path directory;
  private Path repository;
  private Plan plan;

  /// Creates a repository whose `evenkeel` launcher is a stub script, so that nothing is built.
  @BeforeEach
  void setUp() throws IOException, InterruptedException {
    repository = directory.resolve("repository");
    plan = Plan.quick(repository, directory.resolve("work"));
    Files.createDirectories(repository);
    git("init", "--quiet");
    commit("exit 0");
  }

  private void commit(String program) throws IOException, InterruptedException {
    Path script = repository.resolve("evenkeel");
    Files.writeString(script, "#!/bin/sh\n" + program + "\n");
    assertThat(script.toFile().setExecutable(true)).isTrue();
    git("add", ".");
    git("-c", "user.name=t", "-c", "user.email=t@localhost", "commit", "--quiet", "-m", program);
  }

  private void git(String... arguments) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of("git", "-C", repository.toString()));
    command.addAll(List.of(arguments));
    assertThat(new ProcessBuilder(command).inheritIO().start().waitFor()).isZero();
  }

  @Test
  void existsUntilClosed() throws IOException, BenchFailure, InterruptedException {
    commit("exit 1");
    Path root;
    try (Checkout before = Checkout.of(plan, "HEAD~1")) {
      root = before.root();
      assertThat(root.resolve("evenkeel")).hasContent("#!/bin/sh\nexit 0");
    }
    assertThat(root).doesNotExist();
    assertThat(repository.resolve(".git/worktrees")).doesNotExist();
  }

  @Test
  void replacesLeftoverWorktree() throws IOException, BenchFailure {
    Path left = Checkout.of(plan, "HEAD").root();
    try (Checkout again = Checkout.of(plan, "HEAD")) {
      assertThat(again.root()).isEqualTo(left).exists();
    }
  }

  @Test
  void rejectsUnknownOrUnbuildableCommit() throws IOException, InterruptedException {
    assertThat(Checkout.isKnown(repository, "da35b56")).isFalse();
    assertThatThrownBy(() -> Checkout.of(plan, "da35b56"))
        .isInstanceOf(BenchFailure.class)
        .hasMessageContaining("not found in this repository");
    commit("echo broken; exit 1");
    assertThatThrownBy(() -> Checkout.of(plan, "HEAD"))
        .isInstanceOf(BenchFailure.class)
        .hasMessageContaining("broken");
    assertThat(plan.work()).isEmptyDirectory();
  }
}
