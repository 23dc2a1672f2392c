package datapunk.lake.store.write;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.bus.store.Ledger;
import datapunk.lake.bus.store.StoreWriteApi.CloseImport;
import datapunk.lake.bus.store.StoreWriteApi.UpdateIndex;
import datapunk.lake.model.Feed;
import datapunk.lake.model.Fix;
import datapunk.lake.model.Item;
import datapunk.lake.model.Observation;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Span;
import datapunk.lake.model.Texts;
import datapunk.lake.store.write.TestLake.TestFile;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** An import gains only what it adds itself. */
class ImportGainsIT {
    private static Observation item(ObservationKind kind, String feed, String title, int year) {
        UUID id = UUID.nameUUIDFromBytes((feed + title).getBytes(StandardCharsets.UTF_8));
        Span time = Span.at(Instant.parse(year + "-12-31T12:00:00Z").toEpochMilli());
        var texts = new Texts(title, "", List.of(), List.of(), List.of());
        return new Item(id, id, Feed.measured(feed), kind, time, Optional.empty(), texts, "{}", Optional.empty(), 0);
    }

    private static Observation email(int year) {
        return item(ObservationKind.MESSAGE, "mail", "Letter " + year, year);
    }

    /** Each photo has a file and a sidecar. */
    private static List<Observation> photos(Integer... years) {
        return Stream.of(years)
                .flatMap(year -> Stream.of("media", "google.photos")
                        .map(feed -> item(ObservationKind.MEDIA, feed, year + ".jpg", year)))
                .toList();
    }

    /** Writes a file of one kind, and leaves its import open. */
    private static UUID write(TestLake lake, String kind, List<Observation> records) throws SQLException {
        var file = new TestFile(UUID.randomUUID().toString(), records);
        UUID id = lake.open(file);
        lake.append(id, file, records.size(), Long.MAX_VALUE);
        lake.text("update import_file set observations = '{\"%s\": %d}' where import_id = '%s' returning 1"
                .formatted(kind, records.size(), id));
        return id;
    }

    /** Ends an import, and returns its gain with its first and last time. */
    private static String end(TestLake lake, UUID id) throws SQLException {
        lake.writer.updateIndex(new UpdateIndex(lake.owner, true));
        lake.writer.close(new CloseImport(lake.owner, id, Ledger.Status.DONE, Optional.empty()));
        return lake.text("""
                select concat_ws(' ', gained - 'media', to_char(gained_first at time zone 'UTC', 'YYYY'),
                                 to_char(gained_last at time zone 'UTC', 'YYYY'))
                from import where id = '%s'""".formatted(id));
    }

    @Test
    void whatTheLakeHadIsNoGain() throws SQLException {
        try (var lake = new TestLake()) {
            List<Observation> mailbox = List.of(email(2018), email(2019));
            assertEquals("{\"message\": 2} 2018 2019", end(lake, write(lake, "message", mailbox)));
            assertEquals("{}", end(lake, write(lake, "message", mailbox)));
            assertEquals(
                    "{\"message\": 1} 2019 2020", end(lake, write(lake, "message", List.of(email(2019), email(2020)))));
        }
    }

    @Test
    void theVersionsOfAPointCountOnce() throws SQLException {
        List<Observation> points = SeededObservations.of(new Random(1), 3000).stream()
                .filter(Fix.class::isInstance)
                .toList();
        try (var lake = new TestLake()) {
            UUID id = write(lake, "fix", points);
            String gain = end(lake, id);
            String stored =
                    lake.text("select stored from import_file where superseded > 0 and import_id = '" + id + "'");
            assertEquals("{\"fix\": " + stored + "} 2020 2020", gain);
        }
    }

    @Test
    void concurrentImportsDoNotCountEachOther() throws SQLException {
        try (var lake = new TestLake()) {
            UUID first = write(lake, "media", photos(2011, 2012));
            UUID letter = write(lake, "message", List.of(email(2018)));
            UUID second = write(lake, "media", photos(2013, 2014, 2015));
            UUID letters = write(lake, "message", List.of(email(2019), email(2020)));
            assertEquals("{\"#photos\": 2} 2011 2012", end(lake, first));
            assertEquals("{\"message\": 1} 2018 2018", end(lake, letter));
            assertEquals("{\"#photos\": 3} 2013 2015", end(lake, second));
            assertEquals("{\"message\": 2} 2019 2020", end(lake, letters));
        }
    }
}
