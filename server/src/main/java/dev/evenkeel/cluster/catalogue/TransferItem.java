package dev.evenkeel.cluster.catalogue;

import static dev.evenkeel.cluster.catalogue.ItemFields.asList;
import static dev.evenkeel.cluster.catalogue.ItemFields.asNumber;
import static dev.evenkeel.cluster.catalogue.ItemFields.tuple;

import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.AttributeValue.N;
import dev.evenkeel.data.model.AttributeValue.S;
import java.util.List;

/// Converts a [Transfer] to and from a system item.
final class TransferItem {
  static final SystemRecord.Codec<Transfer> CODEC =
      new SystemRecord.Codec<>(TransferItem::encode, TransferItem::decode);

  private TransferItem() {}

  private static ItemFields encode(Transfer transfer) {
    TransferState state = transfer.state();
    return new ItemFields()
        .put("id", transfer.id())
        .put("table", transfer.table())
        .put("tableArn", transfer.tableArn())
        .put("tableUuid", transfer.tableUuid())
        .put("request", transfer.request())
        .put("fingerprint", transfer.fingerprint())
        .put(transfer.kind(), spec(transfer.spec()).toValue())
        .put("started", transfer.startMillis())
        .put("stage", state.stage().name())
        .put("shares", state.shares())
        .putList("done", state.done(), share -> N.of(share))
        .putList(
            "claims",
            state.claims(),
            claim -> tuple(N.of(claim.share()), N.of(claim.node()), N.of(claim.untilMillis())))
        .put("items", state.counts().items())
        .put("bytes", state.counts().bytes())
        .put("errors", state.counts().errors())
        .put("firstError", state.counts().firstError())
        .put(
            "problem",
            state.problem(),
            problem ->
                new ItemFields()
                    .put("reason", problem.reason())
                    .put("since", problem.sinceMillis())
                    .toValue())
        .put("end", state.end(), TransferItem::value)
        .put("bulk", transfer.isBulkPut() ? state.bulk() : null, TransferItem::value);
  }

  private static AttributeValue value(TransferState.End end) {
    return new ItemFields()
        .put("status", end.status().name())
        .put("time", end.millis())
        .put("code", end.code())
        .put("message", end.message())
        .toValue();
  }

  private static AttributeValue value(BulkProgress bulk) {
    return new ItemFields()
        .put("serial", bulk.serial())
        .put("listing", bulk.listing())
        .put("total", bulk.totalBytes())
        .put("object", bulk.object())
        .put("index", bulk.index())
        .putList("failed", bulk.failed(), record -> N.of(record))
        .put("result", bulk.result(), TransferItem::value)
        .toValue();
  }

  private static ItemFields spec(Transfer.Spec spec) {
    ItemFields fields = new ItemFields().put("bucket", spec.bucket()).put("prefix", spec.prefix());
    return switch (spec) {
      case Transfer.Export export ->
          fields
              .put("format", export.format().name())
              .put("from", export.fromMicros())
              .put("to", export.toMicros())
              .put("oldImages", export.hasOldImages())
              .put("keyCondition", export.filter().keyCondition())
              .put("condition", export.filter().condition())
              .put("projection", export.filter().projection())
              .putTexts("names", export.filter().names())
              .put("values", AttributeValue.B.of(export.filter().values().bytes()));
      case Transfer.Import source ->
          fields
              .put("format", source.format().name())
              .put("compression", source.compression().name())
              .put("delimiter", String.valueOf(source.delimiter()))
              .putList("header", source.header(), S::new);
      case Transfer.BulkPut(var input, var output, long unitsMax) ->
          spec(input)
              .put("outputBucket", output.bucket())
              .put("outputPrefix", output.prefix())
              .put("reportsErrors", output.hasErrors())
              .put("reportsConditions", output.hasConditionFailures())
              .put("units", unitsMax);
    };
  }

  private static Transfer decode(ItemFields item) {
    return new Transfer(
        item.text("id"),
        item.number("table"),
        item.text("tableArn"),
        item.text("tableUuid"),
        item.text("request"),
        item.text("fingerprint"),
        item.has("export")
            ? export(ItemFields.of(item.value("export")))
            : item.has("import")
                ? source(ItemFields.of(item.value("import")))
                : bulkPut(ItemFields.of(item.value("bulk-put"))),
        item.number("started"),
        new TransferState(
            TransferState.Stage.valueOf(item.text("stage")),
            (int) item.number("shares"),
            item.list("done", share -> (int) asNumber(share)),
            item.list("claims", claim -> claim(asList(claim))),
            new TransferState.Counts(
                item.number("items"),
                item.number("bytes"),
                item.number("errors"),
                item.text("firstError")),
            item.optional("problem", problem -> problem(ItemFields.of(problem))),
            item.optional("end", end -> end(ItemFields.of(end))),
            item.has("bulk") ? bulk(ItemFields.of(item.value("bulk"))) : BulkProgress.NONE));
  }

  private static Transfer.BulkPut bulkPut(ItemFields spec) {
    return new Transfer.BulkPut(
        source(spec),
        new Transfer.Output(
            spec.text("outputBucket"),
            spec.text("outputPrefix"),
            spec.bool("reportsErrors"),
            spec.bool("reportsConditions")),
        spec.number("units"));
  }

  private static BulkProgress bulk(ItemFields bulk) {
    return new BulkProgress(
        bulk.number("serial"),
        bulk.number("listing"),
        bulk.number("total"),
        (int) bulk.number("object"),
        bulk.number("index"),
        bulk.list("failed", ItemFields::asNumber),
        bulk.optional("result", end -> end(ItemFields.of(end))));
  }

  private static Transfer.Export export(ItemFields spec) {
    return new Transfer.Export(
        spec.text("bucket"),
        spec.text("prefix"),
        Transfer.Format.valueOf(spec.text("format")),
        spec.number("from"),
        spec.number("to"),
        spec.bool("oldImages"),
        new Transfer.Filter(
            spec.optional("keyCondition", ItemFields::asText),
            spec.optional("condition", ItemFields::asText),
            spec.optional("projection", ItemFields::asText),
            spec.texts("names"),
            BinaryItem.wrap(ItemFields.asBytes(spec.value("values")).array())));
  }

  private static Transfer.Import source(ItemFields spec) {
    return new Transfer.Import(
        spec.text("bucket"),
        spec.text("prefix"),
        Transfer.Format.valueOf(spec.text("format")),
        Transfer.Compression.valueOf(spec.text("compression")),
        spec.text("delimiter").charAt(0),
        spec.list("header", ItemFields::asText));
  }

  private static TransferState.Claim claim(List<AttributeValue> claim) {
    return new TransferState.Claim(
        (int) asNumber(claim.get(0)), (int) asNumber(claim.get(1)), asNumber(claim.get(2)));
  }

  private static TransferState.Problem problem(ItemFields problem) {
    return new TransferState.Problem(problem.text("reason"), problem.number("since"));
  }

  private static TransferState.End end(ItemFields end) {
    return new TransferState.End(
        TransferState.Status.valueOf(end.text("status")),
        end.number("time"),
        end.text("code"),
        end.text("message"));
  }
}
