package datapunk.lake.connections.imap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.connections.source.AccessTokens;
import datapunk.lake.connections.source.RemoteAccount;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How the lake signs in, and what it concludes from a refusal. */
class ImapLoginIT extends ScriptedImapTestCase {
    @BeforeEach
    void offerPlain() {
        server.offer("SASL-IR AUTH=PLAIN");
    }

    private String takeAttempts() {
        return String.join(
                " ",
                server.takeCommands().stream()
                        .map(command -> command.split(" ", 2)[0])
                        .filter(List.of("CONNECT", "LOGIN", "AUTHENTICATE")::contains)
                        .toList());
    }

    /** iCloud offers PLAIN, but has refused it for a correct password (LogicLabs-OU/OpenArchiver, issue 319). */
    @Test
    void loginComesFirstUnlessThePasswordIsNotAscii() throws IOException {
        sync();
        assertEquals("CONNECT LOGIN", takeAttempts());
        password = "grün";
        sync();
        assertEquals("CONNECT AUTHENTICATE", takeAttempts());
    }

    @Test
    void plainIsTriedOnANewConnectionOrIfLoginIsDisabled() throws IOException {
        server.answer("LOGIN", "TAG BAD Not here\n");
        sync();
        assertEquals("CONNECT LOGIN CONNECT AUTHENTICATE", takeAttempts());
        server.offer("LOGINDISABLED");
        sync();
        assertEquals("CONNECT AUTHENTICATE", takeAttempts());
    }

    /** Exchange Online greets, offers and refuses in these words (jstedfast/MailKit, issue 849). */
    @Test
    void aPasswordForMicrosoftLeadsToOauth() {
        server.greet("* OK The Microsoft Exchange IMAP4 service is ready.");
        server.answer(command -> command.matches("(LOGIN|AUTHENTICATE) .*"), "TAG NO AUTHENTICATE failed.\n");
        assertFalse(fail().detail().contains("OAuth"), "An organisation's own server takes passwords");
        server.offer("AUTH=XOAUTH2");
        assertTrue(fail().detail().contains("OAuth"));
    }

    /** Exchange Online ends a session with its token (joeyates/imap-backup, issue 198). */
    @Test
    void aTokenThatExpiresDuringASyncIsRenewed() throws IOException {
        server.offer("AUTH=XOAUTH2");
        deliver("INBOX", 1_200);
        var fetches = new AtomicInteger();
        var renewals = new AtomicInteger();
        String first =
                Base64.getEncoder().encodeToString("user=ann\1auth=Bearer 0\1\1".getBytes(StandardCharsets.UTF_8));
        server.answer(
                command -> command.contains("PEEK") && fetches.incrementAndGet() == 2,
                "* BYE Session invalidated - AccessTokenExpired\n");
        server.answer(command -> command.endsWith(first) && fetches.get() > 1, "TAG NO AUTHENTICATE failed.\n");
        var tokens = new AccessTokens() {
            @Override
            public String findValid() {
                return String.valueOf(renewals.get());
            }

            @Override
            public String renew() {
                return String.valueOf(renewals.incrementAndGet());
            }
        };
        source.sync(new RemoteAccount(describe().settings(), describe().allowed(), Optional.of(tokens)), target);
        assertEquals("INBOX 1200/1200", showCounts());
        assertEquals(List.of(4, 1), List.of(fetches.get(), renewals.get()));
    }

    /** Servers refuse for passing reasons without a response code (mailpile/Mailpile, pull request 2242). */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        TAG NO [AUTHENTICATIONFAILED] Invalid credentials                | sign-in-refused | 1
        TAG NO Login failed: ann secret                                  | sign-in-failed  | 2
        * BYE Goodbye                                                    | sign-in-failed  | 2
        TAG NO [UNAVAILABLE] Later                                       | server-failed   | 1
        TAG NO [ALERT] Account exceeded command or bandwidth limits.     | limit-reached   | 1
        """)
    void onlyADefiniteRefusalBlamesThePassword(String response, String code, int connections) {
        server.answer(command -> command.matches("(LOGIN|AUTHENTICATE) .*"), response + "\n");
        assertEquals(code, fail().code());
        assertEquals(connections, takeCommands("CONNECT").size());
    }
}
