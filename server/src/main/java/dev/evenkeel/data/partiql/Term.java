package dev.evenkeel.data.partiql;

import dev.evenkeel.data.expression.Condition;
import dev.evenkeel.data.expression.Path;
import dev.evenkeel.data.model.AttributeValue;
import java.math.BigDecimal;
import java.util.List;

/// An expression in the syntax tree. Parameters are not yet bound, functions are not resolved, and
/// the expression has not been validated.
sealed interface Term {
  /// Returns the token whose position is reported in errors.
  Token at();

  /// A string, `TRUE`, `FALSE` or `NULL`.
  record Constant(AttributeValue value, Token at) implements Term {}

  /// A number that has not been checked against DynamoDB's limits yet.
  record Numeral(BigDecimal value, Token at) implements Term {}

  /// A literal that PartiQL has, but DynamoDB does not.
  ///
  /// @param problem the start of the error
  record Unsupported(String problem, Token at) implements Term {}

  record Missing(Token at) implements Term {}

  /// @param index the zero-based position among the statement's parameters
  record Parameter(int index, Token at) implements Term {}

  record Attribute(Path path, Token at) implements Term {}

  /// @param name in lower case
  record Call(String name, List<Term> arguments, Token at) implements Term {
    public Call {
      arguments = List.copyOf(arguments);
    }
  }

  record And(List<Term> terms, Token at) implements Term {
    public And {
      terms = List.copyOf(terms);
    }
  }

  record Or(List<Term> terms, Token at) implements Term {
    public Or {
      terms = List.copyOf(terms);
    }
  }

  record Not(Term term, Token at) implements Term {}

  record Comparison(Condition.Comparator comparator, Term left, Term right, Token at)
      implements Term {}

  /// `+`, `-`, or another arithmetic operator that parses but that DynamoDB does not support.
  record Arithmetic(String operator, Term left, Term right, Token at) implements Term {}

  record Negative(Term term, Token at) implements Term {}

  record Between(Term value, Term low, Term high, Token at) implements Term {}

  record In(Term value, List<Term> candidates, Token at) implements Term {
    public In {
      candidates = List.copyOf(candidates);
    }
  }

  record Like(Term value, Term pattern, Token at) implements Term {}

  /// @param type in upper case
  record Is(Term value, String type, Token at) implements Term {}

  record ListOf(List<Term> elements, Token at) implements Term {
    public ListOf {
      elements = List.copyOf(elements);
    }
  }

  record SetOf(List<Term> elements, Token at) implements Term {
    public SetOf {
      elements = List.copyOf(elements);
    }
  }

  record MapOf(List<Entry> entries, Token at) implements Term {
    public MapOf {
      entries = List.copyOf(entries);
    }
  }

  /// @param key valid only if it is a string
  record Entry(Term key, Term value) {}
}
