package datapunk.lake.connections.oauth;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.connections.ConnectionSettings;
import datapunk.lake.connections.source.RemoteAccount;
import datapunk.lake.testkit.MockAuthority;
import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The device code flow as RFC 8628 and Microsoft describe it, and the refreshing of tokens. */
class MicrosoftAuthorityIT {
    private MockAuthority server;
    private MicrosoftAuthority authority;

    @BeforeEach
    void start() throws IOException {
        server = new MockAuthority();
        authority = describe(MockAuthority.CLIENT_ID, true, InetAddress::isLoopbackAddress);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private MicrosoftAuthority describe(String clientId, boolean allowUnencrypted, Predicate<InetAddress> allowed) {
        var client = Optional.of(new ConnectionSettings.OAuthClient(clientId, server.url()));
        var settings = new ConnectionSettings(
                ConnectionSettings.Kind.IMAP,
                "",
                "",
                "ann",
                "",
                allowUnencrypted,
                "",
                List.of(),
                Optional.empty(),
                client);
        return new MicrosoftAuthority(new RemoteAccount(settings, allowed));
    }

    private OAuthTokens signIn() {
        server.approve("ann");
        return authority.poll(authority.start()).tokens().orElseThrow();
    }

    private static Fault fail(Executable request) {
        return assertThrows(FaultException.class, request).fault();
    }

    @Test
    void pollingWaitsAndSlowsDown() {
        MicrosoftAuthority.DeviceCode waiting = authority.start();
        assertEquals(new MicrosoftAuthority.Progress(Optional.empty(), 1), authority.poll(waiting));
        server.answerOnce(400, "{\"error\":\"slow_down\"}");
        assertEquals(6, authority.poll(waiting).interval());
        server.answerOnce(500, "");
        assertEquals(2, authority.poll(waiting).interval());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        400 | {"error":"authorization_declined"}         | sign-in-refused
        400 | {"error":"expired_token"}                  | sign-in-expired
        401 | {"error":"invalid_client"}                 | sign-in-refused
        400 | {"error":"temporarily_unavailable"}        | server-failed
        400 | {"error":5}                                | server-failed
        200 | {"access_token":"without a refresh token"} | server-failed
        200 | <html>                                     | server-failed
        200 | null                                       | server-failed
        302 | {}                                         | server-failed
        """)
    void everyOtherResponseIsExplained(int status, String json, String code) {
        var waiting = new MicrosoftAuthority.DeviceCode("secret", "", "", 40);
        server.answerOnce(status, json);
        assertEquals(code, fail(() -> authority.poll(waiting)).code());
    }

    @Test
    void theRulesOfTheAccountApplyAndALinkMustBeAPage() {
        assertEquals(
                "address-forbidden",
                fail(describe("a", true, _ -> false)::start).code());
        assertEquals(
                "tls-required",
                fail(describe("a", false, InetAddress::isLoopbackAddress)::start)
                        .code());
        assertTrue(fail(describe("a", true, InetAddress::isLoopbackAddress)::start)
                .detail()
                .contains("AADSTS700016"));
        server.answerOnce(200, "{\"user_code\":\"a\",\"device_code\":\"b\",\"verification_uri\":\"javascript:c\"}");
        assertEquals("server-failed", fail(authority::start).code());
    }

    @Test
    void aTokenIsRefreshedShortlyBeforeItExpires() {
        server.setLifetime(200);
        TokenStore store = TokenStore.hold(signIn());
        var tokens = new RefreshedTokens(authority, store);
        server.setLifetime(3_600);
        assertEquals(tokens.findValid(), tokens.findValid());
        assertEquals("refresh+2", store.read().refresh());

        server.answerOnce(200, "{\"access_token\":\"alone\",\"expires_in\":\"3600\"}");
        assertEquals("alone", tokens.renew());
        assertEquals("refresh+2", store.read().refresh());
        server.answerOnce(503, "");
        assertEquals("server-failed", fail(tokens::renew).code());
        server.revoke();
        Fault expired = fail(tokens::renew);
        assertEquals("sign-in-expired", expired.code());
        assertFalse(expired.detail().contains("refresh+2"));
    }
}
