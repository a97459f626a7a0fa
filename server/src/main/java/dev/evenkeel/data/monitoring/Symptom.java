package dev.evenkeel.data.monitoring;

import java.nio.charset.StandardCharsets;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// A condition that holds now, and raises an alarm if it lasts.
///
/// @param name the label of an [AlarmKind]
/// @param subject what is affected, such as `region`, `table orders` or `node 2`
/// @param summary what was observed
/// @param cause the likely cause
public record Symptom(String name, String subject, String summary, String cause) {
  /// The subject of a symptom that affects the whole region.
  public static final String REGION = "region";

  /// Keeps the state of all alarms within one system item.
  private static final int BYTES_MAX = 400;

  public Symptom {
    summary = shortened(summary);
    cause = shortened(cause);
  }

  public Symptom(AlarmKind kind, String subject, String summary, String cause) {
    this(kind.label(), subject, summary, cause);
  }

  private static String shortened(String text) {
    String line = text.replaceAll("\\p{Cntrl}", " ");
    byte[] bytes = line.getBytes(StandardCharsets.UTF_8);
    // Leave room for the ellipsis, and for the replacement of a character that is cut.
    return bytes.length <= BYTES_MAX
        ? line
        : new String(bytes, 0, BYTES_MAX - 6, StandardCharsets.UTF_8) + "…";
  }

  /// Identifies the alarm, for example `ErrorBudgetBurn/table/orders`.
  public String id() {
    return name + "/" + subject.replace(' ', '/');
  }

  public boolean is(AlarmKind kind) {
    return name.equals(kind.label());
  }

  /// Returns `page` or `ticket`.
  public String severity() {
    @Nullable AlarmKind kind = AlarmKind.named(name);
    return kind != null && kind.pages() ? "page" : "ticket";
  }

  /// Returns the section of the manual that says what to do.
  public String runbook() {
    return "docs/operate/alarms.md#" + name.toLowerCase(Locale.ROOT);
  }
}
