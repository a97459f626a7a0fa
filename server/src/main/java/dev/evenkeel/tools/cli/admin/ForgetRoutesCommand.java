package dev.evenkeel.tools.cli.admin;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.cli.shell.CommandContext;
import java.util.Map;
import picocli.CommandLine.Command;

/// `evenkeel forget-routes`: clears a node's route cache.
@Command(
    name = "forget-routes",
    description = "Clear a node's route cache, to test how it copes with a cold cache.",
    footer = {"", "Subsequent requests refill the cache."})
public final class ForgetRoutesCommand extends FleetCommand {
  public ForgetRoutesCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected String operation() {
    return "ForgetRoutes";
  }

  @Override
  protected Map<String, AttributeValue> request() {
    return Map.of();
  }
}
