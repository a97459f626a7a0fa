package dev.evenkeel.frontend.api.table;

/// Chooses the creation time of a new table's stream, which is part of the stream's ARN. A test
/// server that loads a saved table keeps that ARN, because consumers have already read it.
@FunctionalInterface
public interface StreamStarts {
  StreamStarts NOW = (_, nowMillis) -> nowMillis;

  long millis(String table, long nowMillis);
}
