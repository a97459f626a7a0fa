package dev.evenkeel.cli;

import dev.evenkeel.model.AttributeValue;
import java.util.Map;
import picocli.CommandLine.Command;

/// `evenkeel forget-routes`: clears a node's route cache.
@Command(
    name = "forget-routes",
    description = "Clear a node's route cache, to test how it copes with a cold cache.",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    footer = {"", "Subsequent requests refill the cache."})
final class ForgetRoutesCommand extends FleetTask {
  ForgetRoutesCommand(Surroundings surroundings) {
    super(surroundings);
  }

  @Override
  String operation() {
    return "ForgetRoutes";
  }

  @Override
  Map<String, AttributeValue> request() {
    return Map.of();
  }
}
