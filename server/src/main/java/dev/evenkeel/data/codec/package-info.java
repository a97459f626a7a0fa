/// Binary encodings of items, keys and message fields.
///
/// **Items** ([BinaryItem], written by [ItemWriter], read by [ItemReader]). The encoding is
/// canonical: two items are equal if and only if their bytes are equal. It is also seekable, so a
/// condition or a response can skip the attributes it does not need.
///
/// ```
/// item      = version (1: 0x01) ‖ size (varint: item size as DynamoDB counts it) ‖ attributes
/// attributes= count (varint) ‖ attribute*          sorted by name, unsigned bytes, no duplicates
/// attribute = name length (varint) ‖ name (UTF-8) ‖ value
/// value     = tag (1) ‖ payload
///   0x01 S    length (varint) ‖ UTF-8
///   0x02 N    length (varint) ‖ plain decimal text, canonical (Numbers.text)
///   0x03 B    length (varint) ‖ bytes
///   0x04 BOOL false    0x05 BOOL true    0x06 NULL            no payload
///   0x07 SS   0x08 NS   0x09 BS
///             body bytes (4, big-endian) ‖ count (varint) ‖ (length (varint) ‖ element)*
///             sorted by unsigned bytes, no duplicates
///   0x0a L    body bytes (4) ‖ count (varint) ‖ value*
///   0x0b M    body bytes (4) ‖ attributes
/// varint    = unsigned LEB128, at most 5 bytes
/// ```
///
/// **Stored keys** ([StoredKeys]). Their unsigned byte order is the order in which Query and Scan
/// return items.
///
/// ```
/// stored key = table id (8) ‖ kind (1) ‖ hash (16: MD5 of the encoded partition key) ‖
///              partition key ‖ sort key
/// S, B       = bytes with 0x00 escaped as 0x00 0xff ‖ terminator 0x00 0x01
/// N          = 0x00 negative, 0x01 zero, 0x02 positive; then, unless zero:
///              exponent + 200 (2, big-endian) ‖ digit pairs (each stored as value + 1) ‖ 0x00
///              in a negative number, all bytes after the sign are inverted
/// local index entry = table id (8) ‖ 0x02 ‖ index number (1) ‖ hash (16) ‖ partition key ‖
///              index sort key ‖ table sort key      each index is contiguous, for Scan
/// global index entry = index id (8) ‖ 0x01 ‖ hash (16: MD5 of the encoded partition key) ‖
///              partition key values ‖ index sort key values ‖ table partition and sort key
/// index position    = index id (8) ‖ 0x0c ‖ base table partition (8)
/// change record     = partition (8) ‖ 0x05 ‖ slot (8) ‖ number (4)
/// expiry entry      = partition (8) ‖ 0x06 ‖ epoch second (8) ‖ hash (16) ‖ partition key ‖
///              sort key
/// stream bound      = partition (8) ‖ 0x0d ‖ label (UTF-8) ‖ 0x00 ‖ (0x00 start | 0x01 end)
/// item lock         = the item's key, with kind 0x08
/// item version      = the item's key, with kind 0x00
/// replication state = partition (8) ‖ 0x12
/// transaction mark  = partition (8) ‖ 0x09 ‖ transaction id (16)
/// partition metadata = partition (8) ‖ one of
///              0x04 schema               0x07 TTL backfill progress
///              0x0a transaction epoch    0x0b state inherited from the parent
///              0x0f split record         0x0e trim position of the change records
/// ```
///
/// **Message fields** ([WireWriter], [WireReader]). Encoded expressions and messages between nodes
/// are built from these primitives.
///
/// ```
/// bool  = 0x00 | 0x01       varint = as above, 0 … 2³¹ − 1, in its shortest form
/// bytes = length (varint) ‖ bytes
/// text  = bytes of UTF-8    item   = bytes of an item
/// value = an item with the single attribute `v`
/// ```
///
/// The first byte of an item is the format version. Unknown versions are rejected. Bytes read from
/// the store are protected by a checksum and are trusted ([BinaryItem#wrap]). Bytes from a message
/// are fully validated ([BinaryItem#parse]). Malformed input always causes an `IOException`, and
/// the length of a message bounds how much is read.
@NullMarked
package dev.evenkeel.data.codec;

import org.jspecify.annotations.NullMarked;
