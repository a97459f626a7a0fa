package dev.evenkeel.tools.cli.admin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.data.admin.PartitionList;
import dev.evenkeel.tools.client.Fields;
import dev.evenkeel.tools.client.JsonText;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// Tests the table that `evenkeel partitions` prints.
class PartitionsCommandTest {
  private static List<String> lines(String json) throws Exception {
    Fields response =
        new Fields("test", Map.of("Partitions", JsonText.parse(json.replace('\'', '"'))));
    return PartitionsCommand.table(response.as(PartitionList.class).partitions()).lines();
  }

  @Test
  void eachZoneHasAColumn() throws Exception {
    assertThat(
            lines(
                "[{'partition':'21','from':'','to':'80','items':1200,'bytes':2048,'leader':2,"
                    + "'members':[{'node':3,'zone':'c','kind':'log'},"
                    + "{'node':1,'zone':'a','kind':'storage'},{'node':2,'zone':'b','kind':'storage'}]},"
                    + "{'partition':'22','from':'80','to':'','items':0,'bytes':0,'leader':0,"
                    + "'members':[{'node':1,'zone':'a','kind':'storage'},"
                    + "{'node':4,'zone':'a','kind':'storage'}]}]"))
        .containsExactly(
            "PARTITION  FROM   ITEMS  SIZE    ZONE a  ZONE b      ZONE c",
            "21         start  1200   2.0 KB  1       2 (leader)  3 (log)",
            "22         80     0      0 B     1, 4");
  }
}
