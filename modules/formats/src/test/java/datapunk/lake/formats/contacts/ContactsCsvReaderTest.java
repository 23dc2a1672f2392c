package datapunk.lake.formats.contacts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import datapunk.lake.formats.CollectingSink;
import datapunk.lake.formats.RecordingVisitor;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.ObservationKind;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ContactsCsvReaderTest {
    private static CollectingSink read(String table) {
        return RecordingVisitor.of(table.getBytes(StandardCharsets.UTF_8)).all();
    }

    @Test
    void readsOutlook() {
        ItemRecord mira = read("""
                First Name,Middle Name,Last Name,Title,Company,E-mail Address,E-mail Type,Home Phone,Mobile Phone,Birthday
                Mira,,Tollberg,,,mira@example.org,SMTP,,555 0101,0/0/00
                """).only(ObservationKind.CONTACT);
        assertEquals("Mira Tollberg", mira.texts().title());
        assertEquals(List.of("Mira Tollberg", "mira@example.org"), mira.texts().people());
        assertEquals("mira@example.org\nMobile Phone: 555 0101", mira.texts().body());
    }

    @Test
    void readsThunderbirdAndOtherLanguages() {
        for (String header : List.of(
                "First Name,Last Name,Primary Email,Mobile Number",
                "Address book,,,\nExported,2021-03-01,,\n\nFirst Name,Last Name,Email,Phone",
                "Vorname,Nachname,E-Mail-Adresse,Mobiltelefon",
                "Prénom,Nom,Adresse de messagerie,Tél. mobile",
                "Nombre,Apellidos,Dirección de correo electrónico,Teléfono móvil")) {
            CollectingSink sink = read(header + "\nMira,Tollberg,mira@example.org,555 0101\n");
            assertEquals(
                    "Mira Tollberg", sink.only(ObservationKind.CONTACT).texts().title(), header);
            assertEquals(List.of(1L, 1L), List.of(sink.counted("email"), sink.counted("tel")), header);
        }
    }

    @Test
    void emptyRowsAreNoContacts() {
        for (String mail : List.of("E-mail 1 - Value", "E-mail Address")) {
            CollectingSink sink = read("First Name,Last Name," + mail + "\n,,\nMira,Tollberg,m@example.org\n\"\", ,\n");
            assertEquals(
                    "Mira Tollberg", sink.only(ObservationKind.CONTACT).texts().title());
            assertEquals(1, sink.counted("cards"));
        }
    }

    @Test
    void aTrackWithNamesStaysATrack() {
        assertFalse(read("time,lat,lon,first name,last name,phone\n2021-04-03T10:00:00Z,48.1,11.5,Mira,Tollberg,1\n")
                .positions()
                .isEmpty());
    }
}
