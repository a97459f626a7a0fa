package dev.evenkeel.control.backups;

import dev.evenkeel.cluster.catalogue.DeletionMarks;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.frontend.api.admin.JsonOperation;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import dev.evenkeel.platform.deletion.Candidate;
import dev.evenkeel.platform.deletion.DeferredDeletion;
import dev.evenkeel.platform.deletion.Mark;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/// The admin operations on backups and history that have expired and await their deletion.
///
/// @param marks null if this process has no archive
public record ExpiredDataOperations(@Nullable DeletionMarks marks) {
  private static final int CODE_BYTES = 4;

  private static final Structure.Builder DESCRIBE = Structure.of("DescribeExpiredDataInput");
  private static final Member<Boolean> REFRESH = DESCRIBE.optional("Refresh", Shape.bool());
  private static final Structure DESCRIBE_INPUT = DESCRIBE.build();

  private static final Structure.Builder ONE = Structure.of("ExpiredDataInput");
  private static final Member<String> ID = ONE.required("Id", Shape.name(1, 255));
  private static final Structure ONE_INPUT = ONE.build();

  private static final Structure.Builder DELETE = Structure.of("DeleteExpiredDataInput");
  private static final Member<String> CODE = DELETE.required("Code", Shape.string(1, 64));
  private static final Structure DELETE_INPUT = DELETE.build();

  public List<JsonOperation> all() {
    return List.of(
        new JsonOperation(
            "DescribeExpiredData",
            DESCRIBE_INPUT,
            request -> describe(request.get(REFRESH, false) ? require().requestCleanup() : 0)),
        new JsonOperation("KeepExpiredData", ONE_INPUT, request -> keep(request.need(ID))),
        new JsonOperation("ReleaseExpiredData", ONE_INPUT, request -> release(request.need(ID))),
        new JsonOperation(
            "DeleteExpiredData", DELETE_INPUT, request -> delete(request.need(CODE))));
  }

  private DeletionMarks require() {
    if (marks == null) {
      throw ApiException.validation("This process has no archive: start it with --archive");
    }
    return marks;
  }

  private JsonOut describe(long request) {
    // The marks are read last, so that they include the result of the completed cleanup.
    DeletionMarks.Cleanup cleanup = require().cleanup();
    long running = require().runningMillis();
    List<Mark> all = require().all();
    JsonOut out =
        JsonOut.start()
            .number("request", request)
            .number("requestsUpTo", cleanup.completed())
            .string("problem", cleanup.problem())
            .string("code", code(all))
            .array("expired");
    for (Mark mark : all) {
      out.object()
          .string("id", mark.id())
          .string("description", description(mark))
          .string("state", mark.state().name().toLowerCase(Locale.ROOT))
          .number("secondsLeft", Math.ceilDiv(Math.max(0, mark.dueMillis() - running), 1_000))
          .end();
    }
    return out.endArray();
  }

  private static String description(Mark mark) {
    if (mark.boundary() == Candidate.WHOLE) {
      return mark.description();
    }
    // A partition that has never been written has the commit time 0.
    long seconds = Math.ceilDiv(mark.boundary(), 1_000_000);
    return mark.description()
        + " before "
        + (seconds > 1 ? Instant.ofEpochSecond(seconds) : "its first write");
  }

  /// Identifies the data that is not kept, so that a confirmation cannot delete more than its list
  /// showed.
  private static String code(List<Mark> all) {
    CRC32C sum = new CRC32C();
    all.stream()
        .filter(mark -> !mark.isKept())
        .forEach(mark ->
            sum.update(
                (mark.id() + " " + mark.boundary() + "\n").getBytes(StandardCharsets.UTF_8)));
    return HexFormat.of().toHexDigits(sum.getValue(), 2 * CODE_BYTES);
  }

  private Mark find(String id) {
    @Nullable Mark mark = require().find(id);
    if (mark == null) {
      throw ApiException.validation(
          "No expired data has the ID " + id + "; run 'evenkeel archive expired' to list the IDs");
    }
    return mark;
  }

  private JsonOut keep(String id) {
    while (true) {
      Mark mark = find(id);
      if (mark.state() == Mark.State.DELETING) {
        throw ApiException.validation("Cannot keep " + id + ": its deletion has begun");
      }
      if (DeferredDeletion.keep(require(), mark)) {
        return JsonOut.start().string("description", mark.description());
      }
    }
  }

  /// Removes the mark, so that the whole wait begins again. Repeating this changes nothing.
  private JsonOut release(String id) {
    Mark mark = find(id);
    if (mark.isKept() && !require().replace(id, mark, null)) {
      return release(id);
    }
    return JsonOut.start()
        .string("description", mark.description() + (mark.isKept() ? "" : ", which was not kept"));
  }

  private JsonOut delete(String code) {
    List<Mark> all = require().all();
    if (!code.equals(code(all))) {
      throw ApiException.validation(
          "The code "
              + code
              + " does not belong to the present list of expired data; run 'evenkeel archive prune' to see the list and its code");
    }
    DeferredDeletion.hasten(require(), all);
    return describe(require().requestCleanup());
  }
}
