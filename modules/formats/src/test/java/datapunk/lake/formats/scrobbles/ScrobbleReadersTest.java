package datapunk.lake.formats.scrobbles;

import static datapunk.lake.formats.chat.ChatFiles.attribute;
import static datapunk.lake.formats.chat.ChatFiles.bodies;
import static datapunk.lake.formats.chat.ChatFiles.identities;
import static datapunk.lake.formats.chat.ChatFiles.times;
import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.formats.CollectingSink;
import datapunk.lake.formats.FormatReaders;
import datapunk.lake.formats.chat.ChatFiles;
import datapunk.lake.model.Span;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ScrobbleReadersTest {
    private static final String LISTENS = ChatFiles.sample("listenbrainz.lines.json");
    private static final String PAGES = ChatFiles.sample("lastfm-json.json");
    private static final String LUNE = "{'artist':{'name':'Lune'},'album':{},'name':'Été','date':{'uts':'1680433200'}}";
    private static final String MINA =
            "{'artist':{'#text':'Mina & The Owls'},'name':'Night Train','date':{'uts':1680429600}}";

    private static CollectingSink read(String text) {
        String format = ChatFiles.format(text.replace('\'', '"'));
        return CollectingSink.of(FormatReaders.standard().named(format).orElseThrow(), text);
    }

    @Test
    void aListenIsAnInstantWithTheLengthOfItsTrack() {
        CollectingSink sink = read(LISTENS);

        assertEquals(Span.at(1680429600000L), sink.items().getFirst().span());
        assertEquals(List.of("Northbound", ""), bodies(sink));
        assertEquals(List.of("201000", "95000"), attribute(sink, "trackMs"));
        assertEquals(identities(sink), identities(read("[" + LISTENS.strip().replace('\n', ',') + "]")));
    }

    @Test
    void aDamagedOrHugeLineDoesNotAffectTheOthers() {
        String huge = "{'a':'" + "x".repeat(5 << 20) + "'}\n";
        CollectingSink sink = read(LISTENS + "{'listened_at': 16\r\n\r\n" + huge + LISTENS);

        assertEquals(4, sink.items().size());
        assertEquals(List.of("json-malformed ", "element-too-large "), sink.reasons());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'recenttracks':{'@attr':{},'track':[" + LUNE + "," + MINA + "]}}",
                "[{'recenttracks':{'track':[" + LUNE + "]}},{'recenttracks':{'track':" + MINA + "}}]",
                "[" + LUNE + "," + MINA + "]",
                "[[" + LUNE + "],[" + MINA + "]]",
                "{'username':'a','scrobbles':[{'track':'Été','artist':'Lune','date':1680433200000},"
                        + "{'track':'Night Train','artist':'Mina & The Owls','date':1680429600000}]}",
                "uts,artist,album,track\n1680433200,Lune,,Été\n1680429600,Mina & The Owls,N,Night Train",
                "Artist;Album;AlbumId;Track;Date#a\nLune;;;Été;1680433200000\nMina & The Owls;N;;Night Train;1680429600000"
            })
    void allToolsGiveTheSameScrobbles(String text) {
        CollectingSink sink = read(text);

        assertEquals(identities(read(PAGES)), identities(sink));
        assertEquals(List.of(), sink.rejects);
        assertEquals(List.of(), sink.partial);
    }

    @Test
    void tracksWithoutATimeAreReported() {
        CollectingSink json = read("{'track':[{'name':'A','@attr':{'nowplaying':'true'}},{'name':'B'}," + LUNE + "]}");
        CollectingSink csv = read("[Band],,A,\nLune,,Été,02 Apr 2023 11:00\nLune,,");

        assertEquals(1, json.counted("nowplaying"));
        assertEquals(List.of("time-missing date"), json.reasons());
        assertEquals(List.of("time-missing date", "cut-off "), csv.reasons());
        assertEquals(List.of("2023-04-02T11:00:00Z"), times(csv));
        assertEquals("lastfm.minutes", csv.items().getFirst().feed().name());
    }

    @Test
    void aTruncatedPageKeepsItsCompleteTracks() {
        CollectingSink sink = read(PAGES.substring(0, PAGES.indexOf("Northbound")));

        assertEquals(1, sink.items().size());
        assertEquals(1, sink.partial.size());
    }

    @Test
    void lovedTracksAndOtherTablesAreNoPlays() {
        assertEquals("", ChatFiles.format("uts,utc_time,artist,track\n1680433200,x,Lune,Été\n"));
        assertEquals("", ChatFiles.format("name,city,note,when\nAda,Oslo,,02 Apr 2023 11:00\nBo,Rome,,\n"));
    }
}
