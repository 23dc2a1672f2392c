package datapunk.lake.store.schema;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.pg.Migrations;
import datapunk.lake.store.ways.PlaceId;
import datapunk.lake.testkit.TestDatabase;
import datapunk.lake.testkit.TestServers;
import java.sql.SQLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("integrity")
class LinksMigrationIT {
    private static final String OWN_PHOTO = "00000000-0000-0000-0000-000000000001";
    private static final String CHAT_PICTURE = "00000000-0000-0000-0000-000000000002";
    private static final int BED_LON = -583_815_591;
    private static final int BED_LAT = -346_037_232;

    @Test
    void aLinkWhoseOwnerWasNeverAskedLosesItsPicturesOfChatsAndHidesWhereTheySleep() throws SQLException {
        TestDatabase database = TestServers.database();
        int before = Schema.MIGRATIONS.indexOf("V113_automatic_rereads");
        try (var connection = database.connect()) {
            new Migrations(Schema.class, Schema.MIGRATIONS.subList(0, before)).apply(connection);
            database.execute("""
                    insert into stay (shard_key, t_start, t_end, lon, lat, fixes, stated, corrected)
                    select 1, night, night + interval '8 hours', %3$d + 1000000 * (night > '2020-01-31')::int, %4$d, 9, '{}', false
                    from generate_series('2020-01-01 02:00Z'::timestamptz, '2020-02-03', '1 day') night;
                    insert into item (shard_key, stream, t, id, payload, stated) values (1, 7, '2020-01-01Z', '%2$s', '%2$s', 0);
                    insert into reading (shard_key, id, content, format) values (1, '%2$s', '%2$s', 'media');
                    insert into support (shard_key, stream, day, reading_id, n, first, last)
                    values (1, 7, 18262, '%2$s', 1, 0, 0);
                    insert into chat_file_source values (1, '%2$s', 7, '2020-01-01Z', '%2$s', '%2$s', 2, '{}');
                    insert into share_link (shard_key, token_hash, title, first_day, last_day, photos, created, expires)
                    select 1, title, title, '2020-01-01', '2020-01-02', '{%1$s,%2$s}', now() - age, now()
                    from (values ('asked', interval '0'), ('never asked', interval '1 day')) links(title, age)
                    """.formatted(OWN_PHOTO, CHAT_PICTURE, BED_LON, BED_LAT));
            new Migrations(Schema.class, Schema.MIGRATIONS).apply(connection);
        }

        assertEquals(
                "asked {%1$s,%2$s} {}, never asked {%1$s} {%3$s}"
                        .formatted(OWN_PHOTO, CHAT_PICTURE, PlaceId.of(BED_LON, BED_LAT)),
                database.queryText(
                        "select string_agg(concat_ws(' ', title, photos, hidden_places), ', ' order by title) from share_link"));
    }
}
