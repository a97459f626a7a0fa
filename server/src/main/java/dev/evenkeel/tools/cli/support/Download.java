package dev.evenkeel.tools.cli.support;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.Responses;
import dev.evenkeel.tools.client.Transport;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.function.Function;

/// Copies the parts of all processes into a bundle. Each part has its own request, so a part that
/// hangs or fails does not affect the others.
///
/// @param recording the length of the flight recordings, or zero for none
record Download(Transport transport, Duration recording, Bundle bundle) {
  /// @throws IOException if the bundle cannot be written
  void run(List<Discovery.Reached> processes, ExecutorService executor)
      throws IOException, InterruptedException {
    copyAll(processes, Discovery.Reached::parts, executor);
    // A separate step, so that the recordings cover the same period and omit the collection.
    if (!recording.isZero()) {
      copyAll(processes, _ -> List.of("recording.jfr"), executor);
    }
  }

  private void copyAll(
      List<Discovery.Reached> processes,
      Function<Discovery.Reached, List<String>> parts,
      ExecutorService executor)
      throws IOException, InterruptedException {
    List<Future<?>> copies = new ArrayList<>();
    for (Discovery.Reached process : processes) {
      copies.add(
          executor.submit(() -> {
            for (String part : parts.apply(process)) {
              copy(process, part);
            }
            return process;
          }));
    }
    try {
      for (Future<?> copy : copies) {
        copy.get();
      }
    } catch (ExecutionException e) {
      throw e.getCause() instanceof IOException cause ? cause : new IOException(e);
    }
  }

  private void copy(Discovery.Reached process, String part)
      throws IOException, InterruptedException {
    String name = Discovery.name(process.node()) + "/" + part.replaceAll("[^\\w.-]", "_");
    try {
      Map<String, AttributeValue> response =
          transport.call(
              process.endpoint(),
              Discovery.OPERATION,
              JsonText.object("Part", part, "Seconds", Math.max(1, recording.toSeconds())));
      if (process.hasSent(response)) {
        bundle.add(name, Base64.getDecoder().decode(Responses.text(response.get("content"))));
      } else {
        bundle.markMissing(
            name, "another process responded; if the endpoint is a load balancer, pass --node-url");
      }
    } catch (ClientException e) {
      bundle.markMissing(name, e.reason());
    }
  }
}
