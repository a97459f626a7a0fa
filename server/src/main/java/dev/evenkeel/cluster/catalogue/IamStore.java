package dev.evenkeel.cluster.catalogue;

import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Changes the records that the [IamView] shows. Each change is one conditional write, and appears
/// in this process's view before the method returns. Methods block.
public final class IamStore {
  private final SystemTable items;
  private final IamView view;
  private final CatalogueRefresher refresher;

  public IamStore(SystemTable items, IamView view, CatalogueRefresher refresher) {
    this.items = items;
    this.view = view;
    this.refresher = refresher;
  }

  public IamView view() {
    return view;
  }

  /// Brings the view up to date; see [CatalogueRefresher#catchUp].
  public void refresh() {
    refresher.catchUp();
  }

  /// Adds to the [RemovedKeys], and returns all of them.
  public Map<String, Long> addRemovedKeys(Map<String, Long> removals) {
    return new RemovedKeys(items).add(removals);
  }

  /// Returns false if an entity of this kind and name exists.
  public boolean create(IamEntity entity) {
    boolean isCreated = record(entity).create(entity) != null;
    refresh();
    return isCreated;
  }

  /// Changes the latest state of an entity.
  ///
  /// @param change returns null to delete the entity; may be called several times
  /// @return false if the entity no longer exists, even if another one has its name
  public boolean change(IamEntity entity, Function<IamEntity, @Nullable IamEntity> change) {
    SystemRecord<IamEntity> record = record(entity);
    while (true) {
      SystemRecord.@Nullable Stored<IamEntity> seen = record.read();
      if (seen == null || !seen.value().id().equals(entity.id())) {
        return false;
      }
      @Nullable IamEntity next = change.apply(seen.value());
      if (next == null) {
        new RestoreReceipts(items).beforeRemoval(RestoreReceipts.key(entity));
      }
      if (next == null ? record.delete(seen) : record.replace(seen, next) != null) {
        refresh();
        return true;
      }
    }
  }

  /// Returns the entities of another region.
  public static List<IamEntity> entities(SystemTableSnapshot other) {
    return other.all().stream()
        .filter(item -> SystemTable.key(item).startsWith(IamItem.PREFIX))
        .map(item -> IamItem.CODEC.decode(item).value())
        .toList();
  }

  /// Records the end of a console session, and deletes the records that no longer matter.
  public void signOut(String accessKey, long expiry, long nowSeconds) {
    signOuts(SignOuts.PREFIX + accessKey).update(SignOuts.NONE, all -> all.plus(expiry));
    view.allSignOuts()
        .forEach((key, cached) -> {
          SystemRecord.@Nullable Stored<SignOuts> stored =
              cached.isObsolete(nowSeconds) ? signOuts(key).read() : null;
          if (stored != null && stored.value().isObsolete(nowSeconds)) {
            signOuts(key).delete(stored);
          }
        });
    refresh();
  }

  private SystemRecord<SignOuts> signOuts(String key) {
    return new SystemRecord<>(items, key, SignOuts.CODEC);
  }

  private SystemRecord<IamEntity> record(IamEntity entity) {
    return new SystemRecord<>(items, IamItem.key(entity.kind(), entity.name()), IamItem.CODEC);
  }
}
