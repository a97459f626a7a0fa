package dev.evenkeel.control.testing;

import dev.evenkeel.data.admin.RequestList;
import dev.evenkeel.data.model.FaultKind;
import dev.evenkeel.data.model.InternalTable;
import dev.evenkeel.frontend.api.Caller;
import dev.evenkeel.frontend.api.ForwardingCaller;
import dev.evenkeel.frontend.api.Origin;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.policy.Access;
import dev.evenkeel.frontend.policy.Principal;
import dev.evenkeel.platform.telemetry.MeteredRequest;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// One request of a client, and what it did. It replaces the request's caller until the response,
/// and is then kept by the [RequestLog]. Thread-safe.
final class RecordedCall implements ForwardingCaller {
  private static final int PARAMETER_BYTES_MAX = 2_000;
  private static final int MESSAGE_CHARS_MAX = 500;

  /// An estimate for this object and its collections.
  private static final int OVERHEAD_BYTES = 500;

  private static final String TABLE = ":table/";
  private static final String INDEX = "/index/";
  private static final Pattern TABLE_IN_JSON =
      Pattern.compile("\"TableName\"\\s*:\\s*\"([\\w.-]{1,255})\"");

  private final String operation;
  private final byte[] parameters;
  private final boolean isCut;

  /// The [RequestText] of a request whose expressions may be missing from `parameters`, or null.
  private final @Nullable String shortened;

  private final Arrival arrival;

  /// The faults that could have had an effect on this request. Collected only in a sweep.
  private final Set<FaultKind> exposures = new CopyOnWriteArraySet<>();

  private final Set<FaultKind> strikes = new CopyOnWriteArraySet<>();

  /// Replaced after the response, so that the log retains no connection.
  private volatile Caller caller;

  /// Null if the request is too malformed to name its tables.
  private volatile @Nullable List<String> tables;

  /// Null for a malformed request, and after the response.
  private volatile @Nullable CallEffects effects;

  /// Null outside a sweep, and after the response.
  private volatile @Nullable UndoLog undoLog;

  /// Set at the response, and only in a sweep.
  private volatile Footprint footprint = Footprint.NONE;

  private volatile boolean hasWritten;

  /// Receives the step that sends the response.
  private volatile Consumer<Runnable> delivery = Runnable::run;

  private volatile @Nullable String index;
  private volatile boolean isSelect;
  private volatile ResponseSummary response = ResponseSummary.NONE;
  private final AtomicLong itemsRead = new AtomicLong();
  private final AtomicLong readHalves = new AtomicLong();
  private final AtomicLong writeHalves = new AtomicLong();

  /// The circumstances in which a request has arrived.
  ///
  /// @param step the step of a sweep, or null
  /// @param role replaces the caller's permissions, or null
  /// @param onResponse runs before the client receives the response
  record Arrival(
      long timeMillis,
      @Nullable Step step,
      FunctionRoles.@Nullable Session role,
      BiConsumer<RecordedCall, @Nullable CallEffects> onResponse) {}

  RecordedCall(
      String operation, byte[] body, Caller caller, Arrival arrival, @Nullable UndoLog undoLog) {
    this.undoLog = undoLog;
    if (undoLog != null) {
      undoLog.onRequest();
    }
    this.operation = operation;
    this.parameters = Arrays.copyOf(body, Math.min(body.length, PARAMETER_BYTES_MAX));
    this.isCut = body.length > PARAMETER_BYTES_MAX;
    this.shortened =
        isCut && new String(body, StandardCharsets.ISO_8859_1).contains("Expression")
            ? RequestText.of(new String(body, StandardCharsets.UTF_8))
            : null;
    this.caller = caller;
    this.arrival = arrival;
  }

