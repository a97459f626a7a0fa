package dev.evenkeel.data.partiql;

import dev.evenkeel.data.expression.Path;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.partiql.Statement.Action;
import dev.evenkeel.data.partiql.Statement.Column;
import dev.evenkeel.data.partiql.Statement.Ordering;
import dev.evenkeel.data.partiql.Statement.Returning;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Reads statements.
///
/// ```
///   statement := (select | insert | update | delete | exists) [';']
///   select    := SELECT ('*' | path (',' path)*) FROM name ['.' name] [WHERE or]
///                [ORDER BY path [ASC | DESC] (',' path [ASC | DESC])*]
///   insert    := INSERT INTO name VALUE or
///   update    := UPDATE name action+ [WHERE or] [returning]
///              | FROM name [WHERE or] action+ [returning]
///   action    := SET path '=' or (',' path '=' or)* | REMOVE path
///   delete    := DELETE FROM name [WHERE or] [returning]
///   returning := RETURNING (ALL | MODIFIED) (OLD | NEW) '*'
///   exists    := EXISTS '(' select ')'
/// ```
///
/// Source: [PartiQL statements for
/// DynamoDB](https://docs.aws.amazon.com/amazondynamodb/latest/developerguide/ql-reference.statements.html)
final class StatementParser {
  private static final Set<String> JOINS =
      Set.of("join", "cross", "inner", "left", "right", "full", "outer", "natural");
  private static final Set<String> UNSUPPORTED_CLAUSES =
      Set.of("limit", "group", "having", "union", "intersect", "except");

  private final Tokens tokens;
  private final TermParser terms;

  private StatementParser(String text) {
    this.tokens = new Tokens(text);
    this.terms = new TermParser(tokens);
  }

  /// @param parameters the number of `?` placeholders
  record Parsed(Statement statement, int parameters) {}

  /// @throws ApiException a ValidationException if the text is not a valid statement
  static Parsed parse(String text) {
    StatementParser parser = new StatementParser(text);
    Statement statement = parser.statement();
    parser.end();
    return new Parsed(statement, parser.terms.parameters());
  }

  private void end() {
    boolean ended = tokens.accept(";");
    if (tokens.peek().type() != Token.Type.END) {
      throw ended
          ? StatementErrors.statement(
              "Unexpected token after semicolon. (Only one query is allowed.)")
          : StatementErrors.leftover();
    }
  }

  private Statement statement() {
    Token first = tokens.peek();
    return switch (first.type() == Token.Type.KEYWORD ? first.text() : "") {
      case "select" -> select();
      case "insert" -> insert();
      case "update" -> update();
      case "delete" -> delete();
      case "from" -> updateFrom();
      case "exists" -> exists();
      case "create" -> throw definition("Create");
      case "drop" -> throw definition("Drop");
      default -> throw expression();
    };
  }

  private ApiException definition(String verb) {
    tokens.next();
    String object =
        tokens.acceptKeyword("table")
            ? "Table"
            : tokens.acceptKeyword("index") || tokens.acceptWord("INDEX") ? "Index" : "";
    return object.isEmpty()
        ? StatementErrors.statement("Unexpected keyword")
        : ApiException.validation("Unsupported operation: " + verb + object);
  }

  private ApiException expression() {
    Term term = terms.term();
    end();
    return StatementErrors.notAStatement(term);
  }

  private Statement.Select select() {
    tokens.next();
    Token token = tokens.peek();
    if (token.isKeyword("from")) {
      throw StatementErrors.expected(
          "identifier or an expression but found unexpected keyword 'from' in a select list.");
    }
    if (token.isKeyword("distinct")) {
      throw ApiException.validation("Unsupported token in expression: DISTINCT");
    }
    if (token.isKeyword("all") || token.isKeyword("value")) {
      throw unsupportedClause(token);
    }
    List<Column> columns = columns();
    if (!tokens.acceptKeyword("from")) {
      throw StatementErrors.expected("FROM after SELECT list");
    }
    if (!tokens.peek().isName()) {
      throw terms.unexpected();
    }
    String table = component();
    @Nullable String index = index();
    rejectFurtherSources();
    @Nullable Term where = where();
    rejectUnsupportedClause();
    List<Ordering> orderBy = orderBy();
    rejectUnsupportedClause();
    return new Statement.Select(columns, table, index, where, orderBy);
  }

