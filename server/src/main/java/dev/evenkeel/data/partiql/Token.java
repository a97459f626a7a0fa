package dev.evenkeel.data.partiql;

/// One token of a statement.
///
/// @param text the unquoted value of a name or string, the lower-case form of a keyword, the source
///   text of a symbol or number, or empty for [Type#END]
/// @param line the one-based line on which the token starts
/// @param column the one-based column at which the token starts
/// @param length the token's length in the source, in characters
record Token(Type type, String text, int line, int column, int length) {
  enum Type {
    /// An unquoted name that is not a keyword.
    NAME,
    /// A name in double quotes.
    QUOTED_NAME,
    /// One of [Keywords].
    KEYWORD,
    /// A string literal in single quotes.
    STRING,
    NUMBER,
    /// An Ion literal in backticks.
    ION,
    /// An operator, a bracket, `?` or other punctuation.
    SYMBOL,
    END
  }

  boolean isSymbol(String symbol) {
    return type == Type.SYMBOL && text.equals(symbol);
  }

  boolean isKeyword(String keyword) {
    return type == Type.KEYWORD && text.equals(keyword);
  }

  /// Whether the token can be a table or attribute name.
  boolean isName() {
    return type == Type.NAME || type == Type.QUOTED_NAME;
  }

  /// Whether the token ends the statement.
  boolean isEnd() {
    return type == Type.END || isSymbol(";");
  }

  /// Returns the position as shown in error messages: `line:column:length`.
  String position() {
    return line + ":" + column + ":" + length;
  }
}
