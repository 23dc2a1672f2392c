package datapunk.lake.store.schema;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.pg.Migrations;
import datapunk.lake.testkit.TestServers;
import java.sql.SQLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("integrity")
class VersionsMigrationIT {
    /** Three appointments that a second import renamed. The first was hidden before it, and the second after it. */
    private static final String LAKE = """
        insert into stream (shard_key, id, feed, kind) values (1, 7, 'ics', 'event');
        insert into import (shard_key, id, sample, status, started, given)
        select 1, md5(n::text)::uuid, false, 'done', make_date(2020 + n, 1, 1), '[]' from generate_series(1, 2) n;
        insert into reading (shard_key, id, format, content) select 1, id, 'ics', id from import;
        insert into import_file (shard_key, import_id, ordinal, reading_id, path, format, status, content)
        select 1, id, 0, id, 'a.ics', 'ics', 'done', id from import;
        insert into item (shard_key, stream, t, id, payload, t_start, title, attributes, stated)
        select 1, 7, '-infinity', repeat(concat(n, uid), 16)::uuid, md5('')::uuid, '2020-01-01', concat(uid, n),
               jsonb_build_object('UID', uid, 'SEQUENCE', n), 3
        from generate_series(1, 2) n, unnest(array['a', 'b', 'c']) uid;
        insert into item_day values (1, 7, -2147483648, 6, 4, '');
        insert into support (shard_key, stream, day, reading_id, n, members, first, last)
        values (1, 7, -2147483648, md5('1')::uuid, 3, decode('07', 'hex'), 0, 0),
               (1, 7, -2147483648, md5('2')::uuid, 3, decode('38', 'hex'), 0, 0);
        with moved as (delete from item where title in ('a1', 'b1') returning *) insert into hidden_item select * from moved;
        insert into removed_item (shard_key, id, stream, t, any_time, entry, kind, deleted, removed)
        select 1, id, 7, t, false, title, 'event', false, make_date(case title when 'a1' then 2021 else 2022 end, 6, 1)
        from hidden_item
        """;

    @Test
    void renamedAppointmentsAppearOnceAndHiddenOnesStayHidden() throws SQLException {
        try (var connection = TestServers.database().connect();
                var sql = connection.createStatement()) {
            new Migrations(Schema.class, Schema.MIGRATIONS.subList(0, 57)).apply(connection);
            sql.execute(LAKE);

            new Migrations(Schema.class, Schema.MIGRATIONS).apply(connection);

            try (var rows = sql.executeQuery("""
                select concat_ws(' ', (select string_agg(title, ' ' order by title) from current_item), keys,
                                 (select count(*) from stored_item), (select count(version) from removed_item))
                from item_day""")) {
                rows.next();
                assertEquals("b2 c2 2 6 3", rows.getString(1));
            }
        }
    }
}
