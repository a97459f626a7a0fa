package dev.evenkeel.control.imitation;

import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.data.expression.Condition;
import dev.evenkeel.data.expression.ExpressionSize;
import dev.evenkeel.data.expression.Update;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Backup;
import dev.evenkeel.data.model.KeySchema;
import dev.evenkeel.data.model.Limits;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.frontend.api.Imitation;
import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.service.index.IndexDelays;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Imitates AWS's timing and limits. Until [#start], nothing takes longer and no change is counted.
public final class AwsImitation implements Imitation, IndexDelays {
  /// A test that writes a few large items to one key passes on AWS, although it briefly exceeds the
  /// throughput of a partition.
  public static final int PARTITION_BURST_SECONDS = 10;

  private static final Duration INDEX_LAG = Duration.ofMillis(500);
  private static final Duration EXPORT_PERIOD_MIN = Duration.ofMinutes(15);

  private final Transitions transitions;
  private final Quotas quotas;
  private volatile boolean isStarted;

  public AwsImitation(Clock clock, Catalogue catalogue, String region) {
    this.transitions = new Transitions(clock, catalogue);
    this.quotas = new Quotas(clock, region);
  }

  public void start() {
    isStarted = true;
  }

  public boolean isStarted() {
    return isStarted;
  }

  @Override
  public boolean holds(Table table) {
    return isStarted && transitions.holds(table);
  }

  @Override
  public Duration lag() {
    return isStarted ? INDEX_LAG : Duration.ZERO;
  }

  @Override
  public void checkCreation(Table table) {
    quotas.checkCreation(table);
  }

  @Override
  public Table checkChange(Table before, Table after) {
    quotas.checkChange(before, after);
    return transitions.checkChange(before, after);
  }

  @Override
  public void onChange(Table before, Table after) {
    if (isStarted) {
      quotas.onChange(before, after);
      transitions.onChange(before, after);
    }
  }

  @Override
  public void onReplicaAdded(Table source, String region) {
    quotas.onReplicaAdded(source, region);
  }

  @Override
  public void checkDeletion(Table table) {
    quotas.checkDeletion(table);
  }

  @Override
  public Duration transitionTime() {
    return isStarted ? Transitions.DURATION : Duration.ZERO;
  }

  @Override
  public boolean isChangingInsights(long id) {
    return transitions.isChangingInsights(id);
  }

  @Override
  public boolean hasContinuousBackups(Table table) {
    return !transitions.isNew(table);
  }

  @Override
  public void checkContinuousBackups(Table table) {
    if (table.visibleStatus() == Table.Status.CREATING) {
      throw ApiException.of(ApiException.Kind.TABLE_NOT_FOUND, "Table not found: " + table.name());
    }
    if (transitions.isNew(table)) {
      throw ApiException.of(
          ApiException.Kind.CONTINUOUS_BACKUPS_UNAVAILABLE,
          "Backups are being enabled for the table: " + table.name() + ". Please retry later");
    }
  }

  @Override
  public Backup shown(Backup backup) {
    return transitions.isCreating(backup) ? backup.with(Backup.State.CREATING) : backup;
  }

  @Override
  public void checkAvailable(Backup backup) {
    if (transitions.isCreating(backup) && !backup.isStalled()) {
      throw ApiException.of(
          ApiException.Kind.BACKUP_IN_USE, "Backup is being created: " + backup.arn());
    }
  }

  @Override
  public void checkExportPeriod(Duration period) {
    if (period.compareTo(EXPORT_PERIOD_MIN) < 0) {
      throw ApiException.of(
          ApiException.Kind.INVALID_EXPORT_TIME,
          "Difference between export period from time and export period to time is less than 15 minutes");
    }
  }

  @Override
  public void checkUpdateExpression(Update update) {
    if (ExpressionSize.of(update) > Limits.ITEM_BYTES_MAX) {
      throw ApiException.updateTooLarge();
    }
  }

  /// AWS accepts a negated sort key in an `OR` only if each branch has its own partition key.
  @Override
  public void checkKeyedFilter(Condition filter, KeySchema keys) {
    KeySchema.@Nullable KeyAttribute sort = keys.sort();
    if (sort != null && negatesInBranch(filter, sort.name(), false)) {
      throw ApiException.validation(
          "NOT cannot be applied to the sort key "
              + sort.name()
              + " within an OR, unless each branch of the OR has its own condition on the partition key");
    }
  }

  private static boolean negatesInBranch(Condition condition, String key, boolean isInBranch) {
    return switch (condition) {
      case Condition.And(var terms) ->
          terms.stream().anyMatch(term -> negatesInBranch(term, key, isInBranch));
      case Condition.Or(var terms) ->
          terms.stream().anyMatch(term -> negatesInBranch(term, key, true));
      case Condition.Not(var inner) -> isInBranch && inner.attributes().contains(key);
      default -> false;
    };
  }

  /// A request with only default options has no scope, so its token also matches after a restart
  /// with or without this setting.
  @Override
  public String tokenScope(Supplier<Stream<String>> options) {
    List<String> values = options.get().toList();
    return values.stream().allMatch("NONE"::equals) ? "" : values.toString();
  }

  @Override
  public boolean hasEmptyPages() {
    return true;
  }
}
