package dev.evenkeel.engine.paxos;

/// A value accepted for a slot.
///
/// @param slot starts at 1
/// @param ballot the ballot in which the value was accepted
public record Entry(long slot, Ballot ballot, Value value) {}
