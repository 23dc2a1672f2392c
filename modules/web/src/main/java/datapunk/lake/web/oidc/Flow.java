package datapunk.lake.web.oidc;

import datapunk.lake.model.hash.Sha256;
import datapunk.lake.web.auth.Token;
import java.util.Base64;

/**
 * One trip of a browser to the provider and back. The browser keeps a random secret, from which the state, the nonce
 * and the PKCE verifier are derived, so any process of the lake can complete the flow. None of them reveals the secret.
 */
final class Flow {
    private static final String CALLBACK_PATH = "/oidc-callback";
    private static final String SIGN_IN = "sign-in";

    private final String purpose;
    private final String secret;
    private final String origin;

    private Flow(String purpose, String secret, String origin) {
        this.purpose = purpose;
        this.secret = secret;
        this.origin = origin;
    }

    /** A flow that opens a session for the page at this origin. */
    static Flow toSignIn(String secret, String origin) {
        return new Flow(SIGN_IN, secret, origin);
    }

    /** A flow that links an identity. Only the session that has started it can complete it. */
    static Flow toLink(String sessionHash, String secret, String origin) {
        return new Flow("link " + sessionHash, secret, origin);
    }

    boolean isLinking() {
        return !SIGN_IN.equals(purpose);
    }

    String redirectUri() {
        return origin + CALLBACK_PATH;
    }

    String state() {
        return derive("state");
    }

    String nonce() {
        return derive("nonce");
    }

    String verifier() {
        return derive("verifier");
    }

    /** The S256 challenge of RFC 7636. */
    String challenge() {
        return hash(verifier());
    }

    boolean hasState(String returned) {
        return Token.of(returned).same(Token.of(state()));
    }

    private String derive(String use) {
        return hash(String.join("\n", use, purpose, origin, secret));
    }

    private static String hash(String text) {
        return Base64.getUrlEncoder()
                .withoutPadding()
                .encodeToString(new Sha256().add(text).bytes());
    }
}
