package dev.evenkeel.control.alarm;

import dev.evenkeel.cluster.catalogue.ItemFields;
import dev.evenkeel.cluster.catalogue.SystemRecord;
import dev.evenkeel.cluster.catalogue.SystemRecord.Codec;
import dev.evenkeel.cluster.catalogue.SystemTable;
import dev.evenkeel.data.codec.WireReader;
import dev.evenkeel.data.codec.WireWriter;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.data.monitoring.AlarmState;
import dev.evenkeel.data.monitoring.MonitoringCodec;
import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// A monitor's copy of the [AlarmState]. The monitors share their copies directly, and also store
/// them in the system item `alarms` so that they survive a restart of the whole cluster.
/// Thread-safe.
public final class AlarmBook {
  private static final int FORMAT = 1;
  private static final Codec<AlarmState> CODEC = new Codec<>(AlarmBook::encode, AlarmBook::decode);

  private final SystemRecord<AlarmState> record;
  private final int resolvedMax;
  private final AtomicReference<AlarmState> state = new AtomicReference<>(AlarmState.EMPTY);

  /// The stored state as last read; null before the first read. Accessed only by [#store].
  private @Nullable AlarmState stored;

  public AlarmBook(SystemTable items, int resolvedMax) {
    this.resolvedMax = resolvedMax;
    this.record = new SystemRecord<>(items, "alarms", CODEC);
  }

  public AlarmState get() {
    return Objects.requireNonNull(state.get());
  }

  /// @param change may be called several times
  public AlarmState update(UnaryOperator<AlarmState> change) {
    return state.updateAndGet(own -> change.apply(own).withResolvedMax(resolvedMax));
  }

  /// Merges this copy and the stored one, if this copy has changed. A new description alone is not
  /// a change. Blocks, and must be called by one thread at a time.
  public void store() {
    if (stored == null || !withOwn(stored).equals(stored)) {
      AlarmState merged = record.update(AlarmState.EMPTY, this::withOwn);
      stored = merged;
      update(own -> own.merge(merged));
    }
  }

  private AlarmState withOwn(AlarmState other) {
    return other.merge(get()).withResolvedMax(resolvedMax);
  }

  private static ItemFields encode(AlarmState state) {
    WireWriter out = MonitoringCodec.writer().int8(FORMAT);
    MonitoringCodec.write(state, out);
    return new ItemFields().put("state", new AttributeValue.B(new Bytes(out.finish())));
  }

  private static AlarmState decode(ItemFields item) {
    WireReader in = new WireReader(ItemFields.asBytes(item.value("state")).array());
    try {
      if (in.int8() != FORMAT) {
        throw in.malformed("unknown format");
      }
      return MonitoringCodec.alarms(in);
    } catch (IOException e) {
      throw ApiException.internal("the stored alarms cannot be read: " + e.getMessage());
    }
  }
}
