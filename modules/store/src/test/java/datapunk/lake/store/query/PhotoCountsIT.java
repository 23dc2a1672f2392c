package datapunk.lake.store.query;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.ResultMemory;
import datapunk.lake.bus.store.Change;
import datapunk.lake.bus.store.gallery.PhotoFilter;
import datapunk.lake.store.query.scan.GalleryScan;
import datapunk.lake.store.query.scan.LakeSnapshot;
import java.sql.SQLException;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Counts 10,000 photos and sounds, of which every thousandth has no day of its own. */
class PhotoCountsIT {
    private static final String PHOTOS = """
            insert into photo (shard_key, stored, id, title, type, bytes, width, height, millis, taken, wall_clock,
                               position_deleted, t, floating, inferred, day, favourite)
            select 1, t, md5(n::text)::uuid, '', case when n % 7 = 0 then 'audio/ogg' else 'image/png' end, 0, 0, 0, 0, t, false,
                   false, t, false, false, case when n % 1000 > 0 then n / 24 end, true
            from generate_series(1, 10000) n, lateral (select n * 3600000::bigint as t) t;
            insert into photo_part (shard_key, stored, id, photo_stored, photo_id) select 1, stored, id, stored, id from photo limit 1;
            select count_photos(1, array(select distinct (stored >> 32)::int from photo));
            insert into stream (shard_key, id, feed, kind) values (1, 1, 'media', 'media');
            insert into item_day values (1, 1, 0, 1, 1, '')
            """;

    @Test
    void theDaysAreStoredAndTheSummaryCountsOnce() throws SQLException {
        try (var lake = new KnownLake()) {
            lake.pool.query(PHOTOS).execute().await();
            lake.pool.query("vacuum analyze photo").execute().await();
            new QuestionHandler(lake.pool, ResultMemory.withDefaults())
                    .read(KnownLake.OWNER, snapshot -> {
                        long read = RowsRead.count(snapshot, () -> listDays(snapshot, false), "photo", "photo_count");
                        assertTrue(read < 40, read + " rows");
                        String days = listDays(snapshot, false);
                        assertEquals(listDays(snapshot, true), days);
                        long rows = RowsRead.count(snapshot, () -> snapshot.rows("kinds"), "photo");
                        assertTrue(rows < 11_000, rows + " rows");
                        return days;
                    })
                    .await();
        }
    }

    private static String listDays(LakeSnapshot snapshot, boolean onlyFavourites) {
        var filter = new PhotoFilter(
                Change.TIMELESS,
                Integer.MAX_VALUE,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                onlyFavourites,
                "Asia/Tokyo");
        return new GalleryScan(snapshot, filter).days().toString();
    }
}
