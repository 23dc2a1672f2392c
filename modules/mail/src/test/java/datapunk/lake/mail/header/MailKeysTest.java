package datapunk.lake.mail.header;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Which headers connect emails, and how addresses and labels are read. */
class MailKeysTest {
    private static boolean connects(JsonObject first, JsonObject second) {
        long[] keys = MailKeys.thread(new StoredHeaders(first), new UUID(1, 0));
        return Arrays.stream(MailKeys.thread(new StoredHeaders(second), new UUID(2, 0)))
                .anyMatch(key -> Arrays.stream(keys).anyMatch(other -> other == key));
    }

    @Test
    void repliesAreConnectedHoweverTheHeadersAreWritten() {
        JsonObject parent = JsonObject.of("message-id", "a1@x");
        assertTrue(connects(parent, JsonObject.of("REFERENCES", "<root@x>,\t<a 1@x>")));
        assertTrue(connects(parent, JsonObject.of("In-reply-to", "<a1@x>; from <ada@x> on Monday")));
        assertTrue(connects(parent, JsonObject.of("In-Reply-To", "Message from Ada <ada@x> of \"1 May\" <a1@x>")));
        assertTrue(connects(JsonObject.of("X-GM-THRID", "17"), JsonObject.of("X-GM-THRID", "17")));
    }

    @Test
    void authorsAndMissingOrMaskedIdsConnectNothing() {
        assertFalse(connects(
                JsonObject.of("In-Reply-To", "<a@x> from <ada@x>"),
                JsonObject.of("In-Reply-To", "<b@x> from <ada@x>")));
        for (String id :
                "|<>|<•••@x>|<null>|<0>|<NIL>|undefined|(null)|<(null)>|<null@localhost>|<@>|< >".split("\\|", -1)) {
            for (String header : List.of("Message-ID", "References", "In-Reply-To", "X-GM-THRID")) {
                assertFalse(connects(JsonObject.of(header, id), JsonObject.of(header, id)), header + id);
            }
        }
    }

    @Test
    void onlyRepliesWithASubjectAndWithoutAGmailThreadAreThreadedBySubject() {
        var none = new StoredHeaders(new JsonObject());
        for (String subject : List.of("Re: Tea", "[club] AW: Tea", "RE: Re[2]: Tea", "Re: Fwd: Tea")) {
            assertTrue(MailKeys.isReply(none, subject), subject);
            assertEquals(MailKeys.subject("Tea"), MailKeys.subject(subject), subject);
        }
        for (String subject : List.of("Tea", "Fwd: Re: Tea", "Re: ", "Re: [club] Re:", "Report: Tea")) {
            assertFalse(MailKeys.isReply(none, subject), subject);
        }
        assertFalse(MailKeys.isReply(new StoredHeaders(JsonObject.of("X-GM-THRID", "17")), "Re: Tea"));
    }

    @Test
    void peopleAndLabelsMayContainCommas() {
        var headers = new StoredHeaders(JsonObject.of(
                "To",
                "\"Novák, Věra\" <Vera@X.org>, jan@x.org, Nobody",
                "X-Gmail-Labels",
                JsonArray.of("Inbox", "\"Bills", "paid\"", "")));
        assertEquals(
                List.of(
                        new Mailbox("Novák, Věra", "vera@x.org"),
                        new Mailbox("", "jan@x.org"),
                        new Mailbox("Nobody", "")),
                headers.people("to"));
        assertEquals(List.of("Inbox", "Bills, paid"), headers.labels());
    }
}
