package datapunk.lake.formats.spotify;

import datapunk.lake.formats.Sink;
import datapunk.lake.formats.TimestampParser;
import datapunk.lake.formats.chat.UnixTimes;
import datapunk.lake.formats.json.JsonElement;
import datapunk.lake.formats.json.JsonTree;
import datapunk.lake.formats.json.JsonTreeWriter;
import datapunk.lake.formats.playback.Play;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.Span;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Writes the rows of one file. */
final class SpotifyPlays {
    private static final Pattern URI = Pattern.compile("spotify:(track|episode|chapter|show|audiobook):(\\w+)");

    /** Spotify opened on this day. */
    private static final long LAUNCH = Instant.parse("2008-10-07T00:00:00Z").toEpochMilli();

    private static final long YEAR = Duration.ofDays(366).toMillis();

    private final Sink sink;
    private final IdentityHashMap<Export.Names, Set<String>> read = new IdentityHashMap<>();
    private Export export = Export.EXTENDED;

    SpotifyPlays(Sink sink) {
        this.sink = sink;
    }

    void write(JsonElement element) {
        sink.count("plays");
        JsonTree row = element.tree();
        if (row.firstOf("latitude", "city").isPresent()) {
            // When a period is deleted, this shows that the original file has more than the items.
            sink.count("elements_left_out");
        }
        if (!row.get(export.end()).isPresent()) {
            Export other = export.equals(Export.EXTENDED) ? Export.ACCOUNT : Export.EXTENDED;
            export = row.firstOf(other.end(), other.played()).isPresent() ? other : export;
        }
        OptionalLong end = TimestampParser.millis(text(row, export.end()).replace(" UTC", ""));
        JsonTree stated = row.get(export.played());
        long played = stated.isPresent() ? stated.wholeNumber().orElse(-1) : 0;
        if (end.isEmpty()) {
            element.rejectTime(sink, export.end());
        } else if (played < 0 || played > Play.MAX_MILLIS) {
            sink.reject("value-invalid", export.played(), element.position(), element.fragment());
        } else {
            long onlineStart = end.getAsLong() - played;
            long start = findOfflineStart(row, end.getAsLong()).orElse(onlineStart);
            write(
                    element,
                    stated.isPresent() ? Span.between(start, start + played) : Span.at(start),
                    played,
                    onlineStart);
        }
    }

    private OptionalLong findOfflineStart(JsonTree row, long uploaded) {
        if (!JsonTreeWriter.toText(row.get("offline")).equals("true")) {
            return OptionalLong.empty();
        }
        OptionalLong start = UnixTimes.millis(
                        row.get("offline_timestamp").number().orElse(0))
                .stream()
                // Exports have seconds or milliseconds, and both must give the same play.
                .map(time -> time - time % 1000)
                .filter(time -> time >= LAUNCH && time <= uploaded && !isAfterReset(time, uploaded))
                .findFirst();
        if (start.isEmpty()) {
            sink.assumed("Offline plays without a plausible offline_timestamp have the time of their upload.");
        }
        return start;
    }

    /** A device that has lost its clock starts again on 1 January of a past year, in any zone. */
    private static boolean isAfterReset(long time, long uploaded) {
        int dayOfYear =
                Instant.ofEpochMilli(time).atOffset(ZoneOffset.ofHours(14)).getDayOfYear();
        return uploaded - time > YEAR && dayOfYear <= 2;
    }

    private void write(JsonElement element, Span span, long played, long onlineStart) {
        JsonTree row = element.tree();
        Export.Names names = export.namesIn(row);
        String title = text(row, names.title());
        String collection = text(row, names.collection());
        String artist = text(row, names.artist());
        String uri = text(row, names.uri());
        Matcher page = URI.matcher(uri);
        // Downloads repeat rows, so equal ones are not numbered.
        Object[] key = {uri.isEmpty() ? ItemRecord.key(artist.isEmpty() ? collection : artist, title) : uri, played};
        Play play = new Play(export.feed(), names.medium(), span, element.position())
                .named(title, collection, artist)
                .link(page.matches() ? "https://open.spotify.com/" + page.group(1) + "/" + page.group(2) : "")
                .putOthers(row, read.computeIfAbsent(names, this::fieldsRead));
        if (span.start().orElseThrow() != onlineStart) {
            play.put(export.end(), text(row, export.end())).formerlyAt(onlineStart, key);
        }
        play.write(sink, key);
    }

    private Set<String> fieldsRead(Export.Names names) {
        var fields = new HashSet<>(Export.ACCESS);
        Collections.addAll(fields, export.end(), export.played(), names.title(), names.collection(), names.artist());
        return fields;
    }

    private static String text(JsonTree row, String name) {
        return row.get(name).text().orElse("");
    }
}
