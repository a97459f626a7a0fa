package dev.evenkeel.frontend.iam;

import dev.evenkeel.cluster.catalogue.Room;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.frontend.api.AuditLog;
import dev.evenkeel.frontend.api.Authorizer;
import dev.evenkeel.frontend.api.Caller;
import dev.evenkeel.frontend.api.CatalogueGrowth;
import dev.evenkeel.frontend.api.Dispatcher;
import dev.evenkeel.frontend.api.Operations;
import dev.evenkeel.frontend.api.Origin;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.policy.Access;
import dev.evenkeel.platform.environment.Tasks;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Dispatches IAM and STS requests. The target of a request is its form-encoded body.
public final class QueryDispatcher implements Dispatcher {
  /// The only operation whose requests are not signed.
  private static final String UNSIGNED = "sts:AssumeRoleWithWebIdentity";

  private static final Pattern ACTION = Pattern.compile("(?:^|&)Action=(\\w{1,64})(?:&|$)");
  private static final int SERVER_ERROR = 500;

  private final Map<String, QueryOperation> byName = new TreeMap<>();
  private final Entities entities;
  private final Authorizer authorizer;
  private final Room room;
  private final Tasks tasks;
  private final Operations.Faults faults;

  QueryDispatcher(
      List<QueryOperation> operations,
      Entities entities,
      Authorizer authorizer,
      Room room,
      Tasks tasks,
      Operations.Faults faults) {
    operations.forEach(operation -> byName.put(operation.name(), operation));
    this.entities = entities;
    this.authorizer = authorizer;
    this.room = room;
    this.tasks = tasks;
    this.faults = faults;
  }

  /// Returns the action of every operation.
  public List<String> actions() {
    return byName.values().stream().map(QueryOperation::action).toList();
  }

  @Override
  public String operation(String target) {
    Matcher action = ACTION.matcher(target);
    @Nullable QueryOperation found = action.find() ? byName.get(action.group(1)) : null;
    return found == null ? "" : found.action();
  }

  @Override
  public boolean needsSignature(String operation) {
    return !operation.equals(UNSIGNED);
  }

  @Override
  public void dispatch(String operation, byte[] body, Caller reply) {
    QueryOperation called =
        Objects.requireNonNull(byName.get(operation.substring(operation.indexOf(':') + 1)));
    tasks.fork(called.name(), () -> run(called, body, reply));
  }

  private void run(QueryOperation called, byte[] body, Caller caller) {
    Origin origin = caller.origin();
    Form form;
    Subject subject;
    @Nullable ApiException outage;
    try {
      form = Form.parse(body);
      outage = called.service() == QueryOperation.Service.IAM ? refresh() : null;
      subject = called.subject().apply(form, origin);
      @Nullable WebIdentity identity = subject.webIdentity();
      if (identity != null) {
        origin = origin.as(identity.principal());
        form.accepted().put("Subject", identity.subject());
      }
      for (String action : subject.actions(called.action())) {
        authorizer.require(
            origin,
            new Access(
                action,
                subject.arn(),
                subject.policy(),
                subject.keys().or(authorizer.context(origin))));
      }
    } catch (RuntimeException cause) {
      ApiException error = toError(called, cause);
      if (!needsSignature(called.action()) && error.kind() != ApiException.Kind.ACCESS_DENIED) {
        deny(called.action(), error, caller);
      } else {
        caller.accept(error(error));
      }
      return;
    }
    Response response = outage == null ? execute(called, form, subject, origin) : error(outage);
    if (AuditLog.isChange(called.name())) {
      authorizer
          .audit()
          .change(
              origin,
              called.action(),
              form.accepted(),
              response.error(),
              () -> caller.accept(response));
    } else {
      caller.accept(response);
    }
  }

  /// Returns the failure, or null. A request that fails this way is still authorized and recorded.
  private @Nullable ApiException refresh() {
    try {
      entities.store().refresh();
      return null;
    } catch (ApiException e) {
      return e;
    }
  }

  private Response execute(QueryOperation called, Form form, Subject subject, Origin origin) {
    try {
      if (CatalogueGrowth.adds(called.name())) {
        room.requireForRecords(ApiException.Kind.IAM_LIMIT_EXCEEDED);
      }
      Xml result = called.handler().run(form, subject, origin);
      if (result.find("AccessKeyId") instanceof String issued) {
        form.accepted().put("AccessKeyId", issued);
      }
      byte[] text =
          Xml.of(called.name() + "Result", result)
              .put("ResponseMetadata", Xml.of("RequestId", entities.requestId()))
              .toDocument(called.name() + "Response", called.service().namespace());
      return new Response(200, text, text.length, "");
    } catch (RuntimeException cause) {
      return error(toError(called, cause));
    }
  }

  private ApiException toError(QueryOperation called, RuntimeException cause) {
    if (cause instanceof ApiException error) {
      return error;
    }
    faults.unexpected(called.action(), cause);
    return ApiException.internal("The request processing has failed because of an unknown error");
  }

  @Override
  public void deny(String operation, ApiException error, Caller reply) {
    authorizer.audit().denial(reply.origin(), operation, "", error);
    reply.accept(error(error));
  }

  @Override
  public Response error(ApiException error) {
    record Code(String name, int status) {}
    Code code =
        switch (error.kind()) {
          case VALIDATION -> new Code("ValidationError", 400);
          case UNKNOWN_OPERATION -> new Code("InvalidAction", 400);
          case INCOMPLETE_SIGNATURE -> new Code("IncompleteSignature", 400);
          case ACCESS_DENIED -> new Code("AccessDenied", 403);
          case UNRECOGNIZED_CLIENT -> new Code("InvalidClientTokenId", 403);
          case INVALID_SIGNATURE -> new Code("SignatureDoesNotMatch", 403);
          case MISSING_AUTHENTICATION_TOKEN -> new Code("MissingAuthenticationToken", 403);
          case INTERNAL -> new Code("ServiceFailure", SERVER_ERROR);
          default -> new Code(error.kind().shape(), error.kind().status());
        };
    String message =
        Objects.requireNonNullElse(
            error.getMessage(), "Evenkeel does not support this IAM or STS operation");
    byte[] text =
        Xml.of(
                "Error",
                Xml.of("Type", code.status >= SERVER_ERROR ? "Receiver" : "Sender")
                    .put("Code", code.name)
                    .put("Message", message))
            .put("RequestId", entities.requestId())
            .toDocument("ErrorResponse", QueryOperation.Service.IAM.namespace());
    return new Response(code.status, text, text.length, code.name);
  }
}
