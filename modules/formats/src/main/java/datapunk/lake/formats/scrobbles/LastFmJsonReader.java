package datapunk.lake.formats.scrobbles;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatDescription;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.json.JsonElement;
import datapunk.lake.formats.json.JsonElementReader;
import datapunk.lake.formats.json.JsonOutline;
import datapunk.lake.formats.json.JsonTree;
import datapunk.lake.formats.playback.Play;
import datapunk.lake.model.Span;
import datapunk.lake.model.kind.Medium;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.SequenceInputStream;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;

/** Reads the responses of Last.fm's {@code user.getRecentTracks} as tools save them, and the JSON of lastfmstats.com. */
public final class LastFmJsonReader implements FormatReader {
    /** One page, an array of pages, or the file of lastfmstats.com. Pages are opened, because they can be large. */
    private static final Set<String> PAGES =
            Set.of("", "track", "recenttracks.track", ".track", ".recenttracks.track", "scrobbles");

    /** An array of tracks, or of arrays of tracks. */
    private static final Set<String> LISTS = Set.of("", "[]");

    private static final Set<String> READ = Set.of("name", "track", "artist", "album", "date", "url", "image");

    @Override
    public String format() {
        return "lastfm-json";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "Last.fm as JSON",
                "a tool that saves the pages of Last.fm's API, such as lastfm.ghan.nl/export, or lastfmstats.com",
                "every scrobble with its time, track, artist and album (only an array of pages was tested on a real"
                        + " file)",
                "addresses of cover pictures, and the track that was playing during the export");
    }

    @Override
    public boolean isInOrderOfTime() {
        return false;
    }

    @Override
    public int certainty(ContentHead head) {
        JsonOutline outline = JsonOutline.of(head);
        if (outline.root() == JsonOutline.Root.OTHER) {
            return 0;
        }
        boolean mayHaveTracks = outline.hasAny("track", "recenttracks", "artist")
                || (outline.root() == JsonOutline.Root.ARRAY && outline.names().isEmpty());
        // Loved tracks have the same shape, but no album.
        boolean isApi = mayHaveTracks
                && Stream.of("\"uts\"", "\"artist\"", "\"album\"", "\"name\"").allMatch(head.text()::contains);
        boolean isStats = outline.hasAny("username")
                && JsonOutline.ofArray(head, "scrobbles").names().containsAll(Set.of("track", "artist", "date"));
        return isApi || isStats ? 95 : 0;
    }

    @Override
    public void read(Content content, Sink sink) throws IOException {
        byte[] start = content.bytes().readNBytes(ContentHead.LENGTH);
        JsonOutline outline = JsonOutline.of(new ContentHead(start));
        boolean hasPages = outline.hasAny("track", "recenttracks", "scrobbles");
        var whole = new SequenceInputStream(new ByteArrayInputStream(start), content.bytes());
        new JsonElementReader(whole, hasPages ? PAGES : LISTS, Set.of("image")).forEach(sink, element -> {
            if (element.tree().at("@attr", "nowplaying").booleanValue().orElse(false)) {
                sink.count("nowplaying");
                sink.assumed("The track that was playing during the export has no time yet and was left out.");
            } else if (!element.tree().equals(JsonTree.emptyObject())) {
                write(element, sink);
            }
        });
    }

    private static void write(JsonElement element, Sink sink) {
        sink.count("scrobbles");
        JsonTree track = element.tree();
        OptionalLong time = LastFm.time(text(track.get("date"), "uts", "#text"));
        if (time.isEmpty()) {
            element.rejectTime(sink, "date");
            return;
        }
        String title = track.firstOf("name", "track").text().orElse("");
        String artist = text(track.get("artist"), "#text", "name");
        new Play(LastFm.FEED, Medium.MUSIC, Span.at(time.getAsLong()), element.position())
                .named(title, text(track.get("album"), "#text", "name"), artist)
                .link(track.get("url").text().orElse(""))
                .put("artist_mbid", track.at("artist", "mbid").text().orElse(""))
                .put("album_mbid", track.at("album", "mbid").text().orElse(""))
                .putOthers(track, READ)
                .write(sink, artist.strip(), title.strip());
    }

    /** A value that is a text, or an object with the text under one of these names. */
    private static String text(JsonTree value, String... names) {
        return value.text().or(() -> value.firstOf(names).text()).orElse("");
    }
}
