package datapunk.lake.store.source;

import java.util.List;

/** Says to which source a feed belongs. A source has the feeds that one export, or one kind of file, refreshes together. */
final class SourceCatalogue {
    private static final int QUARTERLY = 90;
    private static final int YEARLY = 365;

    /** For single files, and for services that people move in from. */
    private static final int NEVER = 0;

    /** Chrome keeps its history for 90 days only. */
    private static final int BEFORE_CHROME_FORGETS = 60;

    private static final List<Entry> ENTRIES = List.of(
            entry("google.timeline", "Google Timeline", QUARTERLY, "google.records", "google.semantic"),
            entry("photos", "Photos", QUARTERLY, "media", "xmp", "google.photos", "icloud.photos"),
            entry("immich", "Immich", NEVER),
            entry("mail", "Emails", QUARTERLY),
            entry("appointments", "Appointments", QUARTERLY, "ics"),
            entry("contacts", "Contacts", YEARLY, "vcf", "google.contacts"),
            entry("documents", "Documents", NEVER, "document"),
            entry("tracks", "GPS tracks", NEVER, "gpx", "kml", "tcx", "nmea", "geojson", "fit"),
            entry("csv", "CSV files", NEVER),
            entry("google.activity", "Google My Activity", QUARTERLY, "google.youtube"),
            entry("google.account", "Google Account", NEVER, "google.settings", "google.access"),
            entry("google.places", "Google Maps", NEVER),
            entry("google.chrome", "Chrome", BEFORE_CHROME_FORGETS),
            entry("google.fit", "Google Fit", QUARTERLY),
            entry("google.keep", "Google Keep", QUARTERLY),
            entry("google.tasks", "Google Tasks", QUARTERLY),
            entry("google.pay", "Google Pay", QUARTERLY),
            entry("google.play", "Google Play", YEARLY),
            entry("google.chat", "Google Chat", QUARTERLY),
            entry("google.voice", "Google Voice", QUARTERLY),
            entry("apple.health", "Apple Health", QUARTERLY),
            entry("apple.notes", "Apple Notes", QUARTERLY),
            entry("samsung.health", "Samsung Health", QUARTERLY),
            entry("fitbit", "Fitbit", QUARTERLY),
            entry("strava", "Strava", QUARTERLY),
            entry("evernote", "Evernote", QUARTERLY),
            entry("outlook", "Outlook", NEVER),
            entry("whatsapp", "WhatsApp", QUARTERLY),
            entry("telegram", "Telegram", QUARTERLY),
            entry("sms", "SMS", QUARTERLY),
            entry("imessage", "iMessage", QUARTERLY),
            entry("meta", "Messenger and Instagram chats", QUARTERLY),
            entry("instagram", "Instagram", QUARTERLY),
            entry("facebook", "Facebook", QUARTERLY),
            entry("x", "X (Twitter)", QUARTERLY),
            entry("spotify", "Spotify", QUARTERLY),
            entry("lastfm", "Last.fm", QUARTERLY),
            entry("listenbrainz", "ListenBrainz", QUARTERLY),
            entry("netflix", "Netflix", QUARTERLY),
            entry("firefox", "Firefox", QUARTERLY),
            entry("safari", "Safari", QUARTERLY),
            entry("swarm", "Swarm", QUARTERLY),
            entry("polarsteps", "Polarsteps", YEARLY),
            entry("bank", "Bank statements", QUARTERLY),
            entry("paypal", "PayPal", QUARTERLY),
            entry("revolut", "Revolut", QUARTERLY),
            entry("amazon", "Amazon", YEARLY),
            entry("wallet", "Wallet passes", NEVER),
            entry("owntracks", "OwnTracks", NEVER),
            entry("overland", "Overland", NEVER),
            entry("dawarich", "Dawarich", NEVER),
            entry("homeassistant", "Home Assistant", NEVER));

    private SourceCatalogue() {}

    /**
     * A source.
     *
     * @param interval the default number of days between two exports, or 0
     * @param feeds those that it has besides the one named like its ID. Each includes its parts, such as {@code x.likes}
     */
    record Entry(String id, String name, int interval, List<String> feeds) {
        private boolean includes(String feed) {
            return isWithin(feed, id) || feeds.stream().anyMatch(own -> isWithin(feed, own));
        }
    }

    /** Finds the source of a feed. An unknown feed, such as that of a device, is a source of its own. */
    static Entry find(String feed) {
        return ENTRIES.stream()
                .filter(entry -> entry.includes(feed))
                .findFirst()
                .orElseGet(() -> entry(feed, feed, NEVER));
    }

    private static boolean isWithin(String feed, String parent) {
        return feed.equals(parent) || feed.startsWith(parent + ".");
    }

    private static Entry entry(String id, String name, int interval, String... feeds) {
        return new Entry(id, name, interval, List.of(feeds));
    }
}
