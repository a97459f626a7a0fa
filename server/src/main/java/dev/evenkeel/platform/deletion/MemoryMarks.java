package dev.evenkeel.platform.deletion;

import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/// Marks that last as long as the process, so every restart begins the waits again. Not
/// thread-safe.
public final class MemoryMarks implements MarkStore {
  private final SortedMap<String, Mark> marks = new TreeMap<>();
  private long runningMillis;

  @Override
  public List<Mark> all() {
    return List.copyOf(marks.values());
  }

  @Override
  public boolean replace(String id, @Nullable Mark seen, @Nullable Mark next) {
    if (!Objects.equals(marks.get(id), seen)) {
      return false;
    }
    marks.compute(id, (_, _) -> next);
    return true;
  }

  @Override
  public long runningMillis() {
    return runningMillis;
  }

  @Override
  public long changeRunningMillis(LongUnaryOperator change) {
    runningMillis = change.applyAsLong(runningMillis);
    return runningMillis;
  }
}
