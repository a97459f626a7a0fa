package dev.evenkeel.frontend.api.transfer;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.admin.AdminOperation;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import dev.evenkeel.service.transfer.ImportErrors;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/// Lists the lines that an import has rejected. It takes the place of AWS's CloudWatch log.
///
/// @param errors null if the region has no archive
record ListImportErrors(DescribeTransfer imports, @Nullable ImportErrors errors)
    implements AdminOperation {
  private static final Structure.Builder INPUT = Structure.of("ListImportErrorsInput");
  private static final Member<String> ARN = INPUT.required("ImportArn", Shape.string(37, 1024));
  private static final Member<String> TOKEN = INPUT.optional("NextToken", Shape.string(0, 32));
  private static final Structure SHAPE = INPUT.build();

  @Override
  public Structure input() {
    return SHAPE;
  }

  @Override
  public Response run(Members request) {
    String id = imports.find(request.need(ARN)).id();
    if (errors == null) {
      throw ApiException.validation(
          "The errors are in the archive: start the region's nodes with --archive");
    }
    try {
      ImportErrors.Page page = errors.page(id, request.get(TOKEN, ""));
      JsonOut out = JsonOut.start().array("errors");
      page.rejections()
          .forEach(each ->
              out.object()
                  .string("key", each.key())
                  .number("line", each.line())
                  .string("reason", each.reason())
                  .end());
      return Response.ok(
          out.endArray().string("NextToken", page.next().isEmpty() ? null : page.next()));
    } catch (IOException e) {
      throw ApiException.internal("cannot read the archive: " + e.getMessage());
    }
  }
}
