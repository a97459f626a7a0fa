package dev.evenkeel.tools.template;

import static dev.evenkeel.tools.client.Responses.members;
import static dev.evenkeel.tools.client.Responses.text;
import static dev.evenkeel.tools.template.Trees.at;
import static dev.evenkeel.tools.template.Trees.has;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.Responses;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What CDK and SAM keep beside a template for its deployment. Their files are read only if the
/// template needs them.
record Deployment(Path template, Project project) {
  private static final String QUOTED = "\"(?:[^\"\\\\]|\\\\.)*+\"|'[^']*+'";
  private static final Pattern TOML_STRING = Pattern.compile(QUOTED);
  private static final Pattern OVERRIDE =
      Pattern.compile(
          "(?:ParameterKey=)?(\\w++)(?:,ParameterValue)?=(?:\"([^\"]*+)\"|'([^']*+)'|(\\S*+))");

  /// Returns the stack's name, or an empty string if no file has it.
  String stackName() throws SyntaxException {
    for (Map.Entry<String, AttributeValue> artifact : cdkArtifacts().entrySet()) {
      AttributeValue properties = at(artifact.getValue(), "properties");
      if (text(at(properties, "templateFile")).equals(fileName())) {
        return has(properties, "stackName") ? text(at(properties, "stackName")) : artifact.getKey();
      }
    }
    return String.join("", samSetting("stack_name"));
  }

  /// Returns the name of the template's file, or that of its directory if the former says nothing.
  String defaultStackName() {
    String stem = fileName().replaceFirst("\\..*", "");
    Path directory = template.toAbsolutePath().normalize().resolveSibling("");
    return (stem.equals("template") ? String.valueOf(directory.getFileName()) : stem)
        .replaceAll("[^A-Za-z0-9]+", "-");
  }

  /// Returns the value that `sam deploy` passes for a parameter, or null.
  @Nullable String parameter(String name) throws SyntaxException {
    Matcher found = OVERRIDE.matcher(String.join(" ", samSetting("parameter_overrides")));
    @Nullable String value = null;
    while (found.find()) {
      if (found.group(1).equals(name)) {
        value = found.group(found.group(2) != null ? 2 : found.group(3) != null ? 3 : 4);
      }
    }
    return value;
  }

  /// Returns the file that CDK uploads for a nested stack, or null.
  ///
  /// @param url the unresolved `TemplateURL`, which ends with the asset's hash
  @Nullable Path nestedTemplate(AttributeValue url) throws SyntaxException {
    String reference = JsonText.text(url);
    for (AttributeValue artifact : cdkArtifacts().values()) {
      if (text(at(artifact, "type")).equals("cdk:asset-manifest")) {
        AttributeValue assets = project.include(template, text(at(artifact, "properties", "file")));
        for (Map.Entry<String, AttributeValue> asset : members(at(assets, "files")).entrySet()) {
          if (reference.contains("/" + asset.getKey() + ".json")) {
            return Project.sibling(template, text(at(asset.getValue(), "source", "path")));
          }
        }
      }
    }
    return null;
  }

  private Map<String, AttributeValue> cdkArtifacts() throws SyntaxException {
    return fileName().endsWith(".template.json")
        ? members(at(project.include(template, "manifest.json"), "artifacts"))
        : Map.of();
  }

  /// Returns the strings of a setting for `sam deploy` in SAM's default environment.
  private List<String> samSetting(String name) throws SyntaxException {
    if (!fileName().matches("template\\.(ya?ml|json)")) {
      return List.of();
    }
    boolean isBuilt = template.toAbsolutePath().resolveSibling("").endsWith(".aws-sam/build");
    for (String command : List.of("deploy", "global")) {
      for (String extension : List.of("toml", "yaml", "yml")) {
        AttributeValue settings =
            project.include(template, (isBuilt ? "../../" : "") + "samconfig." + extension);
        AttributeValue value = at(settings, "default", command, "parameters", name);
        List<String> strings =
            settings instanceof AttributeValue.S(String toml)
                ? tomlStrings(toml, "default." + command + ".parameters", name)
                : Stream.concat(Stream.of(value), Responses.elements(value).stream())
                    .map(Responses::text)
                    .filter(each -> !each.isEmpty())
                    .toList();
        if (!strings.isEmpty()) {
          return strings;
        }
      }
    }
    return List.of();
  }

  /// Reads a string or an array of strings, in the forms of TOML that SAM writes and documents.
  private static List<String> tomlStrings(String toml, String table, String key) {
    String lines = toml.replaceAll("(?m)^[ \\t]*+#.*$", "");
    Matcher section =
        Pattern.compile("(?ms)^[ \\t]*+\\[" + Pattern.quote(table) + "](.*?)(?:^[ \\t]*+\\[|\\z)")
            .matcher(lines);
    Matcher value =
        Pattern.compile(
                "(?m)^[ \\t]*+" + key + "\\s*+=\\s*+(" + QUOTED + "|\\[(?:" + QUOTED + "|[^]])*+)")
            .matcher(section.find() ? section.group(1) : "");
    return TOML_STRING
        .matcher(value.find() ? value.group(1) : "")
        .results()
        .map(MatchResult::group)
        .map(quoted -> {
          String content = quoted.substring(1, quoted.length() - 1);
          return quoted.startsWith("'") ? content : content.replaceAll("\\\\(.)", "$1");
        })
        .toList();
  }

  private String fileName() {
    return String.valueOf(template.getFileName());
  }
}
