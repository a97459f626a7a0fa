package dev.evenkeel.storagenode;

import dev.evenkeel.message.About;
import dev.evenkeel.message.KeyUse;
import dev.evenkeel.message.NodeMessage;
import dev.evenkeel.replica.NodeParts;
import dev.evenkeel.rpc.CallOutcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;

/// Collects a table's most used keys across the region. Each process counts its own requests and is
/// queried only on demand. Processes that do not respond in time are omitted. Thread-safe.
public final class KeyPoll {
  private static final Duration ANSWER_WITHIN = Duration.ofSeconds(1);

  private final NodeParts node;
  private final Presence presence;

  private volatile LongFunction<List<KeyUse>> own = _ -> List.of();

  KeyPoll(NodeParts node, Presence presence) {
    this.node = node;
    this.presence = presence;
  }

  /// @param counted returns this process's key usage for a table ID; must be fast
  public void answerBy(LongFunction<List<KeyUse>> counted) {
    own = counted;
  }

  /// Returns the table's hot keys in the whole region; see [KeyUse#most]. Routers are not connected
  /// to each other, so they delegate the query to a MemDS server. Blocks.
  public List<KeyUse> ofRegion(long table) {
    if (node.watch().about().map() != About.Map.KEEPS) {
      for (long peer : peers()) {
        if (presence.about(peer).map() == About.Map.KEEPS) {
          return ask(peer, new NodeMessage.WhichKeys(table, true)).join();
        }
      }
    }
    return ofAll(table);
  }

  /// Responds to a peer's request for hot keys. Blocks.
  NodeMessage answer(NodeMessage.WhichKeys question) {
    return new NodeMessage.UsedKeys(
        question.ofRegion() ? ofAll(question.table()) : own.apply(question.table()));
  }

  private List<KeyUse> ofAll(long table) {
    List<CompletableFuture<List<KeyUse>>> answers =
        peers().stream().map(peer -> ask(peer, new NodeMessage.WhichKeys(table, false))).toList();
    List<KeyUse> all = new ArrayList<>(own.apply(table));
    answers.forEach(answer -> all.addAll(answer.join()));
    return KeyUse.most(all);
  }

  private List<Long> peers() {
    return node.messenger().connected().stream()
        .filter(peer -> presence.about(peer).reportsKeysAndArchive())
        .toList();
  }

  private CompletableFuture<List<KeyUse>> ask(long peer, NodeMessage.WhichKeys question) {
    CompletableFuture<List<KeyUse>> answer = new CompletableFuture<>();
    node.messenger()
        .call(
            peer,
            question,
            ANSWER_WITHIN.multipliedBy(question.ofRegion() ? 2 : 1),
            outcome ->
                answer.complete(
                    outcome
                            instanceof
                            CallOutcome.Answered<NodeMessage>(NodeMessage.UsedKeys(var keys))
                        ? keys
                        : List.of()));
    return answer;
  }
}
