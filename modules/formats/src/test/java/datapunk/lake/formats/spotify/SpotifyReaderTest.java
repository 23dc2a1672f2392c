package datapunk.lake.formats.spotify;

import static datapunk.lake.formats.chat.ChatFiles.attribute;
import static datapunk.lake.formats.chat.ChatFiles.bodies;
import static datapunk.lake.formats.chat.ChatFiles.identities;
import static datapunk.lake.formats.chat.ChatFiles.times;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import datapunk.lake.formats.CollectingSink;
import datapunk.lake.formats.chat.ChatFiles;
import datapunk.lake.model.FormerItem;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Span;
import datapunk.lake.model.Texts;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SpotifyReaderTest {
    private static final String EXTENDED = ChatFiles.sample("spotify.json");

    private static CollectingSink read(String json) {
        return CollectingSink.of(new SpotifyReader(), json);
    }

    @Test
    void theTimeOfARowIsTheEndOfItsPlay() {
        CollectingSink sink = read(EXTENDED);
        ItemRecord track = sink.items().getFirst();

        assertEquals(Span.between(1680429599500L, 1680429800000L), track.span());
        assertEquals(
                new Texts(
                        "Night Train",
                        "Northbound",
                        List.of("Mina & The Owls"),
                        List.of("https://open.spotify.com/track/0aB1"),
                        List.of()),
                track.texts());
        assertEquals(List.of("music", "podcast", "audiobook", "music"), attribute(sink, "medium"));
        assertEquals(List.of("Northbound", "Slow Travel", "The Long Walk", ""), bodies(sink));
    }

    @Test
    void accountDataHasItsOwnFeed() {
        CollectingSink sink = read(ChatFiles.sample("spotify.short.json"));

        assertEquals("spotify.account", sink.items().getFirst().feed().name());
        assertEquals(List.of("2023-04-02T09:59:39.500Z", "2023-04-01T07:30:00Z"), times(sink));
        assertEquals(List.of("music", "podcast"), attribute(sink, "medium"));
    }

    @Test
    void anotherYearsFieldsGiveTheSamePlays() {
        String older =
                EXTENDED.replace("ip_addr", "ip_addr_decrypted").replace("Night Train", "Night Train - Remaster");

        assertEquals(identities(read(EXTENDED)), identities(read(older)));
    }

    @Test
    void accessDataIsInNeitherItemsNorRejects() {
        CollectingSink sink = read("""
                {'ts':'2019-01-01 10:00:00 UTC','ms_played':'1000','ip_addr_decrypted':'192.0.2.7','latitude':52.52}
                {'ts':'soon','ip_addr':'192.0.2.7'}
                {'ts':'2019-01-01T10:00:00Z','ms_played':-5}
                {'ip_addr':'192.0.2.7','ts""");

        assertEquals("{\"medium\":\"music\"}", sink.only(ObservationKind.WATCH).attributes());
        assertEquals(List.of("time-invalid ts", "value-invalid ms_played", "json-malformed "), sink.reasons());
        assertFalse(sink.fragments().toString().contains("192"));
        assertEquals(1, sink.partial.size());
    }

    @Test
    void aTruncatedFileKeepsItsCompletePlays() {
        CollectingSink sink = read(EXTENDED.substring(0, EXTENDED.indexOf("Chapter 2")));

        assertEquals(2, sink.items().size());
        assertEquals(1, sink.partial.size());
    }

    private static CollectingSink readUpload(boolean offline, String timestamp) {
        return read("[{'ts':'2019-07-13T09:10:00Z','ms_played':60000,'master_metadata_track_name':'Low Tide','offline':"
                + offline + ",'offline_timestamp':" + timestamp + "}]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"1562962200", "1562962200000", "1562962200789"})
    void anOfflinePlayHasItsOwnStartAndNamesItsFormerOne(String timestamp) {
        ItemRecord online = readUpload(false, timestamp).items().getFirst();
        ItemRecord offline = readUpload(true, timestamp).items().getFirst();
        assertEquals(Span.between(1562962200000L, 1562962260000L), offline.span());
        assertEquals(
                Optional.of(new FormerItem(online.id(), online.span().start())), FormerItem.find(offline.attributes()));
    }

    @ParameterizedTest
    @CsvSource({
        "1528834200, 2018-06-12T20:10:00Z",
        "1405195800, 2014-07-12T20:10:00Z",
        "1546302600, 2019-01-01T00:30:00Z"
    })
    void anOfflinePlayKeepsItsTimeHoweverLateItWasUploaded(String timestamp, String start) {
        assertEquals(List.of(start), times(readUpload(true, timestamp)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"null", "0", "1", "1150000000", "1262304000", "1325347260", "1563009001"})
    void anImplausibleOfflineTimeIsReported(String timestamp) {
        CollectingSink sink = readUpload(true, timestamp);
        assertEquals(List.of("2019-07-13T09:09:00Z"), times(sink));
        assertEquals(1, sink.assumptions.size());
    }
}
