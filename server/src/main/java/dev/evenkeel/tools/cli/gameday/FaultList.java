package dev.evenkeel.tools.cli.gameday;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.tools.gameday.Fault;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Parses the faults on the command line.
final class FaultList {
  static final List<Fault.Kind> DEFAULT =
      List.copyOf(EnumSet.complementOf(EnumSet.of(Fault.Kind.CRASH, Fault.Kind.LOSE_QUORUM)));

  /// A scenario of its own, which cannot be combined with faults.
  static final String LOSE_REGION = "lose-region";

  private static final int FAULTS_MAX = 1_000;
  private static final Pattern ENTRY = Pattern.compile("([^:]*)(?::([1-9][0-9]{0,3}))?");

  private FaultList() {}

  /// @param entries each is `FAULT` or `FAULT:COUNT`
  static List<Fault.Kind> parse(List<String> entries) throws CommandException {
    List<Fault.Kind> faults = new ArrayList<>();
    for (String entry : entries) {
      Matcher parts = ENTRY.matcher(entry);
      if (!parts.matches()) {
        throw CommandException.usage(
            "invalid count in '" + entry + "'; write it like power-off:30");
      }
      faults.addAll(
          Collections.nCopies(
              Integer.parseInt(Objects.requireNonNullElse(parts.group(2), "1")),
              kind(parts.group(1))));
      if (faults.size() > FAULTS_MAX) {
        throw CommandException.usage("a game day can have at most " + FAULTS_MAX + " faults");
      }
    }
    return faults;
  }

  private static Fault.Kind kind(String label) throws CommandException {
    return Stream.of(Fault.Kind.values())
        .filter(kind -> kind.label().equalsIgnoreCase(label))
        .findFirst()
        .orElseThrow(() ->
            CommandException.usage(
                "unknown fault '"
                    + label
                    + "'; choose from "
                    + Stream.of(Fault.Kind.values())
                        .map(Fault.Kind::label)
                        .collect(Collectors.joining(", "))
                    + ", or "
                    + LOSE_REGION
                    + " alone"));
  }
}