  /// Reads a table or index name in a FROM clause. Reads what follows a table's name. Returns null
  /// if the statement names no index.
  private @Nullable String index() {
    if (!tokens.accept(".")) {
      return null;
    }
    if (!tokens.peek().isName()) {
      throw StatementErrors.noPathPart();
    }
    String index = component();
    if (tokens.peek().isSymbol(".")) {
      throw ApiException.validation("A path may contain at most 2 components in the FROM clause");
    }
    return index;
  }

  private String component() {
    String name = tokens.next().text();
    if (name.isEmpty()) {
      throw ApiException.validation("Path component cannot be an empty string");
    }
    return name;
  }

  private List<Column> columns() {
    List<Column> columns = new ArrayList<>();
    if (tokens.accept("*")) {
      if (tokens.peek().isSymbol(",")) {
        throw starAmongOthers();
      }
      return columns;
    }
    do {
      columns.add(column());
    } while (tokens.accept(","));
    return columns;
  }

  private Column column() {
    Token token = tokens.peek();
    if (token.isSymbol("*")) {
      throw starAmongOthers();
    }
    boolean function =
        (token.type() == Token.Type.NAME || token.type() == Token.Type.KEYWORD)
            && tokens.peek(1).isSymbol("(");
    boolean value =
        switch (token.type()) {
          case STRING, NUMBER -> true;
          case SYMBOL -> token.text().equals("?");
          default -> false;
        };
    if (function || value) {
      skipExpression(function);
      return new Column(null, token);
    }
    if (!token.isName()) {
      throw terms.unexpected();
    }
    Path path = terms.path();
    rejectAlias();
    return new Column(path, token);
  }

  /// Skips a selected function or value, which is rejected only after the table has been checked.
  private void skipExpression(boolean isFunction) {
    if (!isFunction) {
      var _ = terms.term();
      return;
    }
    tokens.next();
    int depth = 0;
    do {
      Token token = tokens.next();
      depth += token.isSymbol("(") ? 1 : token.isSymbol(")") ? -1 : 0;
    } while (depth > 0 && !tokens.peek().isEnd());
    if (tokens.acceptKeyword("as")) {
      tokens.next();
    }
  }

  private static ApiException starAmongOthers() {
    return StatementErrors.statement(
        "Other expressions may not be present in the select list when '*' is used without dot"
            + " notation.");
  }

  private List<Ordering> orderBy() {
    List<Ordering> orderings = new ArrayList<>();
    if (!tokens.peek().isKeyword("order")) {
      return orderings;
    }
    tokens.next();
    if (!tokens.acceptKeyword("by")) {
      throw StatementErrors.leftover();
    }
    do {
      if (!tokens.peek().isName()) {
        throw terms.unexpected();
      }
      Token at = tokens.peek();
      Path path = terms.path();
      boolean descending = tokens.acceptKeyword("desc");
      if (!descending) {
        tokens.acceptKeyword("asc");
      }
      orderings.add(new Ordering(path, descending, at));
    } while (tokens.accept(","));
    return orderings;
  }

  private Statement insert() {
    tokens.next();
    if (!tokens.acceptKeyword("into")) {
      throw StatementErrors.statement("Unexpected keyword");
    }
    Token name = tokens.peek();
    String table = tableName();
    if (index() != null) {
      throw StatementErrors.at(
          "FROM clause may only contain a single table name in data manipulation statements", name);
    }
    boolean single = tokens.acceptKeyword("value");
    Term value = terms.term();
    if (tokens.acceptWord("RETURNING")) {
      throw ApiException.validation("RETURNING is not supported in INSERT");
    }
    if (single) {
      return new Statement.Insert(table, value);
    }
    throw tokens.peek().isEnd()
        ? ApiException.validation(
            "Unsupported operation: Inserting multiple items in a single statement is not supported, use \"INSERT INTO tableName VALUE item\" instead")
        : StatementErrors.leftover();
  }

  private Statement update() {
    tokens.next();
    String table = simpleTable();
    rejectAlias();
    if (!isAction(tokens.peek())) {
      throw StatementErrors.expected("data manipulation");
    }
    List<Action> actions = actions();
    @Nullable Term where = where();
    return new Statement.Update(table, actions, where, returning());
  }

