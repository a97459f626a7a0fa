package dev.evenkeel.testing;

import java.net.URI;
import java.util.stream.Stream;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttribute;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.core.interceptor.SdkExecutionAttribute;
import software.amazon.awssdk.http.SdkHttpRequest;

/// Applies the [Redirection] and the tags of a [Race] to a client of the AWS SDK, which finds this
/// class on the class path. Tests do not use it directly.
public final class SdkInterceptor implements ExecutionInterceptor {
  private static final ExecutionAttribute<String> RACE_TAG =
      new ExecutionAttribute<>("EvenkeelRaceTag");

  /// Called by the SDK.
  public SdkInterceptor() {}

  /// An asynchronous client calls only this method on the caller's thread.
  @Override
  public void beforeExecution(Context.BeforeExecution context, ExecutionAttributes attributes) {
    Stream.ofNullable(Race.TAG.get()).forEach(tag -> attributes.putAttribute(RACE_TAG, tag));
  }

  @Override
  public SdkHttpRequest modifyHttpRequest(
      Context.ModifyHttpRequest context, ExecutionAttributes attributes) {
    SdkHttpRequest request =
        attributes
            .getOptionalAttribute(RACE_TAG)
            .filter(_ -> context.httpRequest().firstMatchingHeader("X-Amz-Target").isPresent())
            .map(
                tag -> context.httpRequest().copy(copy -> copy.putHeader("X-Evenkeel-Action", tag)))
            .orElse(context.httpRequest());
    boolean isDefault =
        !Boolean.TRUE.equals(attributes.getAttribute(SdkExecutionAttribute.ENDPOINT_OVERRIDDEN));
    if (!isRedirected(request, isDefault)) {
      return request;
    }
    URI server = Redirection.endpoint();
    return request.copy(
        copy -> copy.protocol(server.getScheme()).host(server.getHost()).port(server.getPort()));
  }

  /// The SDK's endpoint rules or another interceptor may have changed the host again.
  @Override
  public void beforeTransmission(
      Context.BeforeTransmission context, ExecutionAttributes attributes) {
    if (isRedirected(context.httpRequest(), false)) {
      throw new IllegalStateException(
          "Evenkeel blocked a request to "
              + context.httpRequest().host()
              + "; build the client with endpointOverride(evenkeel.endpoint())");
    }
  }

  private static boolean isRedirected(SdkHttpRequest request, boolean isDefault) {
    return Redirection.isOn()
        && request.firstMatchingHeader("X-Amz-Target").orElse("").startsWith("DynamoDB")
        && (isDefault || Redirection.covers(request.getUri()));
  }
}
