package datapunk.lake.formats.mail;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.formats.CollectingSink;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.SampleFiles;
import datapunk.lake.model.FormerItem;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Span;
import datapunk.lake.model.Texts;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class MboxReaderTest {
    private static final String SEPARATOR = "From jan@example.org Fri Mar  1 18:30:05 2024\n";

    private static CollectingSink read(String text) {
        return CollectingSink.of(new MboxReader(), text.getBytes(StandardCharsets.ISO_8859_1));
    }

    private static ItemRecord mail(String text) {
        return read(SEPARATOR + text).only(ObservationKind.MESSAGE);
    }

    private static Span at(String time) {
        return Span.at(Instant.parse(time).toEpochMilli());
    }

    @Test
    void aMailHasItsWordsPeopleLabelsAndTheNamesOfItsFiles() {
        CollectingSink sink = CollectingSink.of(new MboxReader(), SampleFiles.of("mbox"));
        ItemRecord mail = sink.items().getFirst();
        assertEquals(
                new Texts(
                        "Probe am Freitag 🎵",
                        "Wir proben am Freitag. Bring bitte die blaue Mappe mit, sie liegt auf dem Klavierschämel.",
                        List.of("Jörg Müller <joerg@example.org>", "Novak, Vera <vera@example.org>", "jan@example.org"),
                        List.of(),
                        List.of()),
                mail.texts());
        assertEquals(at("2024-03-01T18:30:04Z"), mail.span());
        assertEquals(ItemRecord.key("<choir.1@example.org>"), mail.key());
        String attributes = mail.attributes();
        assertTrue(attributes.contains("\"X-Gmail-Labels\":[\"Inbox\",\"Geschäftlich\"]"), attributes);
        assertTrue(
                attributes.contains(
                        "\"attachments\":[{\"name\":\"noten.pdf\",\"type\":\"application/pdf\",\"size\":19}]"),
                attributes);
        assertTrue(!attributes.contains("Received"), attributes);
        assertEquals("Ich komme!\nVera", sink.items().getLast().texts().body());
    }

    @Test
    void aNestedCommentIsNoPartOfAnAddress() {
        ItemRecord mail = mail("To: a@example.org (Ann (work))\nCc: b@example.org (Bo :-( ), c@example.org\n\nHi\n");
        assertEquals(
                List.of("Ann (work) <a@example.org>", "Bo :-( <b@example.org>", "c@example.org"),
                mail.texts().people());
    }

    @Test
    void aMailBeginsOnlyAfterAnEmptyLineAndWithADate() {
        CollectingSink sink = read(SEPARATOR
                + "Subject: a\n\nHello\nFrom jan@example.org Fri Mar  1 18:30:05 2024\n\nFrom Monday on we are closed.\n\n"
                + "From 1833@xxx Mon May 26 20:18:05 +0000 2025\nSubject: b\n\n>From here\n");
        assertEquals(
                List.of("a", "b"),
                sink.items().stream().map(i -> i.texts().title()).toList());
        assertEquals(2, sink.counted("messages"));
        assertEquals(4, sink.counted("lines_starting_From"));
    }

    private static Span received(String... times) {
        var headers = new StringBuilder("Date: 1 Mar 2024 12:00:00 +0000\n");
        List.of(times)
                .forEach(time -> headers.append("Received: by x; ").append(time).append(" 10:00:00 +0000\n"));
        return mail(headers + "\n").span();
    }

    @Test
    void aDateLongAfterReceiptIsReplacedUnlessMostServersConfirmIt() {
        assertEquals(at("2002-03-02T10:00:00Z"), received("2 Mar 2002", "1 Mar 2002"));
        assertEquals(at("2002-03-01T10:00:00Z"), received("1 Mar 2002", "1 Mar 2024"));
        assertEquals(at("2024-02-29T10:00:00Z"), received("never", "29 Feb 2024"));
        Span sent = at("2024-03-01T12:00:00Z");
        assertEquals(sent, received("1 Mar 2024"));
        assertEquals(sent, received("1 Jan 1970"));
        assertEquals(sent, received("1 Jan 2000", "1 Mar 2024", "1 Mar 2024"));
        assertEquals(sent, received("1 Mar 2024", "1 Jan 2000"));
    }

    @Test
    void anEmailWithANewKeyNamesItsFormerItem() {
        ItemRecord mail = mail("Message-ID: <null>\nSubject: a\n\n");
        assertEquals(mail("Subject: a\n\n").id(), mail.id());
        UUID former =
                ItemRecord.of(mail.feed(), mail.kind(), 0).key("<null>").build().id();
        assertEquals(Optional.of(new FormerItem(former, mail.span().start())), FormerItem.find(mail.attributes()));
        assertEquals(
                Optional.empty(),
                FormerItem.find(mail("Message-ID: <0@example.org>\n\n").attributes()));
    }

    @Test
    void theTimeIsThatOfTheSenderElseOfTheSeparator() {
        assertEquals(
                at("2024-03-01T17:00:00Z"),
                mail("Date: Fri, 1 Mar 2024 18:00:00 +0100\n\n").span());
        assertEquals(at("2024-03-01T18:30:05Z"), mail("Date: 99 Foo 2024\n\n").span());
        assertEquals(at("2024-03-01T18:30:05Z"), mail("Subject: x\n\n").span());
    }

    @Test
    void aMailWithoutAnIdIsKnownByWhatItSays() {
        String text = "From: a@example.org\nSubject: x\n\nFrom here on\n";
        assertEquals(
                mail(text).key(),
                mail(text.replace("\n", "\r\n").replace("From here", ">From here"))
                        .key());
        assertNotEquals(mail(text).key(), mail(text.replace("here", "there")).key());
    }

    @Test
    void ofAlternativesThePlainTextIsTakenAndWhatFollowsIsAdded() {
        String mail = """
                Content-Type: multipart/mixed; boundary=a

                --a
                Content-Type: multipart/alternative; boundary="a/b"

                --a/b
                Content-Type: text/plain

                %s
                --a/b
                Content-Type: text/html

                <p>HTML</p>
                --a/b--
                --a
                Content-Type: text/plain

                Greetings
                --a--
                """;
        assertEquals("Plain\n\nGreetings", mail(mail.formatted("Plain")).texts().body());
        assertEquals("HTML\n\nGreetings", mail(mail.formatted("")).texts().body());
    }

    @Test
    void textsMayHaveAWrongEncodingOrNone() {
        assertEquals("caf\u00e9", mail("Subject: caf\u00e9\n\n").texts().title());
        assertEquals("caf\u00e9", mail("Subject: caf\u00c3\u00a9\n\n").texts().title());
        assertEquals(
                "caf\u00e9",
                mail("Content-Type: text/plain; charset=us-ascii\n\ncaf\u00e9\n")
                        .texts()
                        .body());
        assertEquals(
                "caf\u00e9",
                mail("Content-Type: text/plain; charset=none-such\n\ncaf\u00c3\u00a9\n")
                        .texts()
                        .body());
        assertEquals(
                "\u041f\u0440\u0438\u0432\u0435\u0442",
                mail("Content-Type: text/plain; charset=koi8-r\nContent-Transfer-Encoding: base64\n\n8NLJ18XU\n")
                        .texts()
                        .body());
    }

    @Test
    void namesOfFilesMayBeDividedAndEncoded() {
        String attributes = mail("Content-Type: application/pdf\nContent-Disposition: attachment;\n"
                        + " filename*0*=UTF-8''Gr%C3%BC;\n filename*1*=n.pdf\n\nx\n")
                .attributes();
        assertTrue(attributes.contains("\"name\":\"Grün.pdf\""), attributes);
    }

    @Test
    void theLastMailIsKeptAlsoWhenItWasCut() {
        CollectingSink sink = read(
                SEPARATOR
                        + "Subject: a\nContent-Type: multipart/mixed; boundary=b\n\n--b\nContent-Type: text/plain\n\nHello, I ha");
        assertEquals("Hello, I ha", sink.only(ObservationKind.MESSAGE).texts().body());
        assertEquals(1, sink.partial.size());
    }

    @Test
    void aBoundaryThatIsNotStatedIsTheFirstOneThereIs() {
        assertEquals(
                "Hello",
                mail("Content-Type: multipart/mixed\n\n--x\n\nHello\n--x\nContent-Type: image/png\n\niVBO\n--x--\n")
                        .texts()
                        .body());
    }

    @Test
    void partsWithinTenThousandPartsAreNoProblem() {
        var text = new StringBuilder("Subject: deep\n");
        for (int i = 0; i < 10_000; i++) {
            text.append("Content-Type: multipart/mixed; boundary=b")
                    .append(i)
                    .append("\n\n--b")
                    .append(i)
                    .append('\n');
        }
        ItemRecord mail = mail(text + "\nHello\n");
        assertEquals("deep", mail.texts().title());
    }

    @Test
    void theTextOfAVeryLongMailIsCut() {
        assertEquals(
                100_000,
                mail("Subject: x\n\n" + "word ".repeat(100_000)).texts().body().length());
    }

    @Test
    void itIsRecognisedByItsFirstLine() {
        var reader = new MboxReader();
        for (String sender : List.of("1833@xxx", "-", "\"a b\"", "sun@example.org", "MAILER-DAEMON")) {
            assertEquals(
                    FormatReader.CERTAIN,
                    reader.certainty(ContentHead.ofLatin1("From " + sender + " Mon Jun 01 10:00:00 2009\n\n")),
                    sender);
        }
        assertEquals(0, reader.certainty(ContentHead.ofLatin1("From Monday to Friday\n")));
        assertEquals(0, reader.certainty(ContentHead.ofLatin1("From: jan@example.org\n")));
    }

    private static String sent(String subject, String type, String text) {
        return "Received: from a by b; Fri, 1 Mar 2024 18:30:05 +0100\nFrom: a@example.org\nTo: b@example.org\nMessage-ID: <"
                + subject + "@x>\nDate: Fri, 1 Mar 2024 18:30:05 +0100\nSubject: " + subject + "\nContent-Type: " + type
                + "\n\n" + text + "\n\n";
    }

    private static String inParts(String subject) {
        return sent(subject, "multipart/mixed; boundary=\"=x\"", "--=x\n\nHello " + subject + "\n--=x--");
    }

    private static List<String> subjects(CollectingSink sink) {
        return sink.items().stream().map(i -> i.texts().title()).toList();
    }

    @Test
    void aMailAlsoBeginsWithoutASeparatorWhereTheOneBeforeHasCertainlyEnded() {
        String mails = inParts("a") + inParts("b") + inParts("c");
        CollectingSink sink = read(SEPARATOR + mails + SEPARATOR + inParts("d"));
        assertEquals(List.of("a", "b", "c", "d"), subjects(sink));
        assertEquals("Hello b", sink.items().get(1).texts().body());
        assertEquals(List.of(), sink.partial);
        CollectingSink alone = CollectingSink.of(new EmlReader(), mails.getBytes(StandardCharsets.ISO_8859_1));
        assertEquals(List.of("a", "b", "c"), subjects(alone));
    }

    @Test
    void aMailThatQuotesOrAttachesAnotherOneStaysOne() {
        String returned = sent("a", "text/plain", "Below this line is a copy of the message.\n\n" + inParts("b"));
        String attached = sent(
                "c",
                "multipart/mixed; boundary=y",
                "--y\n\nSee below\n--y\nContent-Type: message/rfc822\n\n\n" + inParts("d") + "\n--y--");
        CollectingSink sink = read(SEPARATOR + returned + SEPARATOR + attached);
        assertEquals(List.of("a", "c"), subjects(sink));
        assertEquals(List.of(), sink.partial);
    }

    @Test
    void mailsThatCannotBeToldFromQuotationsAreCountedAndExplained() {
        CollectingSink sink = read(SEPARATOR
                + sent("a", "text/plain", "Hi")
                + sent("b", "text/plain", "Hi")
                + sent("c", "text/plain", "Hi"));
        assertEquals(List.of("a"), subjects(sink));
        assertEquals(2, sink.counted("mails_within_mails"));
        assertEquals(1, sink.partial.size());
    }
}
