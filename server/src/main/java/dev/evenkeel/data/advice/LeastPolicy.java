package dev.evenkeel.data.advice;

import dev.evenkeel.data.text.JsonTree;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// Writes the IAM policy that allows some permissions and no others.
final class LeastPolicy {
  private LeastPolicy() {}

  /// Resources with the same actions share a statement. The test server's region and account say
  /// nothing about those of the deployment, so the ARNs leave both open.
  static String of(List<TestRecord.Permission> needed) {
    Map<String, Set<String>> actions = new TreeMap<>();
    for (TestRecord.Permission each : needed) {
      String resource = each.resource();
      actions
          .computeIfAbsent(
              resource.equals("*") ? resource : "arn:aws:dynamodb:*:*:" + resource,
              _ -> new TreeSet<>())
          .add(each.action());
    }
    Map<Set<String>, List<String>> resources = new LinkedHashMap<>();
    actions.forEach(
        (resource, all) -> resources.computeIfAbsent(all, _ -> new ArrayList<>()).add(resource));
    return resources.entrySet().stream()
        .map(each ->
            String.join(
                "\n",
                "    {",
                "      \"Effect\": \"Allow\",",
                "      \"Action\": " + JsonTree.write(List.copyOf(each.getKey())) + ",",
                "      \"Resource\": " + JsonTree.write(each.getValue()),
                "    }"))
        .collect(
            Collectors.joining(
                ",\n", "{\n  \"Version\": \"2012-10-17\",\n  \"Statement\": [\n", "\n  ]\n}"));
  }
}
