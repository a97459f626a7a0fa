package dev.evenkeel.testing;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

/// A fault for [Evenkeel#fault], such as `Fault.of("error").onTable("orders").count(2)`. Immutable.
public final class Fault {
  /// The JSON of each member of the request.
  private final Map<String, String> members;

  private Fault(Map<String, String> members) {
    this.members = members;
  }

  /// @param kind one of the kinds that `evenkeel fault --help` lists
  public static Fault of(String kind) {
    return new Fault(Map.of("Kind", quoted(kind)));
  }

  public Fault onTable(String name) {
    return with("TableName", quoted(name));
  }

  /// @param name such as `PutItem`
  public Fault onOperation(String name) {
    return with("Operation", quoted(name));
  }

  /// Ends the fault after it has struck this many requests.
  public Fault count(int requests) {
    return with("Count", Integer.toString(requests));
  }

  /// Strikes an evenly spaced share of the requests.
  public Fault fraction(double share) {
    return with("Fraction", Double.toString(share));
  }

  /// Sets the delay of `latency` and `slow-create`. Other faults end after this time.
  public Fault duration(Duration time) {
    return with("Millis", Long.toString(time.toMillis()));
  }

  /// Makes the fault outlast a reset.
  public Fault keep() {
    return with("Keep", "true");
  }

  private Fault with(String name, String json) {
    Map<String, String> next = new LinkedHashMap<>(members);
    next.put(name, json);
    return new Fault(next);
  }

  static String quoted(String name) {
    if (!name.matches("[\\w.-]+")) {
      throw new IllegalArgumentException("not a valid name: " + name);
    }
    return '"' + name + '"';
  }

  String toJson() {
    return Json.object(members);
  }
}
