package dev.evenkeel.frontend.api;

import dev.evenkeel.data.model.ApiException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// One run of a request on a view of the catalogue that may be stale. It tracks how far the request
/// has got, which decides whether that view can explain a rejection.
public final class Attempt {
  private static final ThreadLocal<@Nullable Attempt> CURRENT = new ThreadLocal<>();

  private final Consumer<Reply> onStale;
  private final @Nullable ApiException refreshFailure;

  // Written before the request is passed to another thread.
  private boolean hasLookedUp;
  private boolean hasSent;

  private Attempt(Consumer<Reply> onStale, @Nullable ApiException refreshFailure) {
    this.onStale = onStale;
    this.refreshFailure = refreshFailure;
  }

  /// @param retry repeats the request on a refreshed view
  static Attempt first(Runnable retry) {
    return new Attempt(_ -> retry.run(), null);
  }

  /// Returns an attempt that reports the failure of the refresh in place of an uncertain rejection.
  static Attempt last(ApiException refreshFailure) {
    return new Attempt(reply -> reply.reject(refreshFailure), refreshFailure);
  }

  /// Notes that the current request now depends on a table's definition.
  public static void onLookup() {
    @Nullable Attempt current = CURRENT.get();
    if (current != null) {
      current.hasLookedUp = true;
    }
  }

  /// Notes that the current request is valid, and continues to admission and its partitions.
  public static void onSend() {
    @Nullable Attempt current = CURRENT.get();
    if (current != null) {
      current.hasSent = true;
    }
  }

  /// Runs a part of the request on the calling thread.
  void run(Runnable work) {
    @Nullable Attempt outer = CURRENT.get();
    CURRENT.set(this);
    try {
      work.run();
    } finally {
      CURRENT.set(outer);
    }
  }

  /// Takes over the response if the view could explain the error.
  boolean intercepts(ApiException error, Reply reply) {
    boolean isUncertain = isUncertain(error);
    if (isUncertain) {
      onStale.accept(reply);
    }
    return isUncertain;
  }

  /// See [Reply#errorOfPart].
  ApiException errorOfPart(ApiException error) {
    if (!isUncertain(error)) {
      return error;
    }
    if (refreshFailure == null) {
      throw error;
    }
    return refreshFailure;
  }

  private boolean isUncertain(ApiException error) {
    return switch (error.kind()) {
      case RESOURCE_NOT_FOUND,
          TABLE_NOT_FOUND,
          RESOURCE_IN_USE,
          OBJECT_NOT_FOUND,
          SCALED_NOT_FOUND ->
          true;
      default -> hasLookedUp && !hasSent && error.kind().status() < 500;
    };
  }
}
