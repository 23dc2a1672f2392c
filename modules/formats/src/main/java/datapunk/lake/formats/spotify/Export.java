package datapunk.lake.formats.spotify;

import datapunk.lake.formats.json.JsonOutline;
import datapunk.lake.formats.json.JsonTree;
import datapunk.lake.model.Feed;
import datapunk.lake.model.kind.Medium;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The field names in one of Spotify's downloads. Both give the end of a play, in UTC. */
record Export(Feed feed, String end, String played, List<Names> media) {
    /** Where the account was used from. Downloads before 2021 also have the place of the IP address. */
    static final Set<String> ACCESS = Set.of(
            "ip_addr",
            "ip_addr_decrypted",
            "user_agent",
            "user_agent_decrypted",
            "city",
            "region",
            "metro_code",
            "latitude",
            "longitude");

    static final Export EXTENDED = new Export(
            Feed.measured("spotify"),
            "ts",
            "ms_played",
            List.of(
                    new Names(
                            Medium.MUSIC,
                            "master_metadata_track_name",
                            "master_metadata_album_album_name",
                            "master_metadata_album_artist_name",
                            "spotify_track_uri"),
                    new Names(Medium.PODCAST, "episode_name", "episode_show_name", "", "spotify_episode_uri"),
                    new Names(
                            Medium.AUDIOBOOK,
                            "audiobook_chapter_title",
                            "audiobook_title",
                            "",
                            "audiobook_chapter_uri")));

    static final Export ACCOUNT = new Export(
            new Feed("spotify.account", Feed.Precision.MINUTE, false),
            "endTime",
            "msPlayed",
            List.of(
                    new Names(Medium.MUSIC, "trackName", "albumName", "artistName", ""),
                    new Names(Medium.PODCAST, "episodeName", "podcastName", "", ""),
                    new Names(Medium.AUDIOBOOK, "chapterName", "audiobookName", "authorName", "")));

    /** The fields of one medium; empty where it has none. */
    record Names(Medium medium, String title, String collection, String artist, String uri) {
        boolean areIn(JsonTree row) {
            return Stream.of(title, collection, uri)
                    .anyMatch(name -> row.get(name).nonBlankText().isPresent());
        }
    }

    /** Whether these are the names in its rows. */
    boolean matches(JsonOutline rows) {
        return rows.hasAny(end) && rows.hasAny(played) && media.stream().anyMatch(names -> rows.hasAny(names.title()));
    }

    /** The fields that name what a row played. A row without any name counts as music. */
    Names namesIn(JsonTree row) {
        return media.stream().filter(names -> names.areIn(row)).findFirst().orElse(media.getFirst());
    }
}
