package dev.evenkeel.service.globaltable.peer;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.platform.environment.PeerTransport;
import java.io.IOException;
import java.net.URL;
import java.time.Duration;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Pairs this region with others, and resolves the keys of both directions. Thread-safe. Methods
/// block.
public final class Pairing {
  public static final Duration INVITATION_LIFETIME = Duration.ofHours(1);
  public static final int AUTHORITY_CHARS_MAX = 12_000;

  private static final int PEERS_MAX = 20;
  private static final int INVITATIONS_MAX = 20;
  private static final int SECRET_CHARS = 40;
  private static final String TOKEN_PREFIX = "evenkeel-peer-1.";
  private static final String INVITATION = "INVITE";
  private static final String PEER = "PEER";
  private static final Pattern KEY_ID = Pattern.compile("(INVITE|PEER)[0-9A-Z]{1,40}");
  private static final Pattern REGION = Pattern.compile("[a-z0-9][a-z0-9-]{0,62}");
  private static final Pattern URL =
      Pattern.compile(
          "(https://([\\w.-]{1,253}|\\[[0-9a-fA-F:.]{2,45}])|http://(localhost|127(\\.\\d{1,3}){3}|\\[[0:]+:1]))(:\\d{1,5})?/?");

  private final PeerStore store;
  private final PeerSecrets secrets;
  private final Self self;
  private final Clock time;
  private final LongSupplier random;

  /// This region.
  ///
  /// @param id the ID of its cluster
  public record Self(String region, String id) {}

  /// @param time the region clock
  /// @param random must be thread-safe
  public Pairing(PeerStore store, PeerSecrets secrets, Self self, Clock time, LongSupplier random) {
    this.store = store;
    this.secrets = secrets;
    this.self = self;
    this.time = time;
    this.random = random;
  }

  public Self self() {
    return self;
  }

  public List<PairedRegion> peers() {
    return store.read().peers();
  }

  public @Nullable PairedRegion find(String region) {
    return store.find(state -> state.find(each -> each.region().equals(region)));
  }

  /// Returns a token with which one other region can pair with this one.
  ///
  /// @param url the endpoint at which the other region will call this one
  /// @param authority see [PeerTransport.Address]
  public String invite(String url, String authority) {
    long now = time.wallMillis();
    PeerStore.Invitation invitation =
        new PeerStore.Invitation(
            INVITATION + HexFormat.of().withUpperCase().toHexDigits(random.getAsLong()),
            secrets.current(),
            now + INVITATION_LIFETIME.toMillis());
    PeerTransport.Address offer = offer(url, authority, invitation.keyId(), invitation.issuer());
    store.update(state ->
        new PeerStore.State(
            state.peers(),
            Stream.concat(
                    Stream.of(invitation),
                    state.invitations().stream().filter(each -> each.expiresMillis() > now))
                .limit(INVITATIONS_MAX)
                .toList()));
    return TOKEN_PREFIX
        + Base64.getUrlEncoder()
            .withoutPadding()
            .encodeToString(PeerCodec.encode(new PeerMessage.Pair(offer)));
  }

  /// Redeems another region's token. Replaces an earlier pairing with that region, and its keys.
  public PairedRegion redeem(String token, String url, String authority, PeerClient client)
      throws IOException, InterruptedException {
    PeerTransport.Address invitation = validate(parse(token.strip()));
    requireRoom(store.read(), invitation.region());
    // Both keys depend only on the invitation, so that a repeated attempt has the same result.
    String keyId = PEER + invitation.keyId().substring(INVITATION.length()) + "A";
    String issuer = secrets.current();
    PeerMessage.Paired paired =
        client.send(
            invitation,
            new PeerMessage.Pair(offer(url, authority, keyId, issuer)),
            PeerMessage.Paired.class);
    PairedRegion peer =
        peer(validate(with(invitation, paired.keyId(), paired.secret())), keyId, issuer);
    store.update(state -> state.with(peer));
    return peer;
  }

  private static PeerTransport.Address parse(String token) {
    try {
      if (token.startsWith(TOKEN_PREFIX)
          && PeerCodec.decode(Base64.getUrlDecoder().decode(token.substring(TOKEN_PREFIX.length())))
              instanceof PeerMessage.Pair(var offer)
          && offer.keyId().startsWith(INVITATION)) {
        return offer;
      }
    } catch (IOException | IllegalArgumentException _) {
      // The error below covers every malformed token.
    }
    throw ApiException.validation(
        "invalid token; copy the whole line that 'evenkeel peers invite' prints");
  }

  /// Pairs with the region that has signed a request with an invitation.
  public PeerMessage.Paired accept(String invitationId, PeerTransport.Address offer) {
    PeerStore.@Nullable Invitation invitation = store.read().invitation(invitationId);
    if (invitation == null || invitation.expiresMillis() <= time.wallMillis()) {
      throw ApiException.validation("the token has expired; run 'evenkeel peers invite' again");
    }
    PairedRegion peer =
        peer(
            validate(offer),
            PEER + invitationId.substring(INVITATION.length()) + "B",
            invitation.issuer());
    store.update(state -> {
      @Nullable PairedRegion earlier = state.find(each -> each.keyId().equals(peer.keyId()));
      if (state.invitation(invitationId) == null || (earlier != null && !earlier.equals(peer))) {
        throw ApiException.validation(
            "the token has already been used; run 'evenkeel peers invite' again");
      }
      requireRoom(state, peer.region());
      return withoutInvitationOf(peer.region(), peer.keyId(), state).with(peer);
    });
    return new PeerMessage.Paired(peer.keyId(), derive(peer.issuer(), "peer key", peer.keyId()));
  }

