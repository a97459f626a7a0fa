package dev.evenkeel.tools.migrate;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.Responses;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Checks migrations against the limits and the empty pages of AWS.
@Tag("slow")
@Tag("long")
class AwsLimitsTest extends MigrationFixture {
  @Test
  void theCutoverContinuesWithTheFollowersIterators() throws Exception {
    source.create("");
    AwsLikeProxy proxy = proxySource(Integer.MAX_VALUE);
    try (Invocation migration = follow()) {
      source.fill(0, 10, 1);
      awaitEqual(migration);
    }
    proxy.emptyFrom(0);
    source.fill(0, 10, 2);

    cutover("--settle", "0").assertExit(0, "ready: ");
    assertThat(target.items()).isEqualTo(source.items());
  }

  @Test
  void theIteratorsSurviveAStopBeforeTheirFirstPage() throws Exception {
    source.create("");
    AwsLikeProxy proxy = proxySource(Integer.MAX_VALUE);
    proxy.interceptor =
        (operation, _) ->
            rejectIf(operation.equals("GetRecords"), "ThrottlingException", "Rate exceeded");
    follow().close();
    proxy.interceptor = (_, _) -> {};
    proxy.emptyFrom(0);
    source.fill(0, 10, 1);

    cutover("--settle", "0").assertExit(0, "ready: ");
    assertThat(target.items()).isEqualTo(source.items());
  }

  @Test
  void theCutoverReplaysNoOldValueAndNoticesAWriteBehindEmptyPages() throws Exception {
    source.create("," + SampleTable.stream("NEW_IMAGE")).fill(0, 1, 1);
    source.fill(0, 1, 2);
    AwsLikeProxy proxy = proxySource(Integer.MAX_VALUE);
    follow().close();
    proxy.expireIterators();
    proxy.emptyFrom(1);
    Invocation cutover = cutover("--settle", "0");
    AtomicBoolean isWritten = new AtomicBoolean();
    proxy.interceptor =
        (_, _) -> {
          synchronized (isWritten) {
            if (cutover.err().contains("are equal") && !isWritten.getAndSet(true)) {
              source.delete(0);
            }
          }
        };

    cutover.assertExit(1, "the tables differ in 1 key");
    assertThat(cutover.out()).startsWith("extra");
  }

  @Test
  void aCorrectedItemNoLongerFailsOnItsOldRecord() throws Exception {
    source.create("");
    proxyTarget().interceptor =
        (_, request) ->
            rejectIf(request.toString().contains("poison"), "ValidationException", "invalid key");
    AwsLikeProxy proxy = proxySource(Integer.MAX_VALUE);
    Invocation migration = follow();
    source.put(1, "'poison':{'NULL':true}");
    migration.assertExit(1, "correct it in the source");

    proxy.withholdsRecords = true;
    source.fill(1, 2, 2);
    awaitEqual(migrate());
  }

  @Test
  void waitsForWhatPassesAndReportsTheRest() throws Exception {
    String tags =
        IntStream.range(10, 60)
            .mapToObj("{'Key':'t%d','Value':''}"::formatted)
            .collect(Collectors.joining(","));
    source
        .create(",'Tags':[" + tags + "],'OnDemandThroughput':{'MaxReadRequestUnits':8}")
        .enableTtl();
    source.fill(0, 3, 1);
    Set<String> seen = ConcurrentHashMap.newKeySet();
    String streams = from;
    proxySource(Integer.MAX_VALUE).interceptor =
        (operation, request) -> {
          boolean isFirst = seen.add(operation);
          rejectIf(
              isFirst && operation.equals("UpdateTable"), "ResourceInUseException", "UPDATING");
          rejectIf(
              isFirst && operation.equals("Scan"),
              "InvalidSignatureException",
              "Signature expired: a is now earlier than b");
          rejectIf(
              operation.matches("DescribeStream|DescribeContinuousBackups"),
              "AccessDeniedException",
              "denied");
          rejectIf(
              Responses.number(request.values().get("Limit")) > 1,
              "ValidationException",
              "over the budget");
        };
    proxyTarget().interceptor =
        (operation, _) ->
            rejectIf(
                operation.equals("UpdateTimeToLive"),
                "ValidationException",
                "Time to live has been modified multiple times within a fixed interval");
    migrate("--yes", "--from-streams", streams).assertExit(1, "or pass --leave-out pitr");
    follow("--from-streams", streams, "--leave-out", "pitr");

    cutover("--reverse").assertExit(1, "has 50 tags; remove one");
    Invocation cutover = cutover("--from-streams", streams, "--leave-out", "pitr");
    cutover.assertExit(0, "ready: ");
    assertThat(cutover.err())
        .contains(
            "TTL is OFF", "left out: the tag 't59'\n", "auto scaling, point-in-time recovery");
  }

  @Test
  void finishEndsTheReverseDirectionUnderWrites() throws Exception {
    source.create("");
    follow();
    finish().assertExit(1, "has not been cut over");
    Invocation back = cutover("--reverse");
    back.awaitOutput("ready: ");
    // The reverse direction starts once the cutover has released its lock.
    target.fill(0, 1, 1);
    awaitEqual(back);

    Invocation finish = finish();
    finish.await(() -> {
      target.fill(0, 1, System.nanoTime());
      return !finish.err().isEmpty();
    });
    String advice = "keep using table '" + target.name() + "' at " + to;
    finish.assertExit(0, advice);
    back.assertExit(0, "the migration is finished");
    cutover("--reverse").assertExit(1, "is finished");
    swapDirection();
    finish().assertExit(0, advice);
    migrate().assertExit(1, "is finished");
  }

  @Test
  void connectsThroughTheProxy() throws Exception {
    try (ServerSocket proxy = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      proxy.setSoTimeout(60_000);
      variables.put("HTTPS_PROXY", "http://127.0.0.1:" + proxy.getLocalPort());
      from = "https://source.invalid";
      verify();
      try (Socket client = proxy.accept()) {
        assertThat(new String(client.getInputStream().readNBytes(26), UTF_8))
            .isEqualTo("CONNECT source.invalid:443");
      }
    }
  }

  private static void rejectIf(boolean condition, String code, String message)
      throws ClientException {
    if (condition) {
      throw new ClientException(code, message, 400, false);
    }
  }
}
