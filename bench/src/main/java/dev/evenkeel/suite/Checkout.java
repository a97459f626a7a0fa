package dev.evenkeel.suite;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.tools.bench.BenchFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Another commit of the project, built in a separate Git worktree that is removed on close.
///
/// @param repository the repository that contains the commit
/// @param root the root of the worktree
record Checkout(Path repository, Path root, boolean isTemporary) implements AutoCloseable {
  /// Whether the repository contains the commit. A shallow clone may not.
  static boolean isKnown(Path repository, String commit) throws IOException {
    return run(List.of("git", "-C", repository.toString(), "cat-file", "-e", commit + "^{commit}"))
        .isSuccess();
  }

  /// Checks out and builds the commit, which takes a minute or two.
  ///
  /// @param commit a commit, or the directory of an existing checkout, which is then kept
  static Checkout of(Plan plan, String commit) throws IOException, BenchFailure {
    if (Files.isRegularFile(Path.of(commit, "evenkeel"))) {
      return new Checkout(plan.root(), Path.of(commit), false);
    }
    if (!isKnown(plan.root(), commit)) {
      throw new BenchFailure("commit %s not found in this repository", commit);
    }
    Checkout checkout = new Checkout(plan.root(), plan.work().resolve("checkout"), true);
    // An interrupted run may have left its worktree behind.
    checkout.close();
    Files.createDirectories(plan.work());
    Run taken = checkout.git("worktree", "add", "--detach", checkout.root.toString(), commit);
    Run built =
        taken.isSuccess()
            ? run(List.of(checkout.root.resolve("evenkeel").toString(), "--version"))
            : taken;
    if (!built.isSuccess()) {
      checkout.close();
      throw new BenchFailure("%s cannot be built: %s", commit, built.output.strip());
    }
    return checkout;
  }

  /// The exit status and output of a command.
  private record Run(int status, String output) {
    boolean isSuccess() {
      return status == 0;
    }
  }

  private Run git(String... arguments) throws IOException {
    List<String> command = new ArrayList<>(List.of("git", "-C", repository.toString()));
    command.addAll(List.of(arguments));
    return run(command);
  }

  private static Run run(List<String> command) throws IOException {
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    process.getOutputStream().close();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    try {
      return new Run(process.waitFor(), output);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
  }

  @Override
  public void close() throws IOException {
    if (isTemporary) {
      git("worktree", "remove", "--force", "--force", root.toString());
      git("worktree", "prune");
    }
  }
}