  private Statement updateFrom() {
    tokens.next();
    String table = simpleTable();
    rejectAlias();
    @Nullable Term where = where();
    if (!isAction(tokens.peek())) {
      throw StatementErrors.expected("data manipulation");
    }
    List<Action> actions = actions();
    return new Statement.Update(table, actions, where, returning());
  }

  private static boolean isAction(Token token) {
    return token.isKeyword("set") || token.isKeyword("remove");
  }

  private List<Action> actions() {
    List<Action> actions = new ArrayList<>();
    while (isAction(tokens.peek())) {
      if (tokens.next().isKeyword("remove")) {
        actions.add(new Action.Remove(simplePath()));
      } else {
        do {
          actions.add(set());
        } while (tokens.accept(","));
      }
    }
    return actions;
  }

  private Action set() {
    Path path = simplePath();
    if (!tokens.accept("=")) {
      throw StatementErrors.expected("'='");
    }
    return new Action.Set(path, terms.term());
  }

  private Path simplePath() {
    if (!tokens.peek().isName()) {
      throw StatementErrors.expected("identifier for simple path");
    }
    return terms.path();
  }

  private Statement delete() {
    tokens.next();
    if (!tokens.acceptKeyword("from")) {
      throw StatementErrors.expected("FROM after DELETE");
    }
    String table = simpleTable();
    rejectAlias();
    @Nullable Term where = where();
    return new Statement.Delete(table, where, returning());
  }

  private Statement exists() {
    tokens.next();
    if (!tokens.accept("(")) {
      throw StatementErrors.expected("data manipulation");
    }
    if (!tokens.peek().isKeyword("select")) {
      throw StatementErrors.exists();
    }
    Statement.Select select = select();
    if (!tokens.accept(")")) {
      throw StatementErrors.expected("RIGHT_PAREN");
    }
    return new Statement.Exists(select);
  }

  private @Nullable Term where() {
    return tokens.acceptKeyword("where") ? terms.term() : null;
  }

  private @Nullable Returning returning() {
    if (!tokens.acceptWord("RETURNING")) {
      return null;
    }
    boolean all = tokens.acceptWord("ALL");
    if (!all && !tokens.acceptWord("MODIFIED")) {
      throw StatementErrors.statement("RETURNING needs ALL or MODIFIED");
    }
    boolean old = tokens.acceptWord("OLD");
    if (!old && !tokens.acceptWord("NEW")) {
      throw StatementErrors.statement("RETURNING needs OLD or NEW");
    }
    if (!tokens.accept("*")) {
      throw ApiException.validation("RETURNING supports only *");
    }
    return new Returning(all, old);
  }

  /// Reads the table name of a write statement.
  private String tableName() {
    if (!tokens.peek().isName()) {
      throw StatementErrors.expected("identifier for simple path");
    }
    return component();
  }

  private String simpleTable() {
    String table = tableName();
    if (index() != null) {
      throw ApiException.validation("This operation is not supported on an index");
    }
    return table;
  }

  private void rejectAlias() {
    Token token = tokens.peek();
    boolean returning =
        token.type() == Token.Type.NAME && token.text().equalsIgnoreCase("RETURNING");
    if (token.isKeyword("as") || (token.isName() && !returning)) {
      throw ApiException.validation("Aliasing is not supported");
    }
  }

  private void rejectFurtherSources() {
    rejectAlias();
    Token token = tokens.peek();
    if (token.isSymbol(",")
        || (token.type() == Token.Type.KEYWORD && JOINS.contains(token.text()))) {
      throw ApiException.validation("Only select from a single table or index is supported.");
    }
  }

  private void rejectUnsupportedClause() {
    Token token = tokens.peek();
    if (token.type() == Token.Type.KEYWORD && UNSUPPORTED_CLAUSES.contains(token.text())) {
      if (token.isKeyword("group")) {
        throw ApiException.validation("Unsupported clause: GROUP BY");
      }
      if (tokens.acceptKeyword("limit")) {
        // AWS reports the position of the operand.
        throw StatementErrors.at("Unsupported clause: LIMIT", tokens.peek());
      }
      throw unsupportedClause(token);
    }
  }

  private static ApiException unsupportedClause(Token token) {
    return StatementErrors.at(
        "Unsupported clause: " + token.text().toUpperCase(Locale.ROOT), token);
  }
}
