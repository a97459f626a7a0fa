/// DynamoDB Streams operations. On AWS this is a separate service; Evenkeel serves it on the same
/// endpoint.
@NullMarked
package dev.evenkeel.frontend.api.stream;

import org.jspecify.annotations.NullMarked;
