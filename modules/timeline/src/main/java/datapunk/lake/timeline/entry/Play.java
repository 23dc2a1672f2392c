package datapunk.lake.timeline.entry;

import datapunk.lake.model.kind.Medium;
import java.text.Normalizer;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * One source's record of a song, episode or film that was played.
 *
 * @param artist empty if it is not known
 */
public record Play(Entry entry, Medium medium, String artist) {
    /** What YouTube appends to an artist to name the channel with their music. */
    private static final String TOPIC = " - Topic";

    /** What some services append to a title and others do not. */
    private static final Pattern SUFFIX = Pattern.compile("(?: - (?:\\d{4} )?(?:digital )?remaster.*"
            + "| [(\\[](?:(?:\\d{4} )?remaster|feat\\.|episode \\d|folge \\d)[^(\\[]*[)\\]])$");

    /** A shorter play was skipped. Spotify counts a stream, and Last.fm takes a track, from the same length. */
    private static final long MIN_MILLIS = 30_000;

    /** The sources that have the length of every play, so that one without an end lasted 0 ms. */
    private static final String WITH_LENGTHS = "spotify";

    public Play {
        artist = artist.endsWith(TOPIC) ? artist.substring(0, artist.length() - TOPIC.length()) : artist;
    }

    /** Whether it was too short to count. */
    public boolean isSkipped() {
        return entry.length() < MIN_MILLIS
                && (entry.length() > 0 || entry.source().startsWith(WITH_LENGTHS));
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
