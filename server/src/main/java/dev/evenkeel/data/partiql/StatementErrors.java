package dev.evenkeel.data.partiql;

import dev.evenkeel.data.expression.Path;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.KeySchema;
import org.jspecify.annotations.Nullable;

/// Builds statement errors, using AWS's messages where they are known. DynamoDB uses the parser of
/// the PartiQL reference implementation, so the syntax errors follow its wording.
///
/// Source: [partiql-lang-kotlin](https://github.com/partiql/partiql-lang-kotlin), `SqlParser`
public final class StatementErrors {
  static final String KEYS =
      "Where clause does not contain a mandatory equality on all key attributes";

  private StatementErrors() {}

  /// Returns a syntax error.
  ///
  /// @param detail a description of the problem
  static ApiException statement(String detail) {
    return ApiException.validation("Statement wasn't well formed, can't be processed: " + detail);
  }

  /// Returns the error for extra tokens after a statement.
  static ApiException leftover() {
    return statement("Unexpected token after expression");
  }

  /// Returns the error for a dot in a path that is not followed by a name.
  static ApiException noPathPart() {
    return statement("Invalid path dot component");
  }

  /// Returns the error for a missing token.
  ///
  /// @param token the token's name in the reference implementation, such as `RIGHT_PAREN`
  static ApiException expected(String token) {
    return statement("Expected " + token);
  }

  /// Returns the error for an expression given instead of a SELECT, INSERT, UPDATE or DELETE. The
  /// message names the kind of expression.
  static ApiException notAStatement(Term expression) {
    String kind = kind(expression);
    return kind.isEmpty() ? exists() : ApiException.validation("Unsupported operation: " + kind);
  }

  /// Returns the name that AWS's errors have for this kind of term, or an empty string if it is
  /// unknown.
  static String kind(Term term) {
    return switch (term) {
      case Term.Attribute(Path path, Token _) -> path.isNested() ? "Path" : "Id";
      case Term.Constant _, Term.Numeral _ -> "Lit";
      case Term.Missing _ -> "Missing";
      case Term.Parameter _ -> "Parameter";
      case Term.ListOf _ -> "List";
      case Term.SetOf _ -> "Bag";
      case Term.MapOf _ -> "Struct";
      case Term.Is _ -> "IsType";
      default -> "";
    };
  }

  public static ApiException overlapping() {
    return ApiException.validation(
        "Overlapping conditions with range keys are not supported in where clause");
  }

  /// @param type the type of the statement's value for the key, or null if it has none
  /// @throws ApiException a ValidationException unless that is the key's type
  static void checkKeyType(KeySchema.KeyAttribute key, AttributeValue.@Nullable Type type) {
    if (type != key.type()) {
      throw ApiException.validation(
          switch (type) {
            case null -> "Key attribute should be present in the item: Key " + key.name();
            case S, N, B ->
                "Key attribute's data type should match its data type in table's schema: Key "
                    + key.name();
            default ->
                "Key value must be of type S, N, or B. Key name: "
                    + key.name()
                    + ", Key type: "
                    + type;
          });
    }
  }

  static ApiException exists() {
    return ApiException.validation("EXISTS can only be used in ExecuteTransaction write requests.");
  }

  /// Returns the error for valid syntax that is not supported, with its position.
  static ApiException at(String problem, Token token) {
    return ApiException.validation(problem + " at " + token.position());
  }
}
