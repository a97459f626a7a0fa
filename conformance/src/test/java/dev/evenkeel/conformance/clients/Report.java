package dev.evenkeel.conformance.clients;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.opentest4j.TestAbortedException;
import software.amazon.awssdk.awscore.exception.AwsServiceException;

/// One client's results, which form one column of the feature table.
final class Report {
  /// Matches the server's errors for an unsupported operation or parameter.
  private static final Pattern UNSUPPORTED =
      Pattern.compile(
          "UnknownOperationException|[\\w ]+ is not supported by this version of Evenkeel");

  /// Matches the suffix that the AWS SDKs for Java append to each error message.
  private static final Pattern APPENDED =
      Pattern.compile(" \\((Service: |SDK Attempt Count: )[^)]*\\)");

  private final String client;
  private final Map<Feature, Finding> findings = new EnumMap<>(Feature.class);

  /// The result for one feature.
  ///
  /// @param reason the explanation; empty for WORKS
  record Finding(Kind kind, String reason) {}

  enum Kind {
    WORKS("ok"),
    NOT_OFFERED("-"),
    SERVER_UNSUPPORTED("later"),
    FAILED("FAILED");

    private final String cell;

    Kind(String cell) {
      this.cell = cell;
    }

    String cell() {
      return cell;
    }
  }

  /// The code that exercises one feature.
  @FunctionalInterface
  interface Step {
    void run() throws Exception;
  }

  Report(String client) {
    this.client = client;
  }

  String client() {
    return client;
  }

  Map<Feature, Finding> findings() {
    return findings;
  }

  /// Runs a step and records its result.
  void feature(Feature feature, Step step) {
    try {
      step.run();
      put(feature, Kind.WORKS, "");
    } catch (InterruptedException e) {
      throw new TestAbortedException("interrupted", e);
    } catch (Exception | AssertionError e) {
      failed(feature, reason(e));
    }
  }

  void notOffered(String why, Feature... features) {
    Arrays.stream(features).forEach(feature -> put(feature, Kind.NOT_OFFERED, why));
  }

  /// Parses a program's output, ignoring unrelated lines such as those from its subprocesses.
  void read(List<String> lines) {
    for (String line : lines) {
      List<String> columns = Arrays.asList(line.split("\t", -1));
      String what = columns.size() < 2 ? "" : columns.getFirst();
      switch (what) {
        case "ok" -> put(Feature.labelled(columns.get(1)), Kind.WORKS, "");
        case "none" -> put(Feature.labelled(columns.get(1)), Kind.NOT_OFFERED, columns.get(2));
        case "error" -> failed(Feature.labelled(columns.get(1)), columns.get(2));
        default -> {}
      }
    }
  }

  /// Marks every feature without a result as failed.
  ///
  /// @param why a description of how the program exited
  void complete(String why) {
    for (Feature feature : Feature.values()) {
      if (!findings.containsKey(feature)) {
        put(feature, Kind.FAILED, "nothing was said of it: " + why);
      }
    }
  }

  /// Returns one line per failed feature.
  List<String> failures() {
    List<String> failures = new ArrayList<>();
    findings.forEach((feature, finding) -> {
      if (finding.kind() == Kind.FAILED) {
        failures.add(feature.label() + ": " + finding.reason());
      }
    });
    return failures;
  }

  private void failed(Feature feature, String reason) {
    Matcher unsupported = UNSUPPORTED.matcher(reason);
    if (unsupported.find()) {
      put(feature, Kind.SERVER_UNSUPPORTED, unsupported.group().strip());
    } else {
      put(feature, Kind.FAILED, APPENDED.matcher(reason).replaceAll("").strip());
    }
  }

  private void put(Feature feature, Kind kind, String reason) {
    if (findings.put(feature, new Finding(kind, reason)) != null) {
      throw new IllegalStateException(client + " speaks twice of " + feature.label());
    }
  }

  private static String reason(Throwable failure) {
    Set<String> texts = new LinkedHashSet<>();
    for (Throwable each = failure; each != null; each = each.getCause()) {
      String code =
          each instanceof AwsServiceException service && service.awsErrorDetails() != null
              ? service.awsErrorDetails().errorCode() + ", "
              : "";
      texts.add(each.getClass().getSimpleName() + ": " + code + each.getMessage());
    }
    return String.join(" < ", texts).replaceAll("\\s+", " ");
  }
}
