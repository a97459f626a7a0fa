package dev.evenkeel.conformance.clients;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.conformance.SecuredNode;
import dev.evenkeel.conformance.Tool;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/// Manages tables and identities with OpenTofu and the AWS provider. Both must be installed in one
/// conda environment, whose `bin` directory is on the `PATH`.
@Tag("clients")
@ParameterizedClass(name = "like AWS: {0}")
@ValueSource(booleans = {false, true})
class OpenTofuTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  /// The provider accepts only the names of AWS's regions.
  private static final String REGION = "us-east-1";

  private static final String MORE =
      "-var=actions=[\"dynamodb:GetItem\",\"dynamodb:DeleteItem\",\"dynamodb:Scan\"]";

  @Parameter private boolean isLikeAws;

  @Test
  void appliesChangesAndDestroys(@TempDir Path directory) throws Exception {
    try (SecuredNode node = new SecuredNode(directory, isLikeAws, REGION)) {
      Tool tofu = initialize(node, directory, "main.tf");
      run(tofu, "apply", "-auto-approve");
      run(tofu, "plan", "-detailed-exitcode");
      String[] key = run(tofu, "output", "-raw", "credentials").split(" ", -1);
      Tool app =
          node.tool(REGION).with("AWS_ACCESS_KEY_ID", key[0]).with("AWS_SECRET_ACCESS_KEY", key[1]);
      List<String> scan = List.of("aws", "dynamodb", "scan", "--table-name", "orders");
      assertThat(app.run(TIMEOUT, scan).errors()).contains("AccessDeniedException");

      run(tofu, "apply", "-auto-approve", MORE);
      run(tofu, "plan", "-detailed-exitcode", MORE);
      app.run(TIMEOUT, scan).orFail();

      assertThat(run(tofu, "destroy", "-auto-approve", MORE)).contains("11 destroyed");
      assertThat(node.root().iam("ListUsers").ok().all("UserName")).isEmpty();
    }
  }

  @Test
  void addsAndRemovesTheReplicasOfAGlobalTable(@TempDir Path directory) throws Exception {
    try (SecuredNode node =
        new SecuredNode(directory, isLikeAws, REGION, "eu-west-1", "us-west-2")) {
      Tool tofu = initialize(node, directory, "replicas.tf");
      String other = "-var=replicas=[\"eu-west-1\",\"us-west-2\"]";
      List<String> list = List.of("aws", "dynamodb", "list-tables", "--region", "us-west-2");

      run(tofu, "apply", "-auto-approve");
      run(tofu, "plan", "-detailed-exitcode");
      assertThat(tofu.run(TIMEOUT, list).orFail().output()).doesNotContain("orders");
      run(tofu, "apply", "-auto-approve", other);
      run(tofu, "plan", "-detailed-exitcode", other);
      assertThat(tofu.run(TIMEOUT, list).orFail().output()).contains("orders");
      assertThat(run(tofu, "destroy", "-auto-approve", other)).contains("1 destroyed");
      assertThat(tofu.run(TIMEOUT, list).orFail().output()).doesNotContain("orders");
    }
  }

  @Test
  void everyResourceTypeIsStableAfterOneApply(@TempDir Path directory) throws Exception {
    try (SecuredNode node = new SecuredNode(directory, isLikeAws, REGION, "eu-west-1")) {
      Tool tofu =
          initialize(node, directory, "resources.tf")
              .with("TF_VAR_is_like_aws", Boolean.toString(isLikeAws));
      run(tofu, "apply", "-auto-approve");
      run(tofu, "plan", "-detailed-exitcode");
      assertThat(node.root().in(REGION).call("Scan", "{'TableName':'imported'}").all("S"))
          .containsExactly("a");
      assertThat(run(tofu, "destroy", "-auto-approve"))
          .contains((isLikeAws ? 15 : 16) + " destroyed");
      for (String region : List.of(REGION, "eu-west-1")) {
        assertThat(node.root().in(region).call("ListTables", "{}").body()).contains("[]");
      }
    }
  }

  @Test
  void createsChangesAndDestroysATrigger(@TempDir Path directory) throws Exception {
    try (SecuredNode node = new SecuredNode(directory, isLikeAws, REGION)) {
      Tool tofu = initialize(node, directory, "trigger.tf");
      List<String> list = List.of("aws", "lambda", "list-event-source-mappings");
      for (String change : List.of("-var=is_changed=false", "-var=is_changed=true")) {
        assertThat(run(tofu, "apply", "-auto-approve", change)).contains("0 destroyed");
        run(tofu, "plan", "-detailed-exitcode", change);
      }
      assertThat(tofu.run(TIMEOUT, list).orFail().output()).contains("Disabled", "s3:::failed");
      assertThat(run(tofu, "destroy", "-auto-approve")).contains("2 destroyed");
    }
  }

  private static Tool initialize(SecuredNode node, Path directory, String file) throws Exception {
    Tool.in(directory).require("OpenTofu is not installed", TIMEOUT, List.of("tofu", "version"));
    Files.copy(Path.of("src/test/applications/opentofu", file), directory.resolve(file));
    Tool tofu =
        node.tool(REGION)
            .with("AWS_ACCESS_KEY_ID", node.root().id())
            .with("AWS_SECRET_ACCESS_KEY", node.root().secret());
    tofu.require(
        "the AWS provider is not installed",
        TIMEOUT,
        List.of(
            "sh", "-c", "tofu init -plugin-dir=\"$(dirname \"$(command -v tofu)\")/../plugins\""));
    return tofu;
  }

  private static String run(Tool tofu, String command, String... arguments) throws Exception {
    return tofu.run(
            TIMEOUT,
            Stream.concat(Stream.of("tofu", command, "-no-color"), Stream.of(arguments)).toList())
        .orFail()
        .output();
  }
}
