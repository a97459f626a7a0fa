package dev.evenkeel.data.expression;

/// A lexical token in an expression.
///
/// @param text the source text; `<EOF>` for [Type#END]
/// @param start the index of the first character
/// @param end the index after the last character
record Token(Type type, String text, int start, int end) {
  enum Type {
    /// An attribute name, function name or keyword: a letter followed by letters, digits and
    /// underscores.
    NAME,
    /// `#` followed by one or more letters, digits or underscores.
    ALIAS,
    /// `:` followed by one or more letters, digits or underscores.
    PLACEHOLDER,
    /// One or more digits.
    NUMBER,
    /// An operator, punctuation, or any other character.
    SYMBOL,
    END
  }

  boolean is(String symbol) {
    return type == Type.SYMBOL && text.equals(symbol);
  }
}
