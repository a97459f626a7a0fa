/// The domain model: tables, keys, attribute values, numbers, sizes and client-visible errors.
///
/// All types are immutable. They are independent of the binary encoding, the JSON format and
/// storage.
///
/// - [AttributeValue] is the decoded form of a value, for code that needs to inspect it. The
///   compact form that is sent and stored is `BinaryItem`.
/// - [Numbers] implements DynamoDB's number type: exact decimals, never doubles, with 38
///   significant digits and a magnitude between 1E-130 and 9.99…9E+125.
/// - [ApiException] represents a client error or a rejection by the service. It is the only class
///   that defines AWS's error names and status codes.
/// - [Limits] lists every API limit with its source.
@NullMarked
package dev.evenkeel.data.model;

import org.jspecify.annotations.NullMarked;
