package datapunk.lake.formats.contacts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.formats.CollectingSink;
import datapunk.lake.formats.SampleFiles;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Span;
import datapunk.lake.model.Texts;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

final class VcardReaderTest {
    private static CollectingSink read(String text) {
        return CollectingSink.of(new VcardReader(), text.getBytes(StandardCharsets.ISO_8859_1));
    }

    private static ItemRecord card(String... lines) {
        return read("BEGIN:VCARD\n" + String.join("\n", lines) + "\nEND:VCARD\n")
                .only(ObservationKind.CONTACT);
    }

    @Test
    void aPersonIsFoundByNamesAndAddressesAndHasAllNumbersInTheText() {
        CollectingSink sink =
                CollectingSink.of(new VcardReader(), SampleFiles.all().get("vcf.vcf"));
        ItemRecord vera = sink.only(ObservationKind.CONTACT);
        assertEquals(
                new Texts(
                        "Dr. Vera Novak",
                        """
                        Lakeside School, Music
                        Teacher
                        cell: +43 660 1234567
                        Cabin: +43 1 7654321
                        home: vera@example.org
                        home: Seestrasse 4, top floor, Neusiedl, 7100, Austria
                        Brother: Jan
                        Birthday: --02-29
                        Sings alto
                        likes tea""",
                        List.of("Dr. Vera Novak", "Vee", "vera@example.org"),
                        List.of("https://example.org/vera"),
                        List.of()),
                vera.texts());
        assertEquals(Span.TIMELESS, vera.span());
        assertTrue(vera.attributes().contains("\"PHOTO\":{\"bytes\":42,\"TYPE\":\"JPEG\"}"), vera.attributes());
        assertEquals(2, sink.counted("tel"));
        assertEquals(1, sink.counted("email"));
    }

    /** KIND is part of vCard 4.0. Apple's groups are cards with the other property (nextcloud/contacts, issue 213). */
    @Test
    void groupsAreReportedButAreNotPeople() {
        CollectingSink sink = read("""
        BEGIN:VCARD
        FN:Choir
        X-ADDRESSBOOKSERVER-KIND:group
        X-ADDRESSBOOKSERVER-MEMBER:urn:uuid:1
        END:VCARD
        BEGIN:VCARD
        FN:Neighbours
        kind:GROUP
        END:VCARD
        BEGIN:VCARD
        FN:Lakeside School
        KIND:org
        END:VCARD
        """);
        assertEquals(
                "Lakeside School", sink.only(ObservationKind.CONTACT).texts().title());
        assertEquals(3, sink.counted("cards"));
        assertEquals(2, sink.counted("groups_left_out"));
        assertEquals(List.of("Cards of contact groups were left out, because they are not people."), sink.assumptions);
        assertEquals(List.of(), sink.partial);
    }

    @Test
    void oldCardsAreInAnyEncoding() {
        for (String name : List.of(
                "N;CHARSET=ISO-8859-1;ENCODING=QUOTED-PRINTABLE:M=FCller;J=F6rg",
                "N;CHARSET=UTF-8;QUOTED-PRINTABLE:M=C3=BCller;J=C3=B6=\nrg",
                "N;CHARSET=ISO-8859-1:M\u00fcller;J\u00f6rg",
                "N:M\u00c3\u00bcller;J\u00c3\u00b6rg",
                "N:M\u00fcller;J\u00f6rg")) {
            assertEquals("Jörg Müller", card("VERSION:2.1", name).texts().title(), name);
        }
    }

    @Test
    void aPhotoEndsWithItsLastLineEvenIfItIsNotIndented() {
        ItemRecord card = card("FN:Jan", "PHOTO;JPEG;BASE64:/9j/4AAQ", "SkZJRg==", "", "TEL:1");
        assertTrue(card.attributes().contains("\"bytes\":12"), card.attributes());
        assertEquals("1", card.texts().body());
    }

    @Test
    void birthdaysAreWrittenInOneWay() {
        String[][] days = {
            {"1987-02-03", "1987-02-03"},
            {"19870203", "1987-02-03"},
            {"1987-02-03T00:00:00Z", "1987-02-03"},
            {"--0203", "--02-03"},
            {"--02-03", "--02-03"},
            {"1604-02-03", "--02-03"},
            {"in spring", "in spring"},
            {"1987", "1987"},
        };
        for (String[] day : days) {
            String attributes = card("FN:Jan", "BDAY:" + day[0]).attributes();
            assertTrue(attributes.contains("\"birthday\":\"" + day[1] + "\""), attributes);
        }
    }

    @Test
    void somebodyWithoutANameIsCalledByWhatThereIs() {
        assertEquals(
                "Harbour, Boats", card("ORG:Harbour;Boats", "TEL:1").texts().title());
        assertEquals(
                "a@example.org",
                card("FN:", "N:;;;;", "EMAIL:a@example.org").texts().title());
    }

    @Test
    void theSamePersonIsOneInSeveralFilesButTwoPeopleWithOneNameAreTwo() {
        ItemRecord jan = card("FN:Jan Novak", "TEL:+43 660 1", "EMAIL:Jan@example.org");
        assertEquals(
                jan.key(),
                card("VERSION:4.0", "FN:Jan  Novak", "EMAIL:jan@example.org", "TEL:tel:+43-660-1")
                        .key());
        assertNotEquals(jan.key(), card("FN:Jan Novak", "TEL:+43 660 2").key());
        assertNotEquals(
                card("FN:Jan Novak", "NOTE:tall").key(),
                card("FN:Jan Novak", "NOTE:small").key());
    }

    @Test
    void anIdThatIsGivenTwiceDoesNotMakeTwoPeopleOne() {
        String jan = "BEGIN:VCARD\nUID:1\nFN:Jan\nTEL:1\nEND:VCARD\n";
        List<ItemRecord> cards = read(jan + jan.replace("Jan", "Vera") + jan.replace("TEL:1", "TEL:2") + jan)
                .items();
        assertEquals(3, cards.stream().map(card -> card.key()).distinct().count());
        assertEquals(cards.getFirst().key(), cards.getLast().key());
    }

    @Test
    void peopleWithinPeopleAndMissingEndsAreRead() {
        for (String agent : List.of("AGENT:\nBEGIN:VCARD", "AGENT:BEGIN:VCARD")) {
            List<ItemRecord> cards = read("BEGIN:VCARD\nFN:Vera\n" + agent + "\nFN:Jan\nEND:VCARD\nTEL:1\nEND:VCARD\n"
                            + "BEGIN:VCARD\nFN:Mia\nBEGIN:VCARD\nFN:Leo\n")
                    .items();
            assertEquals(
                    List.of("Jan", "Vera", "Mia", "Leo"),
                    cards.stream().map(card -> card.texts().title()).toList());
            assertEquals("1", cards.get(1).texts().body());
        }
    }

    @Test
    void aFileThatWasCutSaysSo() {
        CollectingSink sink = read("BEGIN:VCARD\nFN:Vera\nEND:VCARD\nBEGIN:VCARD\nFN:Ja");
        assertEquals(2, sink.items().size());
        assertEquals(1, sink.partial.size());
    }
}
