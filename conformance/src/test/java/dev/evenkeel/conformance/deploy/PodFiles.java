package dev.evenkeel.conformance.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/// Resolves a pod's environment variables and volumes through the API server, as a kubelet does.
record PodFiles(Workspace workspace, ControlPlane api, JsonNode pod) {
  Engine.Sandbox sandbox(Engine.Network network) throws IOException, InterruptedException {
    JsonNode container = pod.at("/spec/containers/0");
    Map<String, String> variables = new LinkedHashMap<>();
    if (pod.at("/spec/enableServiceLinks").asBoolean(true)) {
      variables.put("EVENKEEL_PORT", "tcp://10.96.0.2:8000");
    }
    for (JsonNode variable : container.path("env")) {
      variables.put(variable.path("name").asText(), value(variable, variables, network));
    }
    Map<String, Path> volumes = new HashMap<>();
    for (JsonNode volume : pod.at("/spec/volumes")) {
      volumes.put(volume.path("name").asText(), directory(volume));
    }
    List<String> mounts = new ArrayList<>();
    for (JsonNode mount : container.path("volumeMounts")) {
      mounts.add(
          Objects.requireNonNull(volumes.get(mount.path("name").asText()))
              + ":"
              + mount.path("mountPath").asText()
              + (mount.path("readOnly").asBoolean() ? ":ro" : ":rw"));
    }
    JsonNode ids = pod.at("/spec/securityContext");
    return new Engine.Sandbox(
        network, ids.path("runAsUser") + ":" + ids.path("runAsGroup"), mounts, variables);
  }

  /// Replaces each `$(NAME)`.
  static String expand(String text, Map<String, String> variables) {
    String expanded = text;
    for (Map.Entry<String, String> variable : variables.entrySet()) {
      expanded = expanded.replace("$(" + variable.getKey() + ")", variable.getValue());
    }
    return expanded;
  }

  private String value(JsonNode variable, Map<String, String> earlier, Engine.Network network)
      throws IOException, InterruptedException {
    JsonNode secret = variable.at("/valueFrom/secretKeyRef");
    if (!secret.isMissingNode()) {
      return Objects.requireNonNull(
          data("secrets", secret.path("name")).get(secret.path("key").asText()));
    }
    String field = variable.at("/valueFrom/fieldRef/fieldPath").asText();
    return switch (field) {
      case "" -> expand(variable.path("value").asText(), earlier);
      case "metadata.name" -> pod.at("/metadata/name").asText();
      case "status.podIP" -> network.address();
      default ->
          pod.at("/metadata/labels")
              .path(field.replaceFirst("^metadata.labels\\['(.*)']$", "$1"))
              .asText();
    };
  }

  private Path directory(JsonNode volume) throws IOException, InterruptedException {
    if (volume.has("emptyDir")) {
      return workspace.scratch();
    }
    if (volume.has("persistentVolumeClaim")) {
      String claim = volume.at("/persistentVolumeClaim/claimName").asText();
      JsonNode id =
          api.get(ControlPlane.CORE + "persistentvolumeclaims/" + claim).at("/metadata/uid");
      Path path = workspace.directory().resolve("volumes").resolve(id.asText());
      Files.createDirectories(path.resolve("lost+found"));
      Files.setAttribute(path, "unix:gid", pod.at("/spec/securityContext/fsGroup").asInt());
      return Files.setAttribute(path, "unix:mode", 02770);
    }
    boolean isSecret = volume.has("secret");
    JsonNode source = volume.path(isSecret ? "secret" : "configMap");
    Map<String, String> data =
        isSecret
            ? data("secrets", source.path("secretName"))
            : data("configmaps", source.path("name"));
    Map<String, String> files = source.has("items") ? new TreeMap<>() : data;
    for (JsonNode item : source.path("items")) {
      files.put(
          item.path("path").asText(), Objects.requireNonNull(data.get(item.path("key").asText())));
    }
    String name = "pods/" + pod.at("/metadata/uid").asText() + "/" + volume.path("name").asText();
    for (Map.Entry<String, String> file : files.entrySet()) {
      Path path = workspace.write(name + "/" + file.getKey(), file.getValue());
      Files.setAttribute(path, "unix:mode", source.path("defaultMode").asInt());
    }
    return workspace.directory().resolve(name);
  }

  private Map<String, String> data(String kind, JsonNode name)
      throws IOException, InterruptedException {
    Map<String, String> data = new TreeMap<>();
    for (Map.Entry<String, JsonNode> entry :
        api.get(ControlPlane.CORE + kind + "/" + name.asText()).path("data").properties()) {
      String text = entry.getValue().asText();
      data.put(
          entry.getKey(),
          kind.equals("secrets")
              ? new String(Base64.getDecoder().decode(text), StandardCharsets.UTF_8)
              : text);
    }
    assertThat(data).as("%s %s", kind, name).isNotEmpty();
    return data;
  }
}
