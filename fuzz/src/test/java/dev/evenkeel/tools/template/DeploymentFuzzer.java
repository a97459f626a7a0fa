package dev.evenkeel.tools.template;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.fuzz.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.provider.MethodSource;

/// Each input serves as the files that SAM, Serverless and CDK keep beside a template.
@Tag("fuzz")
class DeploymentFuzzer {
  private static final String STACK =
      "{Parameters: {P: {Default: d}}, Resources: {T: {Type: AWS::Serverless::SimpleTable, Properties: {TableName: !Sub '${P}-${AWS::StackName}'}}, N: {Properties: {TemplateURL: /h.json, Parameters: {P: p}}}}}";
  private static final String SERVICE =
      "{service: s, resources: {Resources: {T: {Type: AWS::Serverless::SimpleTable, Properties: {TableName: '${env:FUZZED}'}}}}}";

  @TempDir private static Path directory;

  /// The project reads only files that exist.
  @BeforeAll
  static void createFiles() throws IOException {
    for (String name : List.of("samconfig.toml", ".env", "manifest.json")) {
      Files.createFile(directory.resolve(name));
    }
  }

  static Stream<byte[]> seeds() {
    return Seeds.of(
        "[default.deploy.parameters]\nstack_name = 's'\nparameter_overrides = ['P=\\'a b\\'']",
        "export FUZZED = 'orders' # comment\r\n",
        "{'artifacts':{'a':{'type':'cdk:asset-manifest','properties':{'file':'manifest.json','templateFile':'a.template.json'}}},'files':{'h':{'source':{'path':'a.template.json'}}}}");
  }

  @MethodSource("seeds")
  @FuzzTest
  void onlySyntaxErrorsAreThrown(byte[] data) {
    String text = new String(data, UTF_8);
    for (String name : List.of("template.yaml", "serverless.yml", "a.template.json")) {
      Project project =
          new Project(
              new Project.Options("local", Map.of(), Set.of(), _ -> {}, _ -> {}),
              file ->
                  file.endsWith("manifest.json")
                      ? Yaml.parse(text, _ -> {})
                      : new AttributeValue.S(text));
      Path file = directory.resolve(name);
      try {
        String template = name.equals("serverless.yml") ? SERVICE : STACK;
        if (project.read(file, Yaml.parse(template, _ -> {}))) {
          project.resolve(file);
        }
      } catch (SyntaxException e) {
        assertThat(e.reason()).isNotBlank();
      }
    }
  }
}
