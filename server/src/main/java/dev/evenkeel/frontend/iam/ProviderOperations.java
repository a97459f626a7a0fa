package dev.evenkeel.frontend.iam;

import static dev.evenkeel.frontend.iam.QueryOperation.iam;

import dev.evenkeel.cluster.catalogue.IamEntity;
import dev.evenkeel.cluster.catalogue.IamEntity.Kind;
import dev.evenkeel.frontend.api.Arns;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/// The operations on OpenID Connect identity providers. Thumbprints are stored but not used.
record ProviderOperations(Entities entities) {
  static final String SCHEME = "https://";

  private static final int CLIENT_IDS_MAX = 100;
  private static final int THUMBPRINTS_MAX = 5;
  private static final Form.Text URL =
      new Form.Text(SCHEME + "[\\w.-]+(?::\\d+)?(?:/[\\w./~%:@-]*)?", 9, 255);
  private static final Form.Text CLIENT_ID = new Form.Text("[ -~]+", 1, 255);
  private static final Form.Text THUMBPRINT = new Form.Text("\\p{XDigit}+", 40, 40);

  List<QueryOperation> all() {
    Function<Form, Subject> provider = form -> entities.subject(Kind.PROVIDER, form);
    return List.of(
        iam(
            "CreateOpenIDConnectProvider",
            form -> Entities.planned(Kind.PROVIDER, name(form), form),
            this::create),
        iam("GetOpenIDConnectProvider", provider, ProviderOperations::get),
        iam("ListOpenIDConnectProviders", _ -> Subject.ANY, this::list),
        iam(
            "DeleteOpenIDConnectProvider",
            provider,
            (_, found) -> entities.change(found, _ -> null)),
        iam(
            "AddClientIDToOpenIDConnectProvider",
            provider,
            (form, found) -> setClient(form, found, true)),
        iam(
            "RemoveClientIDFromOpenIDConnectProvider",
            provider,
            (form, found) -> setClient(form, found, false)),
        iam("UpdateOpenIDConnectProviderThumbprint", provider, this::updateThumbprints));
  }

  private static String name(Form form) {
    return form.required("Url", URL).substring(SCHEME.length());
  }

  private Xml create(Form form, Subject planned) {
    IamEntity.Provider provider =
        checked(
            form.list("ClientIDList", "", CLIENT_ID),
            form.list("ThumbprintList", "", THUMBPRINT),
            "");
    IamEntity entity = entities.create(Kind.PROVIDER, name(form), form, provider);
    return Xml.of("OpenIDConnectProviderArn", Arns.of(entity)).put("Tags", Shapes.tags(entity));
  }

  private static Xml get(Form form, Subject subject) {
    IamEntity entity = subject.existing();
    return Xml.of("Url", entity.name())
        .put("ClientIDList", entity.provider().clientIds())
        .put("ThumbprintList", entity.provider().thumbprints())
        .time("CreateDate", entity.createdMillis())
        .put("Tags", Shapes.tags(entity));
  }

  private Xml list(Form form, Subject any) {
    return Xml.of(
        "OpenIDConnectProviderList",
        entities.view().all(Kind.PROVIDER).stream()
            .map(each -> Xml.of("Arn", Arns.of(each)))
            .toList());
  }

  private Xml setClient(Form form, Subject subject, boolean isListed) {
    String client = form.required("ClientID", CLIENT_ID);
    return entities.change(
        subject,
        current -> {
          IamEntity.Provider before = current.provider();
          List<String> clients =
              Stream.concat(before.clientIds().stream(), Stream.of(client))
                  .filter(each -> isListed || !each.equals(client))
                  .distinct()
                  .toList();
          return current.with(checked(clients, before.thumbprints(), before.keys()));
        });
  }

  private Xml updateThumbprints(Form form, Subject subject) {
    List<String> thumbprints = form.list("ThumbprintList", "", THUMBPRINT);
    return entities.change(
        subject,
        current ->
            current.with(
                checked(current.provider().clientIds(), thumbprints, current.provider().keys())));
  }

  private static IamEntity.Provider checked(
      List<String> clientIds, List<String> thumbprints, String keys) {
    Entities.checkQuota(clientIds.size(), CLIENT_IDS_MAX, "ClientIdsPerOpenIdConnectProvider");
    Entities.checkQuota(thumbprints.size(), THUMBPRINTS_MAX, "ThumbprintsPerOpenIdConnectProvider");
    return new IamEntity.Provider(clientIds, thumbprints, keys);
  }
}
