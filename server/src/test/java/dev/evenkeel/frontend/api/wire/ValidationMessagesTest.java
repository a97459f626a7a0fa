package dev.evenkeel.frontend.api.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.kit.Json;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests the validation messages of item operations, which differ from those of table operations.
final class ValidationMessagesTest {
  private static Structure input(String operation) {
    Structure.Builder entry = Structure.of("KeysAndAttributes");
    entry.optional("Keys", Shape.list(Shape.integer(0, 9), 1, 2));
    Structure.Builder input = Structure.of(operation + "Input");
    input.required("TableName", Shape.itemsTableName());
    input.optional("Limit", Shape.integer(1, 1_000));
    input.optional("ReturnValues", Shape.enumeration("NONE", "ALL_OLD"));
    input.optional("RequestItems", Shape.map(Shape.itemsTableName(), entry.build(), 1, 100));
    input.optional("ClientRequestToken", Shape.string(1, 4));
    return input.build();
  }

  private static String rejection(String operation, String members) {
    byte[] body = Json.bytes(members);
    return String.valueOf(
        catchThrowableOfType(ApiException.class, () -> input(operation).read(body)).getMessage());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          {'TableName':''}                             | Value at 'TableName' failed to satisfy constraint: Member must have length greater than or equal to 1
          {'TableName':'','ReturnValues':'X'}          | Value at 'TableName' failed to satisfy constraint: Member must have length greater than or equal to 1
          {'TableName':'é;'}                           | Value 'é;' at 'tableName' failed to satisfy constraint: Member must have length greater than or equal to 3
          {'TableName':'abc','Limit':0}                | Value at 'Limit' failed to satisfy constraint: Member must have value greater than or equal to 1
          {'TableName':'abc','Limit':1001}             | Value at 'Limit' failed to satisfy constraint: Member must have value less than or equal to 1000
          {'TableName':'abc','RequestItems':{}}        | Value at 'RequestItems' failed to satisfy constraint: Member must have length greater than or equal to 1
          {'TableName':'abc','RequestItems':{'Abc':{'Keys':[1,2,3]}}} | Value at 'RequestItems.Abc.member.Keys' failed to satisfy constraint: Member must have length less than or equal to 2
          {'TableName':'abc','ClientRequestToken':'12345'} | Value at 'ClientRequestToken' failed to satisfy constraint: Member must have length less than or equal to 4
          """)
  void earlyChecksUseWireNamesAndOmitValue(String members, String message) {
    assertThat(rejection("Query", members)).isEqualTo("1 validation error detected: " + message);
  }

  @Test
  void missingMemberOverridesEarlyChecks() {
    assertThat(rejection("Query", "{'Limit':0}"))
        .isEqualTo(
            "2 validation errors detected: Value '0' at 'limit' failed to satisfy constraint: Member"
                + " must have value greater than or equal to 1; Value null at 'tableName' failed to"
                + " satisfy constraint: Member must not be null");
  }

  @Test
  void onlyQueryAndScanCheckLimitEarly() {
    assertThat(rejection("ExecuteStatement", "{'TableName':'abc','Limit':0}"))
        .contains("Value '0' at 'limit'");
  }

  @Test
  void updateItemListsReturnValuesInDifferentOrder() {
    assertThat(rejection("UpdateItem", "{'TableName':'abc','ReturnValues':'X'}"))
        .isEqualTo(
            "1 validation error detected: Failed to satisfy constraint: Member must satisfy enum"
                + " value set: [ALL_OLD, UPDATED_OLD, ALL_NEW, UPDATED_NEW, NONE]");
  }

  @Test
  void singleItemWritesPrefixRequestErrors() {
    ApiException error = ApiException.validation("wrong");
    for (String write : List.of("PutItem", "UpdateItem", "DeleteItem")) {
      assertThat(ValidationMessages.of(write).ofRequest(error))
          .hasMessage("1 validation error detected: wrong");
    }
    for (String other : List.of("GetItem", "Query", "TransactWriteItems", "CreateTable")) {
      assertThat(ValidationMessages.of(other).ofRequest(error)).isSameAs(error);
    }
  }

  @Test
  void doesNotPrefixCountedOrCompleteErrors() {
    ValidationMessages messages = ValidationMessages.of("PutItem");
    for (ApiException error :
        List.of(
            ApiException.complete("whole"),
            ApiException.counted(List.of("a", "b")),
            ApiException.resourceNotFound())) {
      assertThat(messages.ofRequest(error)).isSameAs(error);
    }
  }

  @Test
  void formatsExtraConstraintsLikeModelConstraints() {
    assertThat(
            ValidationMessages.ofConstraint(
                "7", "Indexes.2.member.KeySchema", "Member must be odd"))
        .hasMessage(
            "1 validation error detected: Value '7' at 'indexes.2.member.keySchema' failed to satisfy"
                + " constraint: Member must be odd");
  }

  @Test
  void createTableReportsAMissingNameOnItsOwn() {
    Structure.Builder input = Structure.of("CreateTableInput");
    input.required("TableName", Shape.tableName());
    input.required("Other", Shape.string());
    assertThatThrownBy(() -> input.build().read(new byte[] {'{', '}'}))
        .hasMessage("The parameter 'TableName' is required but was not present in the request");
  }
}
