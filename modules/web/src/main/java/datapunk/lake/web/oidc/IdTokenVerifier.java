package datapunk.lake.web.oidc;

import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.store.oidc.IdentityApi.Identity;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.auth.JWTOptions;
import io.vertx.ext.auth.authentication.TokenCredentials;
import io.vertx.ext.auth.oauth2.OAuth2Auth;
import io.vertx.ext.auth.oauth2.OAuth2Options;
import java.time.InstantSource;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Validates ID tokens as OpenID Connect Core 1.0 requires in section 3.1.3.7. The library verifies the signature. The
 * claims are checked here, because it ignores the nonce and accepts a token without an audience or an expiry time.
 */
final class IdTokenVerifier {
    private static final int CLOCK_TOLERANCE_SECONDS = 60;
    private static final int MAX_LABEL_LENGTH = 100;
    private static final Set<String> PUBLIC_KEY_TYPES = Set.of("RSA", "EC", "OKP");
    private static final Map<String, String> CURVE_ALGORITHMS =
            Map.of("P-256", "ES256", "P-384", "ES384", "P-521", "ES512");

    private final Vertx vertx;
    private final String issuer;
    private final String clientId;
    private final InstantSource clock;

    IdTokenVerifier(Vertx vertx, String issuer, String clientId, InstantSource clock) {
        this.vertx = vertx;
        this.issuer = issuer;
        this.clientId = clientId;
        this.clock = clock;
    }

    /** The identity in a token that one of these keys has signed; fault {@code oidc-failed}. */
    Future<Identity> verify(String token, JsonObject keySet, String nonce) {
        return Future.succeededFuture(token)
                .map(_ -> decodePart(token, 1))
                .map(claims -> checkClaims(claims, nonce))
                .compose(identity -> checkSignature(token, keySet).map(identity));
    }

    private static JsonObject decodePart(String token, int index) {
        String[] parts = token.split("\\.", -1);
        require(parts.length == 3, "is not a signed JWT. Turn off token encryption at the provider");
        try {
            return new JsonObject(Buffer.buffer(Base64.getUrlDecoder().decode(parts[index])));
        } catch (IllegalArgumentException | DecodeException e) {
            throw refuse("is malformed");
        }
    }

    private Identity checkClaims(JsonObject claims, String nonce) {
        require(issuer.equals(claims.getValue("iss")), "has the wrong issuer");
        Object audience = claims.getValue("aud");
        List<?> audiences = audience instanceof JsonArray all ? all.getList() : Collections.singletonList(audience);
        boolean needsParty = audiences.size() > 1 || claims.containsKey("azp");
        require(
                audiences.contains(clientId) && (!needsParty || clientId.equals(claims.getValue("azp"))),
                "has the wrong audience");
        long now = clock.instant().getEpochSecond();
        require(
                claims.getValue("exp") instanceof Number end && end.longValue() > now - CLOCK_TOLERANCE_SECONDS,
                "has expired. Check the clocks of both servers");
        require(
                hasBegun(claims.getValue("iat"), now) && hasBegun(claims.getValue("nbf", now), now),
                "is not valid yet. Check the clocks of both servers");
        require(nonce.equals(claims.getValue("nonce")), "has the wrong nonce");
        if (claims.getValue("sub") instanceof String subject && subject.matches("[^\\p{Cc}\\p{Cs}]{1,255}")) {
            return new Identity(issuer, subject, chooseLabel(claims));
        }
        throw refuse("has no valid subject");
    }

    private static boolean hasBegun(@Nullable Object time, long now) {
        return time instanceof Number seconds && seconds.longValue() <= now + CLOCK_TOLERANCE_SECONDS;
    }

    /** The name to show for these claims; empty if they have none. */
    static String chooseLabel(JsonObject claims) {
        return Stream.of("preferred_username", "email", "name")
                .map(claims::getValue)
                .filter(String.class::isInstance)
                .map(value ->
                        value.toString().replaceAll("[\\p{Cc}\\p{Cs}]", "").strip())
                .filter(label -> !label.isEmpty() && label.length() <= MAX_LABEL_LENGTH)
                .findFirst()
                .orElse("");
    }

    /** Without an introspection or user info URL, the library accepts only a token whose signature it has verified. */
    private Future<Void> checkSignature(String token, JsonObject keySet) {
        String algorithm = String.valueOf(decodePart(token, 0).getValue("alg"));
        var options = new OAuth2Options()
                .setClientId(clientId)
                .setJwks(selectSigningKeys(keySet, algorithm))
                .setJWTOptions(new JWTOptions().setIssuer(issuer).setLeeway(CLOCK_TOLERANCE_SECONDS));
        OAuth2Auth library = OAuth2Auth.create(vertx, options);
        return library.authenticate(new TokenCredentials(token))
                .andThen(_ -> library.close())
                .recover(_ -> Future.failedFuture(refuse("has no valid signature from a published key")))
                .mapEmpty();
    }

    /** A symmetric key is left out, because anybody could sign with it once it is published. */
    private static List<JsonObject> selectSigningKeys(JsonObject keySet, String algorithm) {
        JsonArray keys = keySet.getValue("keys") instanceof JsonArray all ? all : new JsonArray();
        return keys.stream()
                .filter(JsonObject.class::isInstance)
                .map(JsonObject.class::cast)
                .filter(key -> PUBLIC_KEY_TYPES.contains(String.valueOf(key.getValue("kty"))))
                .filter(key -> "sig".equals(key.getValue("use", "sig")))
                .map(key -> adaptKey(key, algorithm))
                .toList();
    }

    /** The library drops a key whose certificate has expired, and assumes RS256 or ES256 if a key names no algorithm. */
    private static JsonObject adaptKey(JsonObject published, String algorithm) {
        JsonObject key = published.copy();
        if (key.getValue("n") != null && key.getValue("e") != null) {
            key.remove("x5c");
        }
        if (key.getValue("alg") == null && fitsKey(algorithm, key)) {
            key.put("alg", algorithm);
        }
        return key;
    }

    private static boolean fitsKey(String algorithm, JsonObject key) {
        return switch (key.getString("kty")) {
            case "RSA" -> algorithm.matches("[RP]S(256|384|512)");
            case "EC" -> algorithm.equals(CURVE_ALGORITHMS.get(String.valueOf(key.getValue("crv"))));
            default -> algorithm.equals("EdDSA");
        };
    }

    private static void require(boolean condition, String otherwise) {
        if (!condition) {
            throw refuse(otherwise);
        }
    }

    private static FaultException refuse(String reason) {
        return ProviderFaults.invalid("The provider's ID token " + reason + ".");
    }
}
