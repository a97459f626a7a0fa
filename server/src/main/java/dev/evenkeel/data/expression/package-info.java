/// Parses and evaluates DynamoDB expressions (condition, filter, key condition, update and
/// projection) and the legacy parameters that preceded them.
///
/// ```
/// text ──Lexer──▶ tokens ──…Parser──▶ unbound tree ──…Binder──▶ bound tree ──▶ ConditionEvaluator,
///                                   (cached by text)    ▲                      ItemUpdate,
///                     ExpressionAttributeNames, ────────┘                      PathTree
///                     ExpressionAttributeValues
/// Expected, AttributeUpdates, KeyConditions, QueryFilter … ──Legacy…──▶ bound tree
/// ```
///
/// - **One tree.** [Condition], [Operand] and [UpdateAction] are sealed hierarchies of records.
///   They may contain `#alias` elements and `:placeholder` operands only before binding; finding
///   one afterwards is a bug. The legacy parameters compile to the same tree, so there is a single
///   evaluator.
/// - **Errors** in an expression raise [dev.evenkeel.data.model.ApiException] with AWS's messages.
///   A syntax error stops the parser immediately. Other errors are collected, and the most severe
///   is reported after parsing, because AWS ranks errors by kind rather than by position. Checks
///   that depend on names and values run during binding, one comparison at a time.
/// - **Limits.** 4 KB of text, 300 operators and functions, 100 IN operands and 32 path elements.
///   Nested parentheses do not use the call stack. Function parsing and evaluation are recursive,
///   but their depth is bounded by the number of operators.
/// - **Ordering.** Numbers compare by value, strings by their UTF-8 bytes, and binaries as unsigned
///   bytes. Values of different types are neither equal nor ordered, so comparing them yields
///   false.
/// - **Updates** read every operand from the original item. Actions do not see each other's
///   effects.
///
/// Bound conditions and updates are sent between nodes in the following **wire format**
/// ([ExpressionEncoder], [ExpressionDecoder]). The decoder accepts only trees that can be
/// evaluated.
///
/// ```
/// expression = version (1: 0x01) ‖ (condition | update)      field encodings: see codec
/// condition  = 0x01 AND | 0x02 OR  ‖ count (varint) ‖ condition*
///            | 0x03 NOT            ‖ condition
///            | 0x04 comparison     ‖ comparator (1) ‖ operand ‖ operand
///            | 0x05 BETWEEN        ‖ operand ‖ low operand ‖ high operand
///            | 0x06 IN             ‖ operand ‖ count (varint) ‖ operand*
///            | 0x07 predicate      ‖ call
/// operand    = 0x01 path | 0x02 value | 0x03 call | 0x04 reference to a value
/// call       = function (1) ‖ the function's operands
/// path       = count (varint) ‖ (0x01 name (text) | 0x02 index (varint) | 0x03 reference to a name)*
/// reference  = the position (varint) among those written in full
/// update     = wording (1) ‖ count (varint) ‖ action*
/// action     = 0x01 SET ‖ path ‖ operand   | 0x02 REMOVE ‖ path
///            | 0x03 ADD ‖ path ‖ operand   | 0x04 DELETE ‖ path ‖ operand
/// comparator, function, wording: indexes into the lists in ExpressionFormat
/// ```
///
/// Everything is immutable, except an [ExpressionScope], which belongs to one request, and the
/// cache in [Expressions], which is thread-safe. The package starts no threads.
///
/// Table lookup, capacity accounting and request JSON are handled by the API layer.
///
/// Sources:
/// [expressions](https://docs.aws.amazon.com/amazondynamodb/latest/developerguide/Expressions.html),
/// [legacy
/// parameters](https://docs.aws.amazon.com/amazondynamodb/latest/developerguide/LegacyConditionalParameters.html),
/// [limits](https://docs.aws.amazon.com/amazondynamodb/latest/developerguide/Constraints.html#limits-expression-parameters).
@NullMarked
package dev.evenkeel.data.expression;

import org.jspecify.annotations.NullMarked;
