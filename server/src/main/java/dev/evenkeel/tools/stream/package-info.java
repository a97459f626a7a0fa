/// Reads a table's stream through the Streams API of any DynamoDB endpoint.
///
/// [HttpStream] makes the requests, and `data.stream` follows the lineage of the shards.
/// [StreamTail] is a consumer without durable checkpoints. The migration has its own consumer.
@NullMarked
package dev.evenkeel.tools.stream;

import org.jspecify.annotations.NullMarked;
