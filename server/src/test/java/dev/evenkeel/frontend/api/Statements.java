package dev.evenkeel.frontend.api;

/// Builds PartiQL requests for [TestDatabase], escaping the statements' quotes because it turns
/// single quotes into double quotes.
public final class Statements {
  private Statements() {}

  /// Builds an ExecuteStatement request.
  ///
  /// @param more additional members
  public static String of(String statement, String... more) {
    return "{" + member(statement) + (more.length == 0 ? "" : "," + String.join(",", more)) + "}";
  }

  /// Builds a BatchExecuteStatement request.
  public static String batch(String... statements) {
    StringBuilder text = new StringBuilder("{'Statements':[");
    for (int i = 0; i < statements.length; i++) {
      text.append(i == 0 ? "" : ",").append(of(statements[i]));
    }
    return text.append("]}").toString();
  }

  private static String member(String statement) {
    return "'Statement':'"
        + statement.replace("\\", "\\\\").replace("\"", "\\u0022").replace("'", "\\u0027")
        + "'";
  }
}
