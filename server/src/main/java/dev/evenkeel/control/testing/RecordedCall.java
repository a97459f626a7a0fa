package dev.evenkeel.control.testing;

import dev.evenkeel.data.admin.RequestList;
import dev.evenkeel.data.model.FaultKind;
import dev.evenkeel.data.model.InternalTable;
import dev.evenkeel.frontend.api.Caller;
import dev.evenkeel.frontend.api.ForwardingCaller;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.policy.Access;
import dev.evenkeel.platform.telemetry.MeteredRequest;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// One request of a client, and what it did. It replaces the request's caller until the response,
/// and is then kept by the [RequestLog]. Thread-safe.
final class RecordedCall implements ForwardingCaller {
  private static final int PARAMETER_BYTES_MAX = 2_000;
  private static final int MESSAGE_CHARS_MAX = 500;
  private static final int SHOWN_CHARS_MAX = 300;

  /// An estimate for this object and its collections.
  private static final int OVERHEAD_BYTES = 500;

  private static final Pattern TABLE_IN_ARN = Pattern.compile(":table/([^/]+)(?:/index/([^/]+))?");
  private static final Pattern TABLE_IN_JSON =
      Pattern.compile("\"TableName\"\\s*:\\s*\"([\\w.-]{1,255})\"");

  private final String operation;
  private final byte[] parameters;
  private final boolean isCut;
  private final long timeMillis;
  private final Consumer<RecordedCall> onResponse;

  /// The faults that could have had an effect on this request.
  private final Set<FaultKind> exposures = new CopyOnWriteArraySet<>();

  private final Set<FaultKind> strikes = new CopyOnWriteArraySet<>();

  /// Replaced after the response, so that the log retains no connection.
  private volatile Caller caller;

  /// Null if the request is too malformed to name its tables.
  private volatile @Nullable List<String> tables;

  private volatile @Nullable String index;
  private volatile boolean isSelect;
  private volatile ResponseSummary response = ResponseSummary.NONE;
  private final AtomicLong itemsRead = new AtomicLong();
  private final AtomicLong readHalves = new AtomicLong();
  private final AtomicLong writeHalves = new AtomicLong();

  /// @param onResponse runs before the client receives the response
  RecordedCall(
      String operation,
      byte[] body,
      long timeMillis,
      Caller caller,
      Consumer<RecordedCall> onResponse) {
    this.operation = operation;
    this.parameters = Arrays.copyOf(body, Math.min(body.length, PARAMETER_BYTES_MAX));
    this.isCut = body.length > PARAMETER_BYTES_MAX;
    this.timeMillis = timeMillis;
    this.caller = caller;
    this.onResponse = onResponse;
  }

  void setAccesses(List<Access> accesses) {
    Set<String> names = new TreeSet<>();
    for (Access access : accesses) {
      Matcher found = TABLE_IN_ARN.matcher(access.resource());
      if (found.find() && !found.group(1).equals("*")) {
        names.add(found.group(1));
        if (found.group(2) != null) {
          index = found.group(2);
        }
      }
    }
    isSelect = accesses.stream().allMatch(each -> each.action().equals("dynamodb:PartiQLSelect"));
    tables = List.copyOf(names);
  }

  String operation() {
    return operation;
  }

  /// Whether the request is well-formed enough to name its tables.
  boolean isValid() {
    return tables != null;
  }

  List<String> tables() {
    return Objects.requireNonNullElse(tables, List.of());
  }

  boolean isInternal() {
    return tables().stream().anyMatch(InternalTable::isName);
  }

  /// Whether the request has only PartiQL statements that read.
  boolean isSelect() {
    return isSelect;
  }

  boolean hasSucceeded() {
    return response.error() == null;
  }

  void onExposed(FaultKind kind) {
    exposures.add(kind);
  }

  boolean wasExposed(FaultKind kind) {
    return exposures.contains(kind);
  }

  void onStruck(FaultKind kind) {
    strikes.add(kind);
    // The diagnosis of slow and failed requests would look for a real cause, and name a wrong one.
    @Nullable MeteredRequest request = metered();
    if (request != null) {
      request.setTrace(null);
    }
  }

  void onRead(int items) {
    itemsRead.addAndGet(items);
  }

  void onConsumed(boolean isWrite, long halves) {
    (isWrite ? writeHalves : readHalves).addAndGet(halves);
  }

  /// Estimates the retained memory.
  long bytes() {
    return OVERHEAD_BYTES
        + parameters.length
        + 2L * Objects.toString(index, "").length()
        + 2L * Objects.toString(response.message(), "").length()
        + tables().stream().mapToLong(each -> 2L * each.length() + 50).sum();
  }

  RequestList.Request describe(long number) {
    String json =
        PlainText.line(new String(parameters, StandardCharsets.UTF_8)) + (isCut ? "…" : "");
    List<String> names =
        isValid()
            ? tables().stream().map(PlainText::line).toList()
            : TABLE_IN_JSON
                .matcher(json)
                .results()
                .map(found -> found.group(1))
                .distinct()
                .toList();
    @Nullable String indexName = index;
    @Nullable String message = response.message();
    return new RequestList.Request(
        number,
        timeMillis,
        operation,
        names,
        indexName == null ? null : PlainText.line(indexName),
        json,
        response.error(),
        message == null ? null : PlainText.line(message),
        itemsRead.get(),
        response.items(),
        units(readHalves),
        units(writeHalves),
        strikes.stream().map(FaultKind::label).toList(),
        PlainText.line(
            String.join(" ", operation, String.join(",", names)).strip()
                + (indexName == null ? "" : "/" + indexName)
                + ": "
                + outcome()
                + "  "
                + PlainText.cut(json, SHOWN_CHARS_MAX)));
  }

  private String outcome() {
    List<String> parts = new ArrayList<>();
    strikes.forEach(kind -> parts.add("FAULT " + kind.label()));
    @Nullable String error = response.error();
    parts.add(
        error == null
            ? "OK"
            : error + (response.message() == null ? "" : " (" + response.message() + ")"));
    if (readHalves.get() > 0) {
      parts.add(
          itemsRead.get()
              + " read, "
              + response.items()
              + " returned, "
              + units(readHalves)
              + " RCU");
    }
    if (writeHalves.get() > 0) {
      parts.add(units(writeHalves) + " WCU");
    }
    return String.join(", ", parts);
  }

  private static BigDecimal units(AtomicLong halves) {
    return BigDecimal.valueOf(halves.get()).divide(BigDecimal.TWO);
  }

  @Override
  public void accept(Response sent) {
    Caller client = caller;
    caller = _ -> {};
    try {
      response = ResponseSummary.of(sent, MESSAGE_CHARS_MAX);
      onResponse.accept(this);
    } finally {
      client.accept(sent);
    }
  }

  @Override
  public Caller original() {
    return caller;
  }
}
