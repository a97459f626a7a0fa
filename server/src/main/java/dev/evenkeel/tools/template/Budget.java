package dev.evenkeel.tools.template;

import static dev.evenkeel.tools.client.Responses.text;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.text.SyntaxException;

/// Bounds the work on one file, whose aliases and variables can form cycles or expand
/// exponentially.
final class Budget {
  private static final int DEPTH_MAX = 100;
  private static final long CHARS_MAX = 64 << 20;

  /// What a value counts as, apart from its text.
  private static final int VALUE_CHARS = 32;

  private int depth;
  private long spent;

  interface Step {
    AttributeValue run() throws SyntaxException;
  }

  /// Computes a value, which may call this method for its parts.
  AttributeValue nested(Step step) throws SyntaxException {
    if (depth == DEPTH_MAX) {
      throw new SyntaxException("a value refers to itself, or has more than 100 levels");
    }
    spend(VALUE_CHARS);
    depth++;
    try {
      AttributeValue value = step.run();
      spend(text(value).length());
      return value;
    } finally {
      depth--;
    }
  }

  void spend(long chars) throws SyntaxException {
    spent += chars;
    if (spent > CHARS_MAX) {
      throw new SyntaxException("the aliases or variables expand to more than 64 MB");
    }
  }

  long spent() {
    return spent;
  }
}
