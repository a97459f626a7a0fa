package dev.evenkeel.node;

import dev.evenkeel.platform.runtime.Proxies;
import dev.evenkeel.tools.cli.RootCommand;
import dev.evenkeel.tools.cli.shell.CommandContext;

/// The entry point of the process.
public final class Main {
  private Main() {}

  public static void main(String[] args) {
    Proxies.allowPasswords();
    System.exit(RootCommand.run(args, new NodeLauncher(), CommandContext.ofProcess()));
  }
}
