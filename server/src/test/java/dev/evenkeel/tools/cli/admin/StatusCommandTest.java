package dev.evenkeel.tools.cli.admin;

import static dev.evenkeel.data.admin.GoldenResponsesTest.ARCHIVE;
import static dev.evenkeel.data.admin.GoldenResponsesTest.status;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.evenkeel.tools.cli.FakeLauncher;
import dev.evenkeel.tools.cli.RootCommand;
import dev.evenkeel.tools.cli.shell.CommandContext;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests the output and exit status of `evenkeel status`.
class StatusCommandTest {
  private static final String AT_RISK = "'state':'at risk','problems':['node 2 is away']";

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();

  /// Runs the command against a node that returns these bodies in order, and then repeats the last.
  private int run(List<String> statuses, String... options) throws IOException {
    Queue<String> remaining = new ConcurrentLinkedQueue<>(statuses);
    HttpServer node =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    node.createContext(
        "/status",
        exchange -> {
          byte[] body =
              (remaining.size() > 1 ? remaining.remove() : remaining.element()).getBytes(UTF_8);
          exchange.sendResponseHeaders(200, body.length);
          exchange.getResponseBody().write(body);
          exchange.close();
        });
    node.start();
    try {
      CommandContext context =
          new CommandContext(
              Map.of(), new PrintStream(out, true, UTF_8), new PrintStream(err, true, UTF_8));
      String endpoint = "http://127.0.0.1:" + node.getAddress().getPort();
      String[] arguments =
          Stream.concat(Stream.of("status", "--endpoint", endpoint), Stream.of(options))
              .toArray(String[]::new);
      return RootCommand.run(arguments, new FakeLauncher(Path.of("unused")), context);
    } finally {
      node.stop(0);
    }
  }

  @Test
  void printsJsonToStdoutAndProblemsToStderr() throws Exception {
    String status = status(ARCHIVE + ",'state':'failing','problems':['2 is away','3 too']");
    assertThat(run(List.of(status))).isEqualTo(1);
    assertThat(out.toString(UTF_8)).isEqualTo(status);
    assertThat(err.toString(UTF_8).lines())
        .containsExactly("evenkeel: 2 is away", "evenkeel: 3 too");
  }

  @ParameterizedTest
  @CsvSource({
    "3600,false,scrub",
    "50400,false,are 14 hours late",
    "7200,true,because the clock jumped",
  })
  void aLongLagOfDeletionsIsShown(long lag, boolean jumped, String text) throws Exception {
    String clock =
        ",'clock':{'wallTime':'2026-01-01T14:00:00Z','trustedTime':'2026-01-01T00:00:00Z','lagSeconds':%d,'lagEndsInSeconds':7200,'jumped':%s}"
            .formatted(lag, jumped);
    run(List.of(status(ARCHIVE + clock + ",'state':'sound','problems':[]")), "--text");
    assertThat(out.toString(UTF_8)).contains(text);
    assertThat(out.toString(UTF_8).contains("That ends in 2 hours")).isEqualTo(lag != 3600);
  }

  @Test
  void problemsAreDecodedWhereverTheyAppear() throws Exception {
    String status = status(ARCHIVE + ",'problems':['cannot read \\'a\\''],'state':'failing'");
    assertThat(run(List.of(status))).isEqualTo(1);
    assertThat(err.toString(UTF_8).lines()).containsExactly("evenkeel: cannot read \"a\"");
  }

  @Test
  void summaryUsesStandardTerms() throws Exception {
    String fleet =
        Stream.of("here", "away", "leaving", "full", "slow", "routes")
            .map(state ->
                "{\"node\":1,\"zone\":\"a\",\"state\":\""
                    + state
                    + "\",\"address\":\"\",\"replicas\":0,\"leads\":0,\"bytes\":0}")
            .collect(Collectors.joining(","));
    // A larger cluster is summarized by zone.
    for (String nodes : List.of(fleet, String.join(",", fleet, fleet, fleet))) {
      out.reset();
      String status = status(ARCHIVE + ",'fleet':[" + nodes + "]");
      assertThat(run(List.of(status), "--text")).isZero();
      assertThat(out.toString(UTF_8))
          .startsWith("region local is available, but a node needs attention")
          .contains("LEADERS", " up ", "draining", "disk full", "disk slow", "router")
          .containsPattern("unreachable +- +- +-");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          'disaster':{'loss':'bounded','lossSeconds':4,'archiveImpaired':false} | healthy | at most 4 seconds | 0
          'disaster':{'loss':'bounded','lossSeconds':4,'archiveImpaired':true},'problems':['it is full'] | available, but | it is full | 1
          'disaster':{'loss':'everything','archiveImpaired':false} | available, but is not protected | lose all data | 1
          'disaster':{'loss':'unknown','archiveImpaired':false} | available, but is not known to be fully archived | lose whole tables | 1
          'backups':{'scheduled':1,'missing':0,'tables':[{'table':'a','ageSeconds':3725}]} | healthy | 1 hour 2 minutes ago | 0
          'backups':{'scheduled':1,'missing':0,'tables':[{'table':'a'}]} | available, but a scheduled table | a has no good backup | 1
          'problems':['a clock is wrong'] | available, but needs attention | a clock is wrong | 1
          'encryption':{'archiveKey':'','volumesDeclared':false,'warning':'no key'} | available, but its encryption | no key | 0
          """)
  void problemsFailTheCommandAndOtherWarningsFailOnlyStrict(
      String members, String verdict, String line, int strictStatus) throws Exception {
    List<String> status = List.of(status(ARCHIVE, "'region':'r'", members));

    assertThat(run(status, "--text")).isEqualTo(members.contains("'problems'") ? 1 : 0);
    assertThat(out.toString(UTF_8)).startsWith("region r is " + verdict).contains(line);
    assertThat(run(status, "--wait")).isZero();
    assertThat(run(status, "--strict")).isEqualTo(strictStatus);
    assertThat(run(status, "--strict", "--wait", "--timeout", "0")).isEqualTo(strictStatus);
  }

  @Test
  void waitReturnsOnlyWhenHealthy() throws Exception {
    String healthy = status(ARCHIVE);
    assertThat(run(List.of(status(AT_RISK), healthy), "--wait")).isZero();
    assertThat(out.toString(UTF_8)).isEqualTo(healthy);
    assertThat(err.toString(UTF_8).lines()).containsExactly("evenkeel: waiting: node 2 is away");
  }

  @Test
  void waitFailsWithTheReasonAfterItsTimeout() throws Exception {
    assertThat(run(List.of(status(AT_RISK)), "--wait", "--timeout", "0")).isEqualTo(1);
    assertThat(err.toString(UTF_8)).contains("not healthy after 0 s: node 2 is away");
    assertThat(run(List.of(status(AT_RISK)), "--timeout", "5")).isEqualTo(2);
  }

  @Test
  void waitDoesNotTrustAnEarlierRelease() throws Exception {
    String healthy = "{\"state\":\"sound\",\"problems\":[]}\n";
    assertThat(run(List.of(healthy), "--wait", "--timeout", "0")).isEqualTo(1);
    assertThat(err.toString(UTF_8)).contains("is missing; check that it runs this version");
  }

  @Test
  void healthyClusterPrintsNothingToStderr() throws Exception {
    assertThat(run(List.of(status(ARCHIVE)))).isZero();
    assertThat(err.size()).isZero();
  }
}
