/// Pairs regions, and defines the requests that they send to each other.
///
/// ```
/// request  = version (1: 0x01) ‖ ID of the receiving region (text) ‖ message
/// response = version (1: 0x01) ‖ message
/// message  = kind (1) ‖ the components of its PeerMessage, in order
/// ```
///
/// Every request is idempotent, and may arrive late. Requests name tables and replicas by values
/// that are the same in all regions, and never by group or node.
///
/// Each region issues the key with which its peer signs requests. The key's secret is derived from
/// a cluster secret, so any router can verify it. The secret that the peer has issued is stored
/// encrypted. The catalogue and its archive therefore contain no usable secret.
@NullMarked
package dev.evenkeel.service.globaltable.peer;

import org.jspecify.annotations.NullMarked;
