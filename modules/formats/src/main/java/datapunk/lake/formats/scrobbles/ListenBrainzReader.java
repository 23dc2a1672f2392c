package datapunk.lake.formats.scrobbles;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatDescription;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.TimestampParser;
import datapunk.lake.formats.json.JsonElement;
import datapunk.lake.formats.json.JsonOutline;
import datapunk.lake.formats.json.JsonRecords;
import datapunk.lake.formats.json.JsonTree;
import datapunk.lake.formats.playback.Play;
import datapunk.lake.model.Feed;
import datapunk.lake.model.Span;
import datapunk.lake.model.kind.Medium;
import java.io.IOException;
import java.util.OptionalLong;
import java.util.Set;

/** Reads the listens of ListenBrainz: one in each line, or one array in older exports. */
public final class ListenBrainzReader implements FormatReader {
    private static final Feed FEED = new Feed("listenbrainz", Feed.Precision.SECOND, false);
    private static final String TIME = "listened_at";
    private static final String TRACK = "track_metadata";
    private static final Set<String> READ = Set.of(TIME, TRACK);
    private static final Set<String> NAMES = Set.of("track_name", "release_name", "artist_name");

    @Override
    public String format() {
        return "listenbrainz";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "ListenBrainz",
                "ListenBrainz, “Settings”, “Export data”",
                "every listen with its time, track, artist and release (the older export as one JSON array was not"
                        + " tested on a real file)",
                "feedback and pinned recordings");
    }

    /** An export has a file for each month. */
    @Override
    public boolean readsWholeFolders() {
        return true;
    }

    @Override
    public boolean isInOrderOfTime() {
        return false;
    }

    @Override
    public int certainty(ContentHead head) {
        JsonOutline listens = JsonOutline.of(head);
        return listens.hasAny(TIME) && listens.hasAny(TRACK) && JsonRecords.mayBeIn(head) ? CERTAIN : 0;
    }

    @Override
    public void read(Content content, Sink sink) throws IOException {
        JsonRecords.read(content.bytes(), Set.of(), sink, listen -> write(listen, sink));
    }

    /** Writes one listen, from an export or from a scrobbler. */
    public static void write(JsonElement element, Sink sink) {
        sink.count("listens");
        JsonTree listen = element.tree();
        OptionalLong time = TimestampParser.millis(listen.get(TIME).text().orElse(""));
        if (time.isEmpty()) {
            element.rejectTime(sink, TIME);
            return;
        }
        JsonTree track = listen.get(TRACK);
        JsonTree info = track.get("additional_info");
        String title = track.get("track_name").text().orElse("");
        String artist = track.get("artist_name").text().orElse("");
        double seconds = info.get("duration").number().orElse(0);
        new Play(FEED, Medium.MUSIC, Span.at(time.getAsLong()), element.position())
                .named(title, track.get("release_name").text().orElse(""), artist)
                .link(info.firstOf("spotify_id", "origin_url").text().orElse(""))
                .trackMillis(info.get("duration_ms").number().orElse(1000 * seconds))
                .putOthers(listen, READ)
                .putOthers(track, NAMES)
                .write(sink, artist, title);
    }
}
