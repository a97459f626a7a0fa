package dev.evenkeel.control.testing;

import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.frontend.api.wire.Members;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The state of one action in a [RaceRun], whose lock guards it.
final class RaceLane {
  /// A request that the race holds.
  static final class Held {
    final RecordedCall call;
    final Consumer<List<Fault>> proceed;

    /// The same for the request in each run, as far as its keys allow.
    final String sortKey;

    boolean isStarted;

    /// Sends the response; null until the request has been executed.
    @Nullable Runnable respond;

    Held(RecordedCall call, Consumer<List<Fault>> proceed, Catalogue catalogue) {
      this.call = call;
      this.proceed = proceed;
      this.sortKey = Trial.Target.of(call) + key(call, catalogue) + call.parameterText();
    }

    /// An item may begin with a timestamp, so its key must come first.
    private static String key(RecordedCall call, Catalogue catalogue) {
      Members request = call.effects().request;
      @Nullable Object given =
          request.find("Item") == null ? request.find("Key") : request.find("Item");
      @Nullable Table table =
          call.tables().isEmpty() ? null : catalogue.find(call.tables().getFirst());
      return table != null && given instanceof BinaryItem item
          ? table.schema().keys().attributes().stream()
              .map(attribute -> String.valueOf(item.get(attribute.name())))
              .collect(Collectors.joining())
          : "";
    }
  }

  /// Counts from 1.
  final int number;

  final ActionProfile profile;

  /// The requests that belong to no wave yet.
  final List<Held> arrived = new ArrayList<>();

  /// The current wave, whose responses are all sent once all its requests have been executed.
  final List<Held> wave = new ArrayList<>();

  int wavesDone;

  /// A hash of the responses so far.
  long responses;

  /// Whether the latest wave had an error, after which the action may pause before a retry.
  boolean hadError;

  /// Whether the client is ready to start the action, and whether it may.
  boolean isReady;

  boolean isStarted;
  boolean hasEnded;
  @Nullable String error;

  /// The number of the run's requests when the action last fell silent, or -1.
  int silentAt = -1;

  /// The action's latest request.
  @Nullable RaceEvent last;

  RaceLane(int number, ActionProfile profile) {
    this.number = number;
    this.profile = profile;
  }

  boolean hasRequests() {
    return !wave.isEmpty() || !arrived.isEmpty();
  }

  boolean isDone() {
    return hasEnded && !hasRequests();
  }

  void openWave() {
    arrived.sort(Comparator.comparing(held -> held.sortKey));
    wave.addAll(arrived);
    arrived.clear();
  }

  /// Returns the slot of the first request that has not been executed, or 0 if there is none.
  int nextSlot() {
    return IntStream.range(0, wave.size())
            .filter(at -> !wave.get(at).isStarted)
            .findFirst()
            .orElse(-1)
        + 1;
  }

  void closeWave() {
    List<Held> closed = List.copyOf(wave);
    wave.clear();
    wavesDone++;
    hadError = closed.stream().anyMatch(held -> !held.call.hasSucceeded());
    for (Held held : closed) {
      ResponseSummary response = held.call.response();
      responses =
          31 * responses
              + Objects.hash(Trial.Target.of(held.call), response.error(), response.items());
      Objects.requireNonNull(held.respond).run();
    }
  }

  /// Lets all held requests continue.
  void release(List<Fault> faults) {
    List<Held> all = Stream.concat(wave.stream(), arrived.stream()).toList();
    wave.clear();
    arrived.clear();
    for (Held held : all) {
      if (!held.isStarted) {
        held.proceed.accept(faults);
      } else if (held.respond != null) {
        held.respond.run();
      }
    }
  }
}
