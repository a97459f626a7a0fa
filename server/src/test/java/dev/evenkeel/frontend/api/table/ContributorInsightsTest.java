package dev.evenkeel.frontend.api.table;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.frontend.api.TestDatabase;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class ContributorInsightsTest {
  @RegisterExtension private final TestDatabase db = new TestDatabase();

  private String update(String table, String action, String more) {
    return db.ok(
        "UpdateContributorInsights",
        "{'TableName':'%s','ContributorInsightsAction':'%s'%s}".formatted(table, action, more));
  }

  private String list(String request) {
    return db.ok("ListContributorInsights", request);
  }

  @Test
  void enablesAndDisablesInsights() {
    db.create("Tab", "h:S");
    String off = "{'TableName':'Tab','ContributorInsightsStatus':'DISABLED'}";
    assertThat(db.ok("DescribeContributorInsights", "")).isEqualTo(off);
    assertThat(update("Tab", "DISABLE", "")).isEqualTo(off);
    assertThat(update("Tab", "ENABLE", ",'ContributorInsightsMode':'THROTTLED_KEYS'"))
        .isEqualTo(
            "{'TableName':'Tab','ContributorInsightsStatus':'ENABLING',"
                + "'ContributorInsightsMode':'THROTTLED_KEYS'}");
    assertThat(db.ok("DescribeContributorInsights", ""))
        .contains(
            "'ContributorInsightsStatus':'ENABLED'",
            "'LastUpdateDateTime':",
            "'ContributorInsightsMode':'THROTTLED_KEYS'");
    assertThat(update("Tab", "DISABLE", "")).contains("'DISABLING'");
    assertThat(db.ok("DescribeContributorInsights", "")).isEqualTo(off);
  }

  @Test
  void listsEnabledTargetsWithPagination() {
    db.create("Tab", "h:S");
    db.create("Other", "h:S");
    db.ok(
        "UpdateTable",
        """
        'AttributeDefinitions':[{'AttributeName':'g','AttributeType':'S'}],
        'GlobalSecondaryIndexUpdates':[{'Create':{'IndexName':'byG',
          'Projection':{'ProjectionType':'ALL'},
          'KeySchema':[{'AttributeName':'g','KeyType':'HASH'}]}}]\
        """);
    assertThat(list("{}")).isEqualTo("{'ContributorInsightsSummaries':[]}");
    update("Tab", "ENABLE", "");
    update("Tab", "ENABLE", ",'IndexName':'byG'");
    update("Other", "ENABLE", "");
    assertThat(list("{'TableName':'Other'}"))
        .contains("Other")
        .doesNotContain("'Tab'", "NextToken");
    String first = list("{'MaxResults':2}");
    assertThat(first).contains("'Other'", "'Tab'", "'NextToken':'Tab'").doesNotContain("byG");
    assertThat(list("{'MaxResults':2,'NextToken':'Tab'}"))
        .isEqualTo(
            "{'ContributorInsightsSummaries':[{'TableName':'Tab','IndexName':'byG',"
                + "'ContributorInsightsStatus':'ENABLED',"
                + "'ContributorInsightsMode':'ACCESSED_AND_THROTTLED_KEYS'}]}");
  }

  @Test
  void reportsMissingTableOrIndex() {
    db.create("Tab", "h:S");
    assertThat(
            db.rejection(
                "UpdateContributorInsights",
                "'IndexName':'nope','ContributorInsightsAction':'ENABLE'"))
        .isEqualTo(
            "ResourceNotFoundException: Requested resource not found: Index: nope not found for"
                + " table: Tab");
    assertThat(db.rejection("ListContributorInsights", "{'TableName':'abd'}"))
        .isEqualTo("ResourceNotFoundException: Requested resource not found: Table: abd not found");
  }
}
