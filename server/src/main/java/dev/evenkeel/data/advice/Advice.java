package dev.evenkeel.data.advice;

import dev.evenkeel.data.model.ApiException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Combines the records of a test run. Its size is bounded. Not thread-safe.
public final class Advice {
  private static final int FINDINGS_MAX = 200;
  private static final int PERMISSIONS_MAX = 5_000;
  private static final int COSTS_KEPT = 50;
  private static final int COSTS_SHOWN = 5;

  /// On AWS, a write unit costs as much as five read units.
  private static final BigDecimal WRITE_PRICE = BigDecimal.valueOf(5);

  /// The first test that showed a finding, and the number of further ones.
  private record Occurrence(String test, String request, long others) {}

  private record Cost(String test, BigDecimal reads, BigDecimal writes) {
    Cost plus(Cost other) {
      return new Cost(test, reads.add(other.reads), writes.add(other.writes));
    }

    BigDecimal price() {
      return reads.add(writes.multiply(WRITE_PRICE));
    }
  }

  private final Map<String, Occurrence> findings = new TreeMap<>();
  private final Map<String, Cost> costs = new TreeMap<>();
  private final Set<TestRecord.Permission> permissions = new LinkedHashSet<>();

  /// @param findings the number of findings that were not accepted
  /// @param text empty if the tests neither read nor wrote an item
  public record Report(int findings, String text) {}

  public Advice copy() {
    Advice copy = new Advice();
    copy.findings.putAll(findings);
    copy.costs.putAll(costs);
    copy.permissions.addAll(permissions);
    return copy;
  }

  public void add(TestRecord record) {
    for (TestRecord.Finding finding : record.findings()) {
      if (findings.size() < FINDINGS_MAX || findings.containsKey(finding.name())) {
        findings.merge(
            finding.name(),
            new Occurrence(record.test(), finding.request(), 0),
            (first, _) -> new Occurrence(first.test, first.request, first.others + 1));
      }
    }
    Cost cost = new Cost(record.test(), record.readUnits(), record.writeUnits());
    if (cost.price().signum() > 0) {
      costs.merge(cost.test, cost, Cost::plus);
    }
    if (costs.size() > COSTS_KEPT) {
      costs.remove(costliest().getLast().test);
    }
    if (permissions.size() <= PERMISSIONS_MAX) {
      permissions.addAll(record.permissions());
    }
  }

  private List<Cost> costliest() {
    return costs.values().stream().sorted(Comparator.comparing(Cost::price).reversed()).toList();
  }

  /// @param accepted names of findings, or labels of mistakes
  /// @throws ApiException if one is misspelt
  public Report report(List<String> accepted) {
    accepted.forEach(Mistake::of);
    List<String> parts = new ArrayList<>();
    findings.forEach((name, occurrence) -> {
      if (!accepted.contains(name) && !accepted.contains(Mistake.of(name).label())) {
        parts.add(describe(name, occurrence));
      }
    });
    int count = parts.size();
    if (count > 0) {
      parts.add(
          "If a finding is intended, add its name to the plugin's option 'accept' (in pytest, evenkeel_accept).");
    }
    if (!costs.isEmpty()) {
      parts.add(
          costliest().stream()
              .limit(COSTS_SHOWN)
              .map(each ->
                  String.format(
                      Locale.ROOT, "%9.1f RCU %9.1f WCU  %s", each.reads, each.writes, each.test))
              .collect(Collectors.joining("\n", "Costliest tests:\n", "")));
    }
    if (!parts.isEmpty()) {
      parts.addFirst("Evenkeel advice: " + count + (count == 1 ? " finding." : " findings."));
    }
    return new Report(count, String.join("\n\n", parts));
  }

  private static String describe(String name, Occurrence first) {
    Mistake mistake = Mistake.of(name);
    return String.join(
        "\n  ",
        name,
        mistake.problem(),
        "Test:    " + first.test + (first.others == 0 ? "" : ", and " + first.others + " more"),
        "Request: " + first.request,
        "Fix:     " + mistake.fix());
  }

  /// Returns the least policy for the requests as JSON.
  ///
  /// @param function selects the requests under this function's role; null for all
  /// @throws ApiException if no request or too many permissions were recorded
  public String policy(@Nullable String function) {
    if (permissions.size() > PERMISSIONS_MAX) {
      throw ApiException.validation(
          "The requests need more than " + PERMISSIONS_MAX + " permissions; run fewer tests");
    }
    List<TestRecord.Permission> needed =
        permissions.stream()
            .filter(each -> function == null || function.equals(each.function()))
            .toList();
    if (needed.isEmpty()) {
      throw ApiException.validation(
          "No request was recorded"
              + (function == null ? "" : " under the role of function '" + function + "'"));
    }
    return LeastPolicy.of(needed);
  }
}