  void onParsed(Members request, List<Access> accesses) {
    List<String> names = new ArrayList<>(1);
    boolean selects = true;
    for (Access access : accesses) {
      selects &= access.action().equals("dynamodb:PartiQLSelect");
      String arn = access.resource();
      int start = arn.indexOf(TABLE);
      if (start >= 0) {
        int end = arn.indexOf('/', start + TABLE.length());
        String name = arn.substring(start + TABLE.length(), end < 0 ? arn.length() : end);
        if (!name.isEmpty() && !name.equals("*") && !names.contains(name)) {
          names.add(name);
        }
        if (end >= 0 && arn.startsWith(INDEX, end)) {
          index = arn.substring(end + INDEX.length());
        }
      }
    }
    names.sort(null);
    isSelect = selects;
    tables = List.copyOf(names);
    effects = new CallEffects(request, accesses);
  }

  /// Call only for a valid request, and before its response.
  CallEffects effects() {
    return Objects.requireNonNull(effects);
  }

  @Nullable UndoLog undoLog() {
    return undoLog;
  }

  Footprint footprint() {
    return footprint;
  }

  /// Whether the request has changed an item, even if the client received an error.
  boolean hasWritten() {
    return hasWritten;
  }

  boolean isWriteTransaction() {
    return operation.equals("TransactWriteItems")
        || (operation.equals("ExecuteTransaction") && !isSelect);
  }

  @Nullable Step step() {
    return arrival.step;
  }

  /// Returns the function under whose role the request runs, or an empty string.
  String function() {
    return arrival.role == null ? "" : arrival.role.function();
  }

  @Override
  public Origin origin() {
    return arrival.role == null ? caller.origin() : caller.origin().as(arrival.role.principal());
  }

  /// Call only before the client has received the response.
  Principal principal() {
    return origin().principal();
  }

  /// Passes the sending of the response to `holder`, which decides when to run it.
  void holdResponse(Consumer<Runnable> holder) {
    delivery = holder;
  }

  ResponseSummary response() {
    return response;
  }

  @Nullable String index() {
    return index;
  }

  boolean isStruck() {
    return !strikes.isEmpty();
  }

  long readHalves() {
    return readHalves.get();
  }

  long writeHalves() {
    return writeHalves.get();
  }

  String text() {
    return describe(0).text();
  }

  String parameterText() {
    return shortened != null
        ? shortened
        : RequestText.of(new String(parameters, StandardCharsets.UTF_8));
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
    if (arrival.step != null) {
      exposures.add(kind);
    }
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
        + 2L * Objects.toString(shortened, "").length()
        + (arrival.step == null ? 0 : footprint.all().mapToLong(KeyScope::bytes).sum())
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
        arrival.timeMillis,
        operation,
        names,
        indexName == null ? null : PlainText.line(indexName),
        json,
        response.error(),
        message == null ? null : PlainText.line(message),
        itemsRead.get(),
        response.items(),
        units(readHalves.get()),
        units(writeHalves.get()),
        strikes.stream().map(FaultKind::label).toList(),
        PlainText.line(
            String.join(" ", operation, String.join(",", names)).strip()
                + (indexName == null ? "" : "/" + indexName)
                + ": "
                + outcome()
                + "  "
                + parameterText()));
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
              + units(readHalves.get())
              + " RCU");
    }
    if (writeHalves.get() > 0) {
      parts.add(units(writeHalves.get()) + " WCU");
    }
    return String.join(", ", parts);
  }

  static BigDecimal units(long halves) {
    return BigDecimal.valueOf(halves).divide(BigDecimal.TWO);
  }

  @Override
  public void accept(Response sent) {
    Caller client = caller;
    Consumer<Runnable> sender = delivery;
    @Nullable CallEffects done = effects;
    try {
      response = ResponseSummary.of(sent, MESSAGE_CHARS_MAX);
      if (done != null && arrival.step != null) {
        footprint = done.footprint();
        hasWritten = !done.changes().isEmpty();
      }
      arrival.onResponse.accept(this, done);
    } finally {
      caller = _ -> {};
      delivery = Runnable::run;
      effects = null;
      @Nullable UndoLog undo = undoLog;
      undoLog = null;
      if (undo != null) {
        undo.onResponse();
      }
      sender.accept(() -> client.accept(sent));
    }
  }

  @Override
  public Caller original() {
    return caller;
  }
}
