package dev.evenkeel.frontend.api.transfer;

import dev.evenkeel.cluster.catalogue.Transfer;
import dev.evenkeel.cluster.catalogue.TransferStore;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.frontend.api.Caller;
import dev.evenkeel.frontend.api.Needs;
import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.frontend.api.Permissions;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// DescribeExport or DescribeImport.
final class DescribeTransfer implements Operation.Blocking {
  private static final Pattern ARN =
      Pattern.compile("(arn:[^/]+:table/[^/]+)/(export|import)/([0-9a-zA-Z-]{1,64})");

  private final TransferStore transfers;
  private final String kind;
  private final Member<String> arn;
  private final Structure input;

  /// @param kind `Export` or `Import`
  DescribeTransfer(TransferStore transfers, String kind) {
    this.transfers = transfers;
    this.kind = kind;
    Structure.Builder builder = Structure.of("Describe" + kind + "Input");
    this.arn = builder.required(kind + "Arn", Shape.string(37, 1024));
    this.input = builder.build();
  }

  @Override
  public String name() {
    return "Describe" + kind;
  }

  @Override
  public Structure input() {
    return input;
  }

  @Override
  public void needs(Members request, Needs needs) {
    needs.resource(request.need(arn));
  }

  @Override
  public Response run(Members request) {
    return Response.ok(TransferJson.describe(find(request.need(arn)), false));
  }

  @Override
  public Response run(Members request, Caller caller, Permissions permissions) {
    Transfer transfer = find(request.need(arn));
    boolean showsData =
        permissions.allows("evenkeel:ListImportErrors", null)
            || permissions.allows("dynamodb:ImportTable", transfer.tableArn());
    return Response.ok(TransferJson.describe(transfer, showsData));
  }

  Transfer find(String given) {
    Matcher matcher = ARN.matcher(given);
    if (!matcher.matches() || !matcher.group(2).equalsIgnoreCase(kind)) {
      throw ApiException.validation("Invalid " + kind + " ARN");
    }
    @Nullable Transfer transfer = transfers.find(matcher.group(3));
    if (transfer == null || !transfer.arn().equals(given)) {
      throw ApiException.of(
          kind.equals("Export")
              ? ApiException.Kind.EXPORT_NOT_FOUND
              : ApiException.Kind.IMPORT_NOT_FOUND,
          kind
              + " not found: "
              + (kind.equals("Export")
                  ? "Export not found: " + given
                  : "Import with arn: " + given + " doesn't exist"));
    }
    return transfer;
  }
}
