package dev.evenkeel.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.kit.Await;
import dev.evenkeel.kit.Json;
import java.time.Duration;
import java.util.Map;

/// Exports and imports a [ConfiguredTable] through the bucket [#BUCKET].
record Transfers(RetryingClient client) {
  static final String BUCKET = "transfers";
  private static final Duration LIMIT = Duration.ofMinutes(2);

  /// Requests an export of the table as it was at a time in the past.
  Response export(ConfiguredTable table, long epochSeconds) {
    return client.send(
        "ExportTableToPointInTime",
        """
        {"TableArn": "%s", "S3Bucket": "%s", "ExportTime": %d, "ClientToken": "at-%3$d"}
        """
            .formatted(table.arn(client), BUCKET, epochSeconds));
  }

  /// Waits for an export, imports it as a new table, and waits for the import.
  ConfiguredTable importAs(String name, Response export) throws Exception {
    assertThat(export.isSuccess()).as("%s", export).isTrue();
    String manifest = String.valueOf(Json.at(await("Export", export.json()), "ExportManifest"));
    await(
        "Import",
        client.call(
            "ImportTable",
            """
            {"ClientToken": "%s", "InputFormat": "DYNAMODB_JSON", "InputCompressionType": "GZIP",
             "S3BucketSource": {"S3Bucket": "%s", "S3KeyPrefix": "%s"},
             "TableCreationParameters": %s}
            """
                .formatted(
                    name,
                    BUCKET,
                    manifest.replace("manifest-summary.json", "data/"),
                    Table.named(name).json())));
    return new ConfiguredTable(name);
  }

  /// Returns the description of a transfer once it has completed.
  private Object await(String kind, Map<?, ?> started) throws Exception {
    String request =
        "{\"%sArn\": \"%s\"}".formatted(kind, Json.at(description(started), kind + "Arn"));
    Object ended =
        Await.value(
            LIMIT,
            "the end of " + request,
            () -> describe(kind, request),
            job -> !"IN_PROGRESS".equals(Json.at(job, kind + "Status")));
    assertThat(Json.at(ended, kind + "Status")).as("%s", ended).isEqualTo("COMPLETED");
    return ended;
  }

  private Object describe(String kind, String request) {
    return description(client.call("Describe" + kind, request));
  }

  private static Object description(Map<?, ?> response) {
    return response.values().iterator().next();
  }
}
