package datapunk.lake.connections.imap;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.List;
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
