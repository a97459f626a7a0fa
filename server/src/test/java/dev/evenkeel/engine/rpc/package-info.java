/// Tests of the node-to-node transport. [MessengerContract] applies to every messenger, and each
/// [MessengerWorld] provides one messenger implementation in one environment.
@NullMarked
package dev.evenkeel.engine.rpc;

import org.jspecify.annotations.NullMarked;
