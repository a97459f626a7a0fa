package dev.evenkeel.node.wiring;

import dev.evenkeel.config.IntegrationSettings;
import dev.evenkeel.config.Settings;
import dev.evenkeel.control.autoadmin.Autoadmin;
import dev.evenkeel.control.trigger.TriggerContext;
import dev.evenkeel.control.trigger.TriggerMeters;
import dev.evenkeel.control.trigger.TriggerOptions;
import dev.evenkeel.control.trigger.Triggers;
import dev.evenkeel.platform.environment.Bucket;
import dev.evenkeel.platform.environment.FunctionTransport;
import dev.evenkeel.platform.environment.ServiceTransport;
import dev.evenkeel.platform.runtime.CredentialSource;
import dev.evenkeel.platform.runtime.Proxies;
import dev.evenkeel.platform.task.Lifecycle;
import dev.evenkeel.service.stream.StreamReader;
import dev.evenkeel.tools.client.HttpFunctions;
import dev.evenkeel.tools.client.HttpService;
import dev.evenkeel.tools.client.Profile;
import dev.evenkeel.tools.client.Signer;
import dev.evenkeel.tools.client.Trust;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Connects triggers to a node's settings.
public final class TriggerWiring {
  private static final Pattern AWS_HOST =
      Pattern.compile(".+\\.([a-z-]+-\\d+)\\.(?:vpce\\.)?(?:amazonaws\\.com(?:\\.cn)?|api\\.aws)");

  private TriggerWiring() {}

  /// @param lifecycle takes ownership of the connections to the functions
  public static TriggerOptions options(Settings settings, Lifecycle lifecycle) throws IOException {
    Map<String, URI> urls = settings.get(IntegrationSettings.FUNCTIONS);
    Duration timeout = settings.get(IntegrationSettings.FUNCTION_TIMEOUT);
    FunctionTransport transport =
        urls.isEmpty()
            ? FunctionTransport.NONE
            : lifecycle.add(
                new HttpFunctions(
                    urls,
                    timeout,
                    Trust.withPublic(System.getenv()),
                    new Proxies(System.getenv())));
    return new TriggerOptions(
        transport,
        timeout,
        settings.get(IntegrationSettings.FUNCTION_CONCURRENCY),
        service(
            Signer.Service.KINESIS,
            settings.get(IntegrationSettings.KINESIS_STREAMS),
            settings.find(IntegrationSettings.KINESIS_ENDPOINT),
            settings.find(IntegrationSettings.KINESIS_PROFILE),
            lifecycle),
        service(
            Signer.Service.SQS,
            settings.get(IntegrationSettings.SQS_QUEUES),
            settings.find(IntegrationSettings.SQS_ENDPOINT),
            settings.find(IntegrationSettings.SQS_PROFILE),
            lifecycle));
  }

  private static ServiceTransport service(
      Signer.Service service,
      Set<String> names,
      @Nullable URI endpoint,
      @Nullable String profile,
      Lifecycle lifecycle)
      throws IOException {

    if (endpoint == null || names.isEmpty()) {
      return ServiceTransport.NONE;
    }
    Map<String, String> variables = System.getenv();
    // Only AWS accepts the roles of an instance or a container, so only then are they looked up.
    Matcher aws = AWS_HOST.matcher(endpoint.getHost());
    boolean isAws = aws.matches();
    List<Path> authorities =
        Stream.ofNullable(variables.get("AWS_CA_BUNDLE"))
            .filter(file -> !file.isEmpty())
            .map(Path::of)
            .toList();
    CredentialSource source =
        lifecycle.add(
            new CredentialSource(
                variables,
                name -> Profile.settings(variables, name),
                profile,
                new CredentialSource.Server(
                    endpoint, isAws ? aws.group(1) : "us-east-1", isAws, authorities)));
    return lifecycle.add(
        new HttpService(
            service, names, endpoint, source, Trust.withPublic(variables), new Proxies(variables)));
  }

  static Triggers triggers(Foundation base, Autoadmin autoadmin, Bucket.Resolver buckets) {
    return new Triggers(
        new TriggerContext(
            base.environment,
            base.options.telemetry(),
            new TriggerMeters(base.options.telemetry()),
            base.options.triggers().with(base.testing.functions()),
            base.region,
            base.router,
            base.system,
            base.startupState.history(),
            base.hosts,
            new StreamReader(
                base.catalogue,
                autoadmin.deleted(),
                base.router,
                base.nodes.peers().agreedTime(),
                base.nodes::trustedTime,
                base.options.retention().streams(),
                base.heap.cache(),
                base.startupState.history().epoch()),
            base.arns,
            buckets));
  }
}
