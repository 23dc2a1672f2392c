package datapunk.lake.search.index;

import datapunk.lake.bus.store.feed.FeedItem;
import datapunk.lake.search.text.Tokens;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.lucene.index.Term;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.TermQuery;

/** The services that records come from. A service is a source without its variant: {@code spotify.account} is {@code spotify}. */
public final class Services {
    static final String FIELD = "service";
    private static final String YOUTUBE = "google.youtube";
    private static final String APPLE_NOTES = "apple.notes";
    private static final Set<String> BRANDS = Set.of(
            "netflix spotify lastfm listenbrainz firefox safari facebook instagram messenger whatsapp telegram imessage sms strava swarm fitbit polarsteps dawarich evernote"
                    .split(" "));
    private static final Map<String, String> OTHER_NAMES = Map.of(
            "twitter",
            "x",
            "youtube",
            YOUTUBE,
            "chrome",
            "google.chrome",
            "googlechat",
            "google.chat",
            "googlevoice",
            "google.voice",
            "googlekeep",
            "google.keep",
            "googlepay",
            "google.pay",
            "googleplay",
            "google.play",
            "googletasks",
            "google.tasks",
            "applenotes",
            APPLE_NOTES);

    private Services() {}

    /** Finds the service that has this name and is not an ordinary word. */
    public static Optional<String> findNamed(String name) {
        String joined = Tokens.fold(name).replace(" ", "").replace(".", "");
        return BRANDS.contains(joined) ? Optional.of(joined) : Optional.ofNullable(OTHER_NAMES.get(joined));
    }

    /** Returns the code of a service, given its name or its code. */
    public static String toCode(String name) {
        return findNamed(name).orElse(Tokens.fold(name));
    }

    /** Matches the records of a service, given its name or its code. */
    public static Query match(String name) {
        return new TermQuery(new Term(FIELD, toCode(name)));
    }

    static String identify(FeedItem item) {
        String feed = item.feed();
        if (feed.equals("meta")) {
            return findNamed(item.tags().envelope().getOrDefault("service", "")).orElse(feed);
        }
        if (feed.equals("google.activity") && isFromYoutube(item)) {
            return YOUTUBE;
        }
        int variant = feed.indexOf('.', feed.startsWith("google.") ? "google.".length() : 0);
        return variant < 0 || feed.endsWith(".health") || feed.equals(APPLE_NOTES) ? feed : feed.substring(0, variant);
    }

    private static boolean isFromYoutube(FeedItem item) {
        return item.tags().envelope().getOrDefault("medium", "").startsWith("YouTube")
                || item.texts().links().stream()
                        .anyMatch(link -> Documents.address(link).startsWith("youtube.com/"));
    }
}
