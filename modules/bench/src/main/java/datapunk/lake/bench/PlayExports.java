package datapunk.lake.bench;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Locale;
import java.util.Random;

/** Writes a Spotify history and Last.fm scrobbles, spread evenly over a period. */
public final class PlayExports {
    private PlayExports() {}

    /** Few tracks are played often and most rarely. The later half of the plays is also scrobbled. Returns the records. */
    public static int write(Path spotify, Path scrobbles, int plays, LocalDate firstDay, int days) throws IOException {
        var random = new Random(1);
        long first = firstDay.toEpochDay() * 86_400;
        try (var json = Files.newBufferedWriter(spotify);
                var csv = Files.newBufferedWriter(scrobbles)) {
            csv.write("uts,utc_time,artist,artist_mbid,album,album_mbid,track,track_mbid\n");
            for (int i = 0; i < plays; i++) {
                long start = first + ((long) i * days * 86_400 / plays);
                int track = (int) Math.pow(plays / 2.0, random.nextDouble());
                JsonObject play = new JsonObject()
                        .put("ts", Instant.ofEpochSecond(start + 200).toString())
                        .put("platform", "android")
                        .put("ms_played", 200_000)
                        .put("conn_country", "DE")
                        .put("master_metadata_track_name", "The song number " + track)
                        .put("master_metadata_album_artist_name", "Artist " + (track / 8))
                        .put("master_metadata_album_album_name", "Album " + (track / 4))
                        .put("spotify_track_uri", String.format(Locale.ROOT, "spotify:track:%022d", track))
                        .put("reason_start", "trackdone")
                        .put("reason_end", "trackdone")
                        .put("shuffle", true);
                json.write((i == 0 ? "[" : ",\n") + play.encode());
                if (i >= plays / 2) {
                    csv.write((start + 1) + ",,Artist " + (track / 8) + ",,,,The song number " + track + ",\n");
                }
            }
            json.write("]");
        }
        return (2 * plays) - (plays / 2);
    }
}
