package datapunk.lake.connections.imap;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What Dovecot cannot show: Gmail's extensions as Google documents them, and servers that misbehave. */
class ScriptedServerIT extends ScriptedImapTestCase {
    private String failWith(String command, String response) {
        server.behave();
        server.answer(command, response);
        return fail().code();
    }

    @Test
    void gmailIsReadOnceWithAllLabels() throws IOException {
        server.offer("X-GM-EXT-1");
        server.addFolder("[Gmail]", "\\Noselect");
        server.addFolder("[Gmail]/All Mail", "\\All");
        server.addFolder("[Gmail]/Drafts", "\\Drafts");
        server.addFolder("[Gmail]/Bin", "\\Trash");
        server.addFolder("Deleted Items", "");
        server.put("[Gmail]/All Mail", 4_000_000_000L, "", "");
        server.answer(
                "PEEK",
                "* 1 FETCH (X-GM-LABELS (\\Inbox \"\\\\Sent\" \"Muy Importante\") UID 4000000000 INTERNALDATE \" 6-May-2024 09:08:09 +0200\" BODY[]<0> {14}\nSubject: a\n\n)\n");
        sync();
        assertEquals(
                List.of(
                        "From imap Mon May 06 07:08:09 +0000 2024\r\nX-Gmail-Labels: Inbox,Sent,Muy Importante\r\nSubject: a\r\n\r\n\r\n"),
                target.imported);
        assertEquals(
                List.of(
                        "CONNECT",
                        "CAPABILITY",
                        "LOGIN ann secret",
                        "CAPABILITY",
                        "LIST \"\" \"*\"",
                        "EXAMINE \"[Gmail]/All Mail\"",
                        "UID SEARCH UID 1:*",
                        "UID FETCH 4000000000 (UID RFC822.SIZE)",
                        "UID FETCH 4000000000 (UID INTERNALDATE X-GM-LABELS BODY.PEEK[]<0.1048576>)",
                        "EXAMINE [Gmail]/Bin",
                        "LOGOUT"),
                server.takeCommands());
    }

    @Test
    void oversizedAndMissingResponsesAreReported() {
        server.deliver("INBOX", "a");
        assertEquals("server-failed", failWith("PEEK", "* 1 FETCH (BODY[] {2000000000}\n"));
        assertEquals("server-failed", failWith("LIST", "* OK More\n".repeat(40_000)));
        assertEquals("server-failed", failWith("PEEK", ""));
        assertEquals("server-failed", failWith("PEEK", "* 1 FETCH (X-GM-LABELS (%))\n"));
        assertEquals("server-failed", failWith("PEEK", "* 1 FETCH (BODY[] {-14} )\n"));
        assertEquals("server-failed", failWith("EXAMINE", "TAG NO Locked\n"));
        assertEquals("server-failed", failWith("EXAMINE", "* 2000001 EXISTS\n"));
    }
}
