package datapunk.lake.connections.imap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.eclipse.angus.mail.imap.protocol.BASE64MailboxEncoder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which folders are synced, and under which labels. */
class MailFolderIT extends ScriptedImapTestCase {
    /** Outlook names the folders of a server without SPECIAL-USE in its own language (hmailserver/hmailserver, issue 534). */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        Éléments envoyés         | Sent
        Sent Items               | Sent
        INBOX/Gesendet           | Sent
        Отправленные             | Sent
        Sent/2019                | Sent,Sent/2019
        Éléments supprimés       | TRASH
        Gelöschte Elemente/Old/A | TRASH
        Marked/Old               | TRASH
        Courrier indésirable     | SPAM
        İstenmeyen E-posta       | SPAM
        迷惑メール                | SPAM
        Brouillons               | DRAFT
        Projects/Drafts          | Projects/Drafts
        Trash talk               | Trash talk
        """)
    void aFolderIsRecognisedByItsNameOrThatOfAFolderAbove(String name, String expected) throws IOException {
        server.addFolder("Marked", "\\Noselect \\Trash");
        String encoded = BASE64MailboxEncoder.encode(name);
        server.addFolder(encoded, "");
        server.deliver(encoded, "a");
        sync();
        boolean isLeftOut = expected.matches("[A-Z]+");
        assertEquals(isLeftOut ? List.of() : List.of(expected), listImported("X-Gmail-Labels"));
        assertEquals("INBOX 0/0, " + name + (isLeftOut ? " 0/1 " + expected + " 1" : " 1/1"), showCounts());
    }

    /** Proton's bridge has emails that are only in All Mail, beside spam and trash (ProtonMail/proton-bridge, issue 73). */
    @Test
    void whatIsOnlyInAllMailIsFetchedButNotItsTrash() throws IOException {
        server.addFolder("All Mail", "\\All");
        server.addFolder("Folders/House", "");
        server.addFolder("Trash", "\\Trash");
        server.deliver("INBOX", "new");
        server.deliver("Folders/House", "tax");
        long trashed = server.deliver("Trash", "bad");
        List.of("new", "tax", "bad", "old").forEach(subject -> server.deliver("All Mail", subject));
        sync();
        assertEquals(List.of("new", "tax", "old"), listImported("Subject"));
        assertEquals(List.of("Inbox", "Folders/House", ""), listImported("X-Gmail-Labels"));
        assertEquals("INBOX 1/1, Folders/House 1/1, All Mail 1/4 OTHER_FOLDER 3, Trash 0/1 TRASH 1", showCounts());

        server.expunge("Trash", trashed);
        sync();
        assertEquals(List.of("new", "tax", "old", "bad"), listImported("Subject"), "It has been restored");
    }

    @Test
    void anEmailThatArrivesDuringTheSyncGetsTheLabelOfItsFolder() throws IOException {
        server.addFolder("All Mail", "\\All");
        server.addFolder("Work", "");
        var hasArrived = new AtomicBoolean();
        server.answer(
                command -> {
                    if (command.equals("EXAMINE Work") && !hasArrived.getAndSet(true)) {
                        server.deliver("INBOX", "late");
                        server.deliver("All Mail", "late");
                    }
                    return false;
                },
                "");
        sync();
        sync();
        assertEquals(List.of("Inbox"), listImported("X-Gmail-Labels"));
    }

    /** Each of Gmail's labels can be hidden from IMAP (Google, "Labels" in Gmail's settings). */
    @Test
    void gmailWithoutAllMailIsNotComplete() throws IOException {
        server.offer("X-GM-EXT-1");
        server.deliver("INBOX", "a");
        assertTrue(fail().detail().contains("Show in IMAP"));
        assertEquals(List.of("a"), listImported("Subject"));
        chosen = List.of("INBOX");
        sync();
    }

    /** Exchange lists its calendar (Webklex/php-imap, issue 515), but cannot deliver it (OfflineIMAP/offlineimap, issue 62). */
    @Test
    void onlyAtExchangeAFolderCalledCalendarIsNotEmail() throws IOException {
        server.addFolder("Calendrier/Anniversaires", "");
        server.deliver("Calendrier/Anniversaires", "a");
        server.greet("* OK The Microsoft Exchange IMAP4 service is ready.");
        sync();
        assertEquals("INBOX 0/0, Calendrier/Anniversaires 0/1 NOT_EMAIL 1", showCounts());
        server.greet("* OK Ready");
        sync();
        assertEquals(List.of("a"), listImported("Subject"));
    }

    /** NetEase opens no folder before ID (rustmailer/bichon, issue 25). */
    @Test
    void theClientNamesItselfWhereThatIsOffered() throws IOException {
        server.offer("ID");
        server.deliver("INBOX", "a");
        var isNamed = new AtomicBoolean();
        server.answer(command -> command.startsWith("ID (") && !isNamed.getAndSet(true), "* ID NIL\n");
        server.answer(command -> command.startsWith("EXAMINE") && !isNamed.get(), "TAG NO EXAMINE Unsafe Login.\n");
        sync();
        assertEquals("INBOX 1/1", showCounts());
    }
}