  /// Revokes a region's key.
  public void remove(String region) {
    store.update(state -> withoutInvitationOf(region, "", state).without(region));
  }

  /// Drops the invitation that a region was paired with, unless that has the given key. The token
  /// would otherwise become usable again.
  private static PeerStore.State withoutInvitationOf(
      String region, String keptKeyId, PeerStore.State state) {
    @Nullable PairedRegion former =
        state.find(each -> each.region().equals(region) && !each.keyId().equals(keptKeyId));
    return new PeerStore.State(
        state.peers(),
        state.invitations().stream()
            .filter(each ->
                former == null
                    || !former
                        .keyId()
                        .startsWith(PEER + each.keyId().substring(INVITATION.length())))
            .toList());
  }

  /// Returns the secret that a request with this key must be signed with, or null if the key is
  /// unknown.
  public @Nullable String secret(String keyId) {
    @Nullable String issuer =
        !KEY_ID.matcher(keyId).matches()
            ? null
            : store.find(state -> {
              @Nullable PairedRegion peer = state.find(each -> each.keyId().equals(keyId));
              PeerStore.@Nullable Invitation invitation = state.invitation(keyId);
              return peer != null ? peer.issuer() : invitation == null ? null : invitation.issuer();
            });
    return issuer == null ? null : secrets.derive(issuer, "peer key", keyId);
  }

  /// Returns the region that signs with this key, or null if there is none.
  public @Nullable PairedRegion owner(String keyId) {
    return store.find(state -> state.find(each -> each.keyId().equals(keyId)));
  }

  /// @throws IOException unless the region is paired
  PeerTransport.Address address(String region, String regionId) throws IOException {
    @Nullable PairedRegion peer =
        store.find(state ->
            state.find(each -> each.region().equals(region) && each.regionId().equals(regionId)));
    if (peer == null) {
      throw new IOException(
          self.region
              + " is not paired with the cluster "
              + regionId
              + " of "
              + region
              + "; see 'evenkeel peers'");
    }
    byte[] secret =
        padded(Base64.getDecoder().decode(peer.address().secret()), peer.keyId(), peer.issuer());
    return with(peer.address(), peer.address().keyId(), new String(secret, US_ASCII));
  }

  private PeerTransport.Address offer(String url, String authority, String keyId, String issuer) {
    requireUrl(url);
    return new PeerTransport.Address(
        self.region, self.id, url, authority, keyId, derive(issuer, "peer key", keyId));
  }

  private PairedRegion peer(PeerTransport.Address address, String keyId, String issuer) {
    byte[] encrypted = padded(address.secret().getBytes(US_ASCII), keyId, issuer);
    return new PairedRegion(
        with(address, address.keyId(), Base64.getEncoder().encodeToString(encrypted)),
        keyId,
        issuer);
  }

  /// Encrypts or decrypts a secret with a pad that belongs to one pairing. A derived secret encodes
  /// only 30 bytes, so the pad takes two.
  private byte[] padded(byte[] secret, String keyId, String issuer) {
    String low = derive(issuer, "peer pad 1", keyId);
    String high = derive(issuer, "peer pad 2", keyId);
    byte[] pad = Base64.getDecoder().decode(low + high);
    byte[] result = new byte[SECRET_CHARS];
    for (int i = 0; i < SECRET_CHARS; i++) {
      result[i] = (byte) (secret[i] ^ pad[i]);
    }
    return result;
  }

  private String derive(String issuer, String purpose, String keyId) {
    @Nullable String secret = secrets.derive(issuer, purpose, keyId);
    if (secret == null) {
      throw ApiException.validation(
          "the cluster secret of this pairing is missing or revoked in "
              + self.region
              + "; pair the regions again");
    }
    return secret;
  }

  private static PeerTransport.Address with(
      PeerTransport.Address address, String keyId, String secret) {
    return new PeerTransport.Address(
        address.region(), address.regionId(), address.url(), address.authority(), keyId, secret);
  }

  private PeerTransport.Address validate(PeerTransport.Address other) {
    requireUrl(other.url());
    if (!REGION.matcher(other.region()).matches()
        || !REGION.matcher(other.regionId()).matches()
        || !KEY_ID.matcher(other.keyId()).matches()
        || other.secret().length() != SECRET_CHARS
        || other.authority().length() > AUTHORITY_CHARS_MAX) {
      throw ApiException.validation("the other region has sent an invalid name or key");
    }
    if (other.region().equals(self.region) || other.regionId().equals(self.id)) {
      throw ApiException.validation(
          other.regionId().equals(self.id)
              ? "the token comes from this cluster; run 'evenkeel peers add' in the other region"
              : "both clusters have the region name '"
                  + self.region
                  + "'; start one with another --region");
    }
    return other;
  }

  private static void requireUrl(String url) {
    if (!URL.matcher(url).matches()) {
      throw ApiException.validation(
          "invalid peer URL '" + url + "'; use https://HOST:PORT (http:// works only on loopback)");
    }
  }

  private static void requireRoom(PeerStore.State state, String region) {
    if (state.without(region).peers().size() >= PEERS_MAX) {
      throw ApiException.of(
          ApiException.Kind.LIMIT_EXCEEDED, "a region can have at most " + PEERS_MAX + " peers");
    }
  }
}
