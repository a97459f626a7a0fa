package dev.evenkeel.data.partiql;

import java.util.List;

/// A cursor over the tokens of one statement.
final class Tokens {
  private final List<Token> tokens;
  private int at;

  Tokens(String text) {
    this.tokens = Lexer.tokens(text);
  }

  Token peek() {
    return tokens.get(at);
  }

  /// Returns the token that is `ahead` positions after the current one.
  Token peek(int ahead) {
    return tokens.get(Math.min(at + ahead, tokens.size() - 1));
  }

  Token next() {
    Token token = peek();
    if (token.type() != Token.Type.END) {
      at++;
    }
    return token;
  }

  boolean accept(String symbol) {
    if (!peek().isSymbol(symbol)) {
      return false;
    }
    at++;
    return true;
  }

  boolean acceptKeyword(String keyword) {
    if (!peek().isKeyword(keyword)) {
      return false;
    }
    at++;
    return true;
  }

  /// Consumes the current token if it is this word, whether reserved (`ALL`) or not (`RETURNING`).
  /// Returns whether it matched.
  boolean acceptWord(String word) {
    Token token = peek();
    boolean isWord =
        (token.type() == Token.Type.NAME || token.type() == Token.Type.KEYWORD)
            && token.text().equalsIgnoreCase(word);
    if (isWord) {
      at++;
    }
    return isWord;
  }
}
