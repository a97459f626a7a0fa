/// The JSON wire format: parses request bodies into validated members and serializes responses.
///
/// Each operation declares its input once, as a [Structure] of [Member]s that each have a [Shape]:
///
/// ```
/// static final Structure.Builder INPUT = Structure.of("DescribeTableInput");
/// static final Member<String> TABLE_NAME = INPUT.required("TableName", Shape.tableName());
/// static final Structure SHAPE = INPUT.build();
/// …
/// String name = SHAPE.read(body).need(TABLE_NAME);
/// ```
///
/// A test compares every declaration with the AWS service model, member by member.
///
/// A streaming parser reads the body in one pass, without building a tree. Unknown members are
/// skipped, and JSON null means absent. Errors are reported in the same order as on AWS:
///
/// 1. JSON errors cause a SerializationException: malformed or truncated text, invalid UTF-8,
///    nesting beyond [Json#NESTING_MAX], a value of the wrong JSON type, or a duplicate member or
///    key. Duplicates are rejected instead of letting one of them win.
/// 2. Shape constraints (required members, lengths, patterns, ranges and enums) are checked after
///    the whole body is read. [Violations] collects the failures. [ItemValidation] and
///    [ControlValidation] model the stages in which AWS reports them.
/// 3. An error inside a delegated value, such as an item, is deferred until the operation reads
///    that member; see [Members]. An operation reads every member that is present.
///
/// A [ValueReader] parses items directly into their binary form.
///
/// [JsonOut] writes a response into a growing [ResponseBuffer] that becomes its body. Items bypass
/// the JSON generator and are written directly from their stored form by [ItemJsonWriter].
/// Potentially large responses first reserve memory from an [ResponseBudget].
///
/// Rules that span several members belong to the operations. The rules for attribute values are
/// also defined elsewhere.
@NullMarked
package dev.evenkeel.frontend.api.wire;

import org.jspecify.annotations.NullMarked;
