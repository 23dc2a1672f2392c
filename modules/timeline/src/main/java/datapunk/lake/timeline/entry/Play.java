package datapunk.lake.timeline.entry;

import datapunk.lake.model.kind.Medium;
import java.text.Normalizer;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * One source's record of a song, episode or film that was played.
 *
 * @param artist empty if it is not known
 */
public record Play(Entry entry, Medium medium, String artist, Scrobble scrobble) implements PlayRecord {
    /** What YouTube appends to an artist to name the channel with their music. */
    private static final String TOPIC = " - Topic";

    /** What some services append to a title and others do not. */
    private static final Pattern SUFFIX = Pattern.compile("(?: - (?:\\d{4} )?(?:digital )?remaster.{0,200}"
            + "| [(\\[](?:(?:\\d{4} )?remaster|feat\\.|episode \\d|folge \\d)[^(\\[]{0,200}[)\\]])$");

    /** A shorter play was skipped. Spotify counts a stream, and Last.fm takes a track, from the same length. */
    static final long MIN_MILLIS = 30_000;

    /** The sources that have the length of every play, so that one without an end lasted 0 ms. */
    static final String WITH_LENGTHS = "spotify";

    public Play {
        artist = nameArtist(artist);
    }

    /** Returns the artist that a service's name stands for. */
    public static String nameArtist(String name) {
        return name.endsWith(TOPIC) ? name.substring(0, name.length() - TOPIC.length()) : name;
    }

    @Override
    public long start() {
        return entry.start();
    }

    @Override
    public long end() {
        return entry.end();
    }

    @Override
    public String source() {
        return entry.source();
    }

    @Override
    public UUID id() {
        return entry.id();
    }

    @Override
    public Optional<Scrobble> findScrobble() {
        return medium.isAudio() ? Optional.of(scrobble) : Optional.empty();
    }

    @Override
    public @Nullable Object identifyTitle() {
        String key = titleKey();
        return key.isEmpty() ? null : Map.entry(medium.isAudio(), key);
    }

    /** The title in a form that is the same in all services. */
    public String titleKey() {
        String title = fold(entry.title());
        boolean mayHaveSuffix = title.endsWith(")") || title.endsWith("]") || title.contains(" - ");
        return mayHaveSuffix ? SUFFIX.matcher(title).replaceFirst("") : title;
    }

    /** A name without differences of case, character width and the style of apostrophes and hyphens. */
    public static String fold(String name) {
        boolean isAscii = true;
        for (int i = 0; i < name.length(); i++) {
            isAscii &= name.charAt(i) < 128;
        }
        return (isAscii ? name : Normalizer.normalize(name, Normalizer.Form.NFKC))
                .toLowerCase(Locale.ROOT)
                .replace('\u2019', '\'')
                .replace('\u2010', '-')
                .strip();
    }
}
