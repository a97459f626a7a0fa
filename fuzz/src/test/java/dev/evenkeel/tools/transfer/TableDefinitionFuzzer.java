package dev.evenkeel.tools.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.fuzz.Seeds;
import dev.evenkeel.tools.client.JsonText;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("fuzz")
class TableDefinitionFuzzer {
  static Stream<byte[]> seeds() {
    return Seeds.of(
        "{'Table':{'TableName':'t','KeySchema':[{'AttributeName':'p','KeyType':'HASH'}],'BillingModeSummary':{'BillingMode':'PROVISIONED'},'ProvisionedThroughput':{'ReadCapacityUnits':1},'GlobalSecondaryIndexes':[{'IndexName':'i','OnDemandThroughput':{'MaxReadRequestUnits':-1}}]}}",
        "{'TableName':'t','TimeToLiveSpecification':{'Enabled':true,'AttributeName':'ttl'}}");
  }

  @MethodSource("seeds")
  @FuzzTest
  void onlySyntaxErrorsAreThrown(byte[] data) {
    try {
      assertThat(TableDefinition.of(JsonText.parse(new String(data, UTF_8)))).isNotNull();
    } catch (SyntaxException e) {
      assertThat(e.reason()).isNotBlank();
    }
  }
}
