package dev.evenkeel.frontend.iam;

import dev.evenkeel.frontend.api.Origin;
import java.util.function.BiFunction;
import java.util.function.Function;

/// One IAM or STS operation. Both functions run on a virtual thread, and may block.
///
/// @param subject declares the resource on which the caller needs the operation's action
/// @param handler runs once the caller is authorized
record QueryOperation(
    Service service, String name, BiFunction<Form, Origin, Subject> subject, Handler handler) {
  enum Service {
    IAM("iam", "2010-05-08"),
    STS("sts", "2011-06-15");

    private final String prefix;
    private final String version;

    Service(String prefix, String version) {
      this.prefix = prefix;
      this.version = version;
    }

    String namespace() {
      return "https://" + prefix + ".amazonaws.com/doc/" + version + "/";
    }
  }

  @FunctionalInterface
  interface Handler {
    Xml run(Form form, Subject subject, Origin origin);
  }

  /// Defines an IAM operation that does not depend on its caller.
  static QueryOperation iam(
      String name, Function<Form, Subject> subject, BiFunction<Form, Subject, Xml> handler) {
    return new QueryOperation(
        Service.IAM,
        name,
        (form, _) -> subject.apply(form),
        (form, found, _) -> handler.apply(form, found));
  }

  /// Returns the operation's name in policies and metrics.
  String action() {
    return service.prefix + ":" + name;
  }
}
