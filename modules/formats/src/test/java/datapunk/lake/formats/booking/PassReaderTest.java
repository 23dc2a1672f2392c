package datapunk.lake.formats.booking;

import static datapunk.lake.formats.booking.StoredFields.list;
import static datapunk.lake.formats.booking.StoredFields.readSample;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.formats.CollectingSink;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.mail.EmlReader;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.ObservationKind;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;

class PassReaderTest {
    private static byte[] zip(Map<String, byte[]> files) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var zip = new ZipOutputStream(bytes)) {
            for (var file : new TreeMap<>(files).entrySet()) {
                zip.putNextEntry(new ZipEntry(file.getKey()));
                zip.write(file.getValue());
            }
        }
        return bytes.toByteArray();
    }

    private static byte[] createPass(String json) throws IOException {
        return zip(Map.of("pass.json", json.replace('\'', '"').getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    void aBoardingPassIsOneTranslatedBookingWithoutSecrets() throws IOException {
        List<ItemRecord> items =
                CollectingSink.of(new PassReader(), readSample("pkpass.pkpass")).items();
        assertEquals(
                List.of(
                        "flight|NA 412 BRE – OPO|KQ7M2P|2024-05-04T07:40:00Z|Bremen: BRE\nPorto: OPO\nSeat: 14C\nNordair\nKQ7M2P"),
                list(items, "bookingType", "title", "reference", "start", "text"));
        Stream.of("M1LIND", "vxwxd7J8", "nordair.example/")
                .forEach(secret -> assertFalse(items.toString().contains(secret), secret));
    }

    @Test
    void semanticsComeFirstAndTheVenueGivesTheClock() throws IOException {
        byte[] pass = createPass("""
                {'eventTicket': {'primaryFields': [{'key': 'e', 'value': 'Other', 'semantics': {'eventName': 'Fado'}}]},
                 'relevantDate': '2024-05-05T18:00Z',
                 'semantics': {'eventStartDateInfo': {'date': '2024-05-05T20:00Z'}, 'totalPrice': {'amount': '30', 'currencyCode': 'EUR'},
                               'venueName': 'Casa', 'venueLocation': {'latitude': 41.15, 'longitude': -8.63}}}""");
        assertEquals(
                List.of("event|Fado|Casa|2024-05-05T21:00|2024-05-05T20:00:00Z|30.00"),
                list(
                        CollectingSink.of(new PassReader(), pass).items(),
                        "bookingType",
                        "title",
                        "venue",
                        "localStart",
                        "start",
                        "amount"));
    }

    @Test
    void aStoreCardIsADocumentWithoutItsNumber() throws IOException {
        byte[] pass = createPass("""
                {'organizationName': 'Kruste', 'description': 'Loyalty card', 'barcodes': [{'message': '40123456'}],
                 'storeCard': {'primaryFields': [{'label': 'Points', 'value': 12}, {'label': 'Number', 'value': '4012 3456'}]}}""");
        ItemRecord card = CollectingSink.of(new PassReader(), pass).only(ObservationKind.DOCUMENT);
        assertEquals(List.of("Kruste: Loyalty card|Points: 12"), list(List.of(card), "title", "text"));
    }

    @Test
    void anAttachedBundleGivesEachPassAndADamagedOneIsReported() throws IOException {
        byte[] bundle =
                zip(Map.of("a.pkpass", readSample("pkpass.pkpass"), "b.pkpass", createPass("{'eventTicket': {}}")));
        String part = "--b\nContent-Type: %s\nContent-Transfer-Encoding: base64\n\n%s\n";
        CollectingSink sink = CollectingSink.of(
                new EmlReader(),
                "From: a@example.org\nContent-Type: multipart/mixed; boundary=b\n\n"
                        + part.formatted(
                                "application/octet-stream; name=All.PKPASSES",
                                Base64.getMimeEncoder().encodeToString(bundle))
                        + part.formatted("application/vnd.apple.pkpass", "UEsDBA==") + "--b--\n");
        assertEquals(List.of("flight", "event"), list(sink.items(ObservationKind.BOOKING), "bookingType"));
        assertTrue(sink.assumptions.contains("Some attached Wallet passes are damaged, and gave no booking."));
    }

    @Test
    void aDamagedPassInABundleCostsOnlyItself() throws IOException {
        CollectingSink sink = CollectingSink.of(
                new PassReader(), zip(Map.of("a.pkpass", readSample("pkpass.pkpass"), "b.pkpass", new byte[1])));
        assertEquals(1, sink.items(ObservationKind.BOOKING).size());
        assertTrue(sink.partial.getFirst().contains("damaged"));
    }

    @Test
    void anArchiveWithOtherFilesIsNoPass() throws IOException {
        byte[] archive = zip(Map.of("pass.json", new byte[1], "photo.jpg", new byte[1]));
        assertEquals(0, new PassReader().certainty(new ContentHead(archive).named("files.zip")));
    }
}
