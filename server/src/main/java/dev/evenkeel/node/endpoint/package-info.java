/// A node's port for clients ([ClientPort]), and what it serves besides the API's operations:
/// health and status ([ServingState]), the console's calls ([ConsoleCalls]) and the requests of
/// other regions ([PeerGate]). [FileDescriptorLimit] bounds its connections.
@NullMarked
package dev.evenkeel.node.endpoint;

import org.jspecify.annotations.NullMarked;
