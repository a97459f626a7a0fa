package dev.evenkeel.control.imitation;

import dev.evenkeel.cluster.catalogue.BackupStore;
import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.frontend.api.table.TableQuotas;
import dev.evenkeel.frontend.api.table.TableResolver;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.service.index.IndexDelays;
import java.time.Duration;

/// Imitates AWS's timing and quotas. Until [#start], nothing takes longer and no change is counted.
public final class LikeAws implements IndexDelays {
  /// A test that writes a few large items to one key passes on AWS, although it briefly exceeds the
  /// throughput of a partition. Two seconds admit five items of the largest size. More would hide a
  /// hot key from a short test, especially as each split brings a new allowance.
  public static final int PARTITION_BURST_SECONDS = 2;

  private static final Duration INDEX_LAG = Duration.ofMillis(500);

  private final Environment environment;
  private final Transitions transitions;
  private final Quotas quotas;
  private volatile boolean isStarted;

  public LikeAws(Environment environment, Catalogue catalogue, String region) {
    this.environment = environment;
    this.transitions = new Transitions(environment.clock(), catalogue, this::isStarted);
    this.quotas = new Quotas(environment.clock(), region, this::isStarted);
  }

  public void start() {
    isStarted = true;
  }

  public boolean isStarted() {
    return isStarted;
  }

  public Operation around(Operation operation, TableResolver tables, BackupStore backups) {
    return new ImitatingOperation(operation, transitions, tables, backups, environment);
  }

  public TableQuotas quotas() {
    return quotas;
  }

  /// Returns how long each transitional status of a Kinesis destination must last.
  public Duration transitionTime() {
    return isStarted ? Transitions.DURATION : Duration.ZERO;
  }

  @Override
  public boolean holds(Table table) {
    return isStarted && transitions.holds(table);
  }

  @Override
  public Duration lag() {
    return isStarted ? INDEX_LAG : Duration.ZERO;
  }
}
