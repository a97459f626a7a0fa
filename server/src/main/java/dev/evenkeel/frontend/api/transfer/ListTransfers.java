package dev.evenkeel.frontend.api.transfer;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.evenkeel.cluster.catalogue.Transfer;
import dev.evenkeel.cluster.catalogue.TransferStore;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.frontend.api.Needs;
import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.table.TableResolver;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// ListExports or ListImports. The newest transfer comes first.
final class ListTransfers implements Operation.Blocking {
  private static final int PAGE_MAX = 25;

  /// The model requires hexadecimal tokens of at least 112 digits for imports.
  private static final int TOKEN_BYTES = 56;

  private final TransferStore transfers;
  private final TableResolver tables;
  private final boolean isExport;
  private final Member<String> table;
  private final Member<Integer> limit;
  private final Member<String> token;
  private final Structure input;

  ListTransfers(TransferStore transfers, TableResolver tables, boolean isExport) {
    this.transfers = transfers;
    this.tables = tables;
    this.isExport = isExport;
    Structure.Builder builder = Structure.of(isExport ? "ListExportsInput" : "ListImportsInput");
    this.table = builder.optional("TableArn", Shape.tableName());
    this.limit = builder.optional(isExport ? "MaxResults" : "PageSize", Shape.integer(1, PAGE_MAX));
    this.token =
        builder.optional(
            "NextToken", isExport ? Shape.string() : Shape.string(2 * TOKEN_BYTES, 1024));
    this.input = builder.build();
  }

  @Override
  public String name() {
    return isExport ? "ListExports" : "ListImports";
  }

  @Override
  public Structure input() {
    return input;
  }

  @Override
  public void needs(Members request, Needs needs) {
    needs.table(request.get(table));
  }

  @Override
  public Response run(Members request) {
    @Nullable String name =
        request.has(table) ? tables.arns().tableName(request.need(table)) : null;
    // A table does not inherit the exports of an earlier table of its name.
    @Nullable Table owner = isExport && name != null ? tables.find(name) : null;
    @Nullable String after = request.get(token);
    if (after != null && !isToken(after)) {
      throw TransferRequests.invalidNextToken(after);
    }
    List<Transfer> rest =
        transfers.all().reversed().stream()
            .filter(each ->
                each.kind().equals(isExport ? "export" : "import")
                    && (name == null || each.tableName().equals(name)))
            .filter(each -> owner == null || each.tableUuid().equals(owner.identity().uuid()))
            .filter(each -> after == null || token(each).compareTo(after) < 0)
            .toList();
    List<Transfer> page = rest.subList(0, Math.min(rest.size(), request.get(limit, PAGE_MAX)));
    JsonOut out = JsonOut.start().array(isExport ? "ExportSummaries" : "ImportSummaryList");
    page.forEach(each -> TransferJson.summarize(each, out));
    return Response.ok(
        out.endArray()
            .string("NextToken", page.size() < rest.size() ? token(page.getLast()) : null));
  }

  private static boolean isToken(String text) {
    return text.matches("[0-9a-f]{" + 2 * TOKEN_BYTES + "}")
        && new String(HexFormat.of().parseHex(text), US_ASCII)
            .matches(TransferRequests.ID + "\\x00*");
  }

  /// Tokens sort like IDs.
  private static String token(Transfer transfer) {
    return HexFormat.of().formatHex(Arrays.copyOf(transfer.id().getBytes(US_ASCII), TOKEN_BYTES));
  }
}
