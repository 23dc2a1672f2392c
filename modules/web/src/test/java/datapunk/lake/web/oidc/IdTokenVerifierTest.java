package datapunk.lake.web.oidc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.store.oidc.IdentityApi.Identity;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.security.spec.MGF1ParameterSpec;
import java.security.spec.PSSParameterSpec;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tokens that no correct provider issues. They are signed with the JDK, not with the library under test. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class IdTokenVerifierTest {
    private static final String ISSUER = "https://id.test/o/lake/";
    private static final String NO_SIGNATURE = "no valid signature";

    private final Vertx vertx = Vertx.vertx();
    private final KeyPair key;
    private final JsonObject published;

    IdTokenVerifierTest() throws GeneralSecurityException {
        var generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(2048);
        key = generator.generateKeyPair();
        byte[] modulus = ((RSAPublicKey) key.getPublic()).getModulus().toByteArray();
        published = JsonObject.of(
                "kty", "RSA", "kid", "one", "e", "AQAB", "n", encode(Arrays.copyOfRange(modulus, 1, modulus.length)));
    }

    @AfterAll
    void closeVertx() {
        vertx.close().await();
    }

    private static String encode(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    /** The header and claims of a valid token with these changes. Null removes a claim, and times are relative. */
    private static String describe(String algorithm, String changes) {
        var claims = JsonObject.of("iss", ISSUER, "aud", "lake", "sub", "u1", "nonce", "n1", "iat", 0, "exp", 600)
                .mergeIn(new JsonObject("{" + changes.replace('\'', '"') + "}"));
        claims.getMap().values().removeIf(Objects::isNull);
        long now = Instant.now().getEpochSecond();
        claims.getMap().replaceAll((_, value) -> value instanceof Integer seconds ? now + seconds : value);
        return encode(JsonObject.of("alg", algorithm, "kid", "one").toBuffer().getBytes()) + "."
                + encode(claims.toBuffer().getBytes());
    }

    private String sign(String changes) throws GeneralSecurityException {
        String content = describe("RS256", changes);
        var signature = Signature.getInstance("SHA256withRSA");
        signature.initSign(key.getPrivate());
        signature.update(content.getBytes(UTF_8));
        return content + "." + encode(signature.sign());
    }

    private Identity verify(String token, JsonObject... keys) {
        return new IdTokenVerifier(vertx, ISSUER, "lake", InstantSource.system())
                .verify(token, JsonObject.of("keys", new JsonArray(List.of(keys))), "n1")
                .await();
    }

    private void assertRefused(String reason, String token, JsonObject... keys) {
        Fault fault =
                assertThrows(FaultException.class, () -> verify(token, keys)).fault();
        assertEquals("oidc-failed", fault.code());
        assertTrue(fault.detail().contains(reason), fault.detail());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            'aud':['lake']                                | ""
            'aud':['lake','other'],'azp':'lake'           | ""
            'iat':30,'nbf':30                             | ""
            'preferred_username':'ann','email':'a@b.test' | ann
            'preferred_username':7,'email':'a@b.test'     | a@b.test
            'name':'An\\u0000n'                            | Ann
            """)
    void aValidTokenNamesItsIdentity(String changes, String label) throws GeneralSecurityException {
        JsonObject forEncryption = published.copy().put("use", "enc").put("alg", "RSA-OAEP");
        assertEquals(new Identity(ISSUER, "u1", label), verify(sign(changes), forEncryption, published));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            'iss':null                     | wrong issuer
            'iss':'https://id.test/o/lake' | wrong issuer
            'aud':null                     | wrong audience
            'aud':[]                       | wrong audience
            'aud':'other'                  | wrong audience
            'aud':['lake','other']         | wrong audience
            'azp':'other'                  | wrong audience
            'exp':null                     | has expired
            'exp':'never'                  | has expired
            'exp':-61                      | has expired
            'iat':null                     | not valid yet
            'iat':3600                     | not valid yet
            'nbf':3600                     | not valid yet
            'nonce':null                   | wrong nonce
            'nonce':'n2'                   | wrong nonce
            'sub':null                     | no valid subject
            'sub':''                       | no valid subject
            'sub':'u\\n1'                   | no valid subject
            """)
    void aWrongClaimIsRefused(String changes, String reason) throws GeneralSecurityException {
        assertRefused(reason, sign(changes), published);
    }

    @Test
    void aTokenNeedsTheSignatureOfAPublishedKey() throws GeneralSecurityException {
        String valid = sign("");
        String signature = valid.substring(valid.lastIndexOf('.'));
        assertRefused(NO_SIGNATURE, describe("RS256", "'sub':'u2'") + signature, published);
        assertRefused(NO_SIGNATURE, valid, published.copy().put("kid", "two"));
        assertRefused(NO_SIGNATURE, valid);
        for (String ending : List.of(".", signature)) {
            assertRefused(NO_SIGNATURE, describe("none", "") + ending, published);
            assertRefused(NO_SIGNATURE, describe("none", "") + ending);
        }
        assertRefused("not a signed JWT", describe("none", ""), published);
        assertRefused("malformed", "a.b.c", published);
    }

    @Test
    void aPublishedKeyIsNeverUsedAsASharedSecret() throws GeneralSecurityException {
        byte[] secret = key.getPublic().getEncoded();
        var mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(secret, "HmacSHA256"));
        String content = describe("HS256", "");
        String token = content + "." + encode(mac.doFinal(content.getBytes(UTF_8)));
        assertRefused(NO_SIGNATURE, token, published);
        assertRefused(NO_SIGNATURE, token, published.copy().put("k", encode(secret)));
        assertRefused(NO_SIGNATURE, token, JsonObject.of("kty", "oct", "alg", "HS256", "k", encode(secret)));
    }

    private static String signAs(String algorithm, String jdkName, KeyPair pair) throws GeneralSecurityException {
        String content = describe(algorithm, "");
        var signature = Signature.getInstance(jdkName);
        if (algorithm.equals("PS256")) {
            signature.setParameter(new PSSParameterSpec("SHA-256", "MGF1", MGF1ParameterSpec.SHA256, 32, 1));
        }
        signature.initSign(pair.getPrivate());
        signature.update(content.getBytes(UTF_8));
        return content + "." + encode(signature.sign());
    }

    @Test
    void aKeyWithoutAnAlgorithmAcceptsOnlyThoseOfItsType() throws GeneralSecurityException {
        var generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(384);
        KeyPair pair = generator.generateKeyPair();
        var point = ((ECPublicKey) pair.getPublic()).getW();
        var curve = JsonObject.of("kty", "EC", "crv", "P-384")
                .put("x", encode(point.getAffineX().toByteArray()))
                .put("y", encode(point.getAffineY().toByteArray()));
        String rs512 = signAs("RS512", "SHA512withRSA", key);
        String es384 = signAs("ES384", "SHA384withECDSAinP1363Format", pair);
        for (String token : List.of(rs512, es384, signAs("PS256", "RSASSA-PSS", key))) {
            assertEquals("u1", verify(token, curve, published).subject());
        }
        assertRefused(NO_SIGNATURE, rs512, published.copy().put("alg", "RS256"));
        assertRefused(NO_SIGNATURE, rs512, published.copy().mergeIn(curve));
        assertRefused(NO_SIGNATURE, es384, curve.copy().mergeIn(published));
        assertRefused(NO_SIGNATURE, signAs("RS1", "SHA1withRSA", key), published);
    }

    /** Authentik publishes the certificate with the key, and its default one lasts a year. */
    @Test
    void theCertificateOfAKeyMayHaveExpired(@TempDir Path folder) throws GeneralSecurityException, IOException {
        Path store = folder.resolve("keys.p12");
        var command = new ArrayList<>(
                List.of(System.getProperty("java.home") + "/bin/keytool", "-keystore", store.toString()));
        command.addAll(List.of(
                "-genkeypair -keyalg RSA -keysize 2048 -dname CN=old -startdate -2y -storepass secret".split(" ")));
        Process keytool = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(keytool.getInputStream().readAllBytes(), UTF_8);
        assertEquals(0, keytool.onExit().join().exitValue(), output);
        var keys = KeyStore.getInstance(store.toFile(), "secret".toCharArray());
        var certificate = keys.getCertificate("mykey");
        var pair = new KeyPair(certificate.getPublicKey(), (PrivateKey) keys.getKey("mykey", "secret".toCharArray()));
        JsonObject old = published
                .copy()
                .put("alg", "RS256")
                .put("use", "sig")
                .put("n", encode(((RSAPublicKey) pair.getPublic()).getModulus().toByteArray()))
                .put("x5c", JsonArray.of(Base64.getEncoder().encodeToString(certificate.getEncoded())));
        assertEquals("u1", verify(signAs("RS256", "SHA256withRSA", pair), old).subject());
        assertRefused(NO_SIGNATURE, sign(""), old);
    }
}
