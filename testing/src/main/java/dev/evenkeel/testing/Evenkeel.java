package dev.evenkeel.testing;

import java.net.URI;
import java.util.List;
import java.util.stream.Stream;

/// A running server that a test can use.
///
/// @param endpoint the endpoint for DynamoDB clients, which may use any credentials and any region
/// @param accessKey with `region`, selects the database on a server with `--isolated-databases`
public record Evenkeel(URI endpoint, String accessKey, String region) {
  public Evenkeel(URI endpoint) {
    this(endpoint, "any", "local");
  }

  /// Controls the database of another access key and region, on a server that isolates them.
  public Evenkeel database(String otherKey, String otherRegion) {
    return new Evenkeel(endpoint, otherKey, otherRegion);
  }

  AdminClient admin() {
    return new AdminClient(endpoint, accessKey + "/" + region);
  }

  /// Deletes all data and the faults that are not kept, and loads the initial tables again.
  public void reset() {
    admin().call("reset", "{}");
  }

  /// Makes the current tables, items and triggers the state to which a reset returns.
  public void save() {
    admin().call("save", "{}");
  }

  /// Adds a fault, which lasts until it ends, is cleared or the server is reset.
  ///
  /// @throws IllegalStateException if the fault is invalid
  public Injected fault(Fault fault) {
    return new Injected(admin(), (long) admin().call("fault-add", fault.toJson()).number("id"));
  }

  /// Closes the shards of a table's stream. Later changes go to their children.
  public void closeShards(String table) {
    admin().call("close-shards", "{\"TableName\":" + Fault.quoted(table) + "}");
  }

  public void clearFaults() {
    admin().call("fault-clear", "{}");
  }

  /// Returns the requests since the last reset.
  ///
  /// @throws IllegalStateException if the server no longer has them all
  public List<Request> requests() {
    Json response = admin().call("requests", "{}");
    long dropped = (long) response.number("dropped");
    if (dropped > 0) {
      throw new IllegalStateException(
          "Evenkeel has dropped the first "
              + dropped
              + " requests since the reset; reset more often");
    }
    return response.list("requests", Json.class).stream().map(Request::of).toList();
  }

  /// Runs an action from the current state, once for each fault that AWS could give each of its
  /// requests. Returns the report. No other test may use the server meanwhile.
  ///
  /// @throws AssertionError with the report, if a run fails
  public String sweep(Sweep sweep) {
    return sweep.run(admin());
  }

  /// Runs actions side by side, in every order of their requests that can make a difference.
  /// Returns the report. No other test may use the server meanwhile.
  ///
  /// @throws AssertionError with the report, if a run fails
  public String race(Race race) {
    return race.run(admin());
  }

  /// Runs an action under the role that a template of `--init` gives a function.
  ///
  /// @throws IllegalStateException if the function has no usable role
  public void asRole(String function, Runnable action) {
    admin().call("role", "{\"Function\":" + Json.quoted(function) + "}");
    try {
      action.run();
    } finally {
      admin().call("role", "{}");
    }
  }

  /// A fault that the server has accepted.
  public static final class Injected {
    private final AdminClient admin;
    private final long id;

    private Injected(AdminClient admin, long id) {
      this.admin = admin;
      this.id = id;
    }

    /// Returns the number of requests that the fault has struck.
    public long strikes() {
      Json response = admin.call("faults", "{}");
      return Stream.of("faults", "ended")
          .flatMap(name -> response.list(name, Json.class).stream())
          .filter(fault -> (long) fault.number("id") == id)
          .mapToLong(fault -> (long) fault.number("struck"))
          .findAny()
          .orElseThrow(() ->
              new IllegalStateException(
                  "Evenkeel no longer has this fault, because 100 later ones have ended"));
    }
  }
}
