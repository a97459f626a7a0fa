package dev.evenkeel.frontend.api.table;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.data.model.Limits;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.text.JsonTree;
import dev.evenkeel.frontend.api.schema.GlobalIndexShape;
import dev.evenkeel.frontend.api.schema.TableShapes;
import dev.evenkeel.frontend.api.schema.VectorIndexRules;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;

/// Creates the target tables of imports by the rules of CreateTable.
public final class ImportedTables {
  /// A subset of CreateTable's input.
  public static final Structure PARAMETERS = parameters();

  private final CreateTable createTable;

  public ImportedTables(TableService service, PolicyRules policies) {
    this.createTable = new CreateTable(service, policies);
  }

  private static Structure parameters() {
    Structure.Builder input = Structure.of("TableCreationParameters");
    input.required(
        "TableName", Shape.name(Limits.TABLE_NAME_CHARS_MIN, Limits.TABLE_NAME_CHARS_MAX));
    input.required("AttributeDefinitions", TableShapes.Definition.LIST);
    input.required("KeySchema", TableShapes.KeyElement.LIST);
    input.optional("BillingMode", TableShapes.BILLING_MODE);
    input.optional("ProvisionedThroughput", TableShapes.Throughput.SHAPE);
    input.optional("OnDemandThroughput", TableShapes.OnDemand.SHAPE);
    input.optional("SSESpecification", TableShapes.Encryption.SHAPE);
    input.optional(
        "GlobalSecondaryIndexes",
        Shape.list(new GlobalIndexShape("GlobalSecondaryIndex", true).structure));
    input.optional("VectorIndexes", VectorIndexRules.LIST);
    return input.build();
  }

  /// Validates the parameters, and returns their table without adding it. Blocks.
  public Table of(Members parameters, int partitionsMin) {
    return createTable.newTable(
        createTable.input().read(JsonTree.write(parameters.toTree()).getBytes(UTF_8)),
        partitionsMin);
  }

  /// @throws ApiException if a table with that name exists
  public void add(Table table) {
    createTable.add(table);
  }
}
