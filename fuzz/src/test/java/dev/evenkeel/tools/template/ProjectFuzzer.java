package dev.evenkeel.tools.template;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.fuzz.Seeds;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("fuzz")
class ProjectFuzzer {
  static Stream<byte[]> seeds() {
    return Seeds.of(
        "Resources: {T: {Type: AWS::Serverless::SimpleTable, Properties: &p {TableName: !Sub '${AWS::Region}', Tags: {a: !Join [a, [b, !Ref T]]}}}, U: {<<: *p}}",
        "{service: s, a: [b], functions: {f: {events: [{stream: '${self:a.0, opt:c}'}]}}}",
        "{DataModel: [{TableName: t, KeyAttributes: {PartitionKey: {AttributeName: p}}}]}",
        "{'Table':{'TableName':'t','KeySchema':[{'AttributeName':'p','KeyType':'HASH'}],'BillingModeSummary':{'BillingMode':'PROVISIONED'},'ProvisionedThroughput':{'ReadCapacityUnits':1},'GlobalSecondaryIndexes':[{'IndexName':'i','OnDemandThroughput':{'MaxReadRequestUnits':-1}}]}}",
        "{'TableName':'t','TimeToLiveSpecification':{'Enabled':true,'AttributeName':'ttl'}}");
  }

  @MethodSource("seeds")
  @FuzzTest
  void onlySyntaxErrorsAreThrown(byte[] data) {
    try {
      AttributeValue json = Yaml.parse(new String(data, UTF_8), _ -> {});
      Project project =
          new Project(
              new Project.Options("local", Map.of(), Set.of("f"), _ -> {}, _ -> {}), _ -> json);
      Path file = Path.of("serverless.yml");
      if (project.read(file, json)) {
        project.resolve(file);
      }
    } catch (SyntaxException e) {
      assertThat(e.reason()).isNotBlank();
    }
  }
}
