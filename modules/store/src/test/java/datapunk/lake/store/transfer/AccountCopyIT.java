package datapunk.lake.store.transfer;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.FaultException;
import datapunk.lake.model.Owner;
import datapunk.lake.model.hash.Sha256;
import datapunk.lake.pg.Database;
import datapunk.lake.store.schema.MigratedDatabase;
import datapunk.lake.testkit.TestDatabase;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Copies an account between two databases, with intact and with damaged streams. */
@Tag("integrity")
class AccountCopyIT {
    private static final Owner ANNA = new Owner(2);
    private static final byte[] FILE = new byte[Frames.MAX_BYTES + 1000];
    private static final String DAMAGED = "2/" + "a".repeat(64);
    private static final String MISSING = "2/" + "b".repeat(64);

    private static TestDatabase source;
    private static String key;
    private static byte[] stream;

    @TempDir
    Path folder;

    private final Map<String, byte[]> files = new HashMap<>();
    private TestDatabase target;
    private Connection connection;

    private static TestDatabase createLake() {
        TestDatabase database = MigratedDatabase.copy();
        database.execute("""
                insert into account (shard_key, name, token_hash) values (1, 'owner', 'first');
                insert into generation values (1, 5);
                insert into tail (shard_key, data) values (1, 'own');
                insert into locality values (10, 'DE', 'Germany', 'SN', 'Saxony', 'Europe/Berlin', 'Leipzig');
                create table "Added later" (shard_key int, note text, size int generated always as (length(note)) stored)
                """);
        return database;
    }

    @BeforeAll
    static void writeStream() throws IOException, SQLException {
        new Random(1).nextBytes(FILE);
        key = "2/" + new Sha256().add(FILE).hex();
        source = createLake();
        source.execute("""
                insert into account (shard_key, name, token_hash) values (2, 'Anna', 'second'), (3, 'Ben', 'third');
                insert into generation (shard_key, gen, epoch) values (2, 7, 3), (3, 8, 0);
                insert into mail_state (shard_key, epoch, gen) values (2, 3, 7);
                insert into tail (shard_key, data) select 2 + n % 2, sha256(int4send(n)) from generate_series(1, 200) n;
                insert into "Added later" values (2, repeat('Zürich ', 100000)), (2, null), (3, 'Ben');
                insert into locality values (11, 'JP', 'Japan', '13', 'Tokyo', 'Asia/Tokyo', 'Tokyo'),
                                            (12, 'NO', 'Norway', '03', 'Oslo', 'Europe/Oslo', 'Oslo');
                insert into cell_month values (2, 1, 1, 1, '{1,2}', '{1,1}', '{10,11}'), (3, 1, 1, 1, '{1}', '{1}', '{12}')
                """);
        Map<String, byte[]> originals = Map.of(key, FILE, DAMAGED, new byte[] {1});
        var out = new ByteArrayOutputStream();
        try (Connection reading = Database.at(source.url()).open()) {
            new AccountWriter(reading, ANNA)
                    .write(
                            List.of(DAMAGED, key, MISSING),
                            name -> Optional.ofNullable(originals.get(name)).map(ByteArrayInputStream::new),
                            out);
        }
        stream = out.toByteArray();
    }

    @BeforeEach
    void createTarget() throws SQLException {
        target = createLake();
        connection = Database.at(target.url()).open();
    }

    @AfterEach
    void close() throws SQLException {
        connection.close();
    }

    private AccountReader.Loaded load(byte[] bytes) throws IOException, SQLException {
        var originals = new AccountReader.OriginalTarget() {
            @Override
            public Path temporaryFile() {
                return folder.resolve("original");
            }

            @Override
            public boolean has(String name) {
                return files.containsKey(name);
            }

            @Override
            public void move(Path file, String name) throws IOException {
                files.put(name, Files.readAllBytes(file));
                Files.delete(file);
            }

            @Override
            public void delete(String name) {
                files.remove(name);
            }
        };
        try {
            return new AccountReader(connection, originals, Set.of()).load(new ByteArrayInputStream(bytes));
        } finally {
            connection.commit(); // also after a failure, which must have left nothing to commit
        }
    }

    /** A checksum for each table that has rows of the accounts that meet a condition. */
    private Map<String, String> checksums(TestDatabase database, String condition) throws SQLException {
        List<String> tables = AccountTables.list(connection);
        tables.add("account");
        String query = tables.stream()
                .map(table -> "select '%1$s=' || md5(string_agg(r::text, '' order by r::text)) from %1$s r where %2$s"
                        .formatted(table, condition))
                .collect(Collectors.joining(" union all "));
        connection.rollback();
        return Arrays.stream(database.queryText("select string_agg(line, ',') from (" + query + ") t(line)")
                        .split(","))
                .map(line -> line.split("="))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1], (first, _) -> first, TreeMap::new));
    }

    private void assertRefused(String code, byte[] bytes) throws SQLException {
        Map<String, String> before = checksums(target, "true");
        assertEquals(
                code,
                assertThrows(FaultException.class, () -> load(bytes)).fault().code());
        assertEquals(before, checksums(target, "true"));
        assertEquals("1", target.queryText("select count(*) from locality"));
        assertEquals(Map.of(), files);
        assertEquals(0, folder.toFile().list().length);
    }

    @Test
    void copiesOneAccountExactly() throws IOException, SQLException {
        Map<String, String> others = checksums(target, "true");

        AccountReader.Loaded loaded = load(stream);

        assertEquals(new AccountReader.Loaded(106, List.of(DAMAGED, MISSING)), loaded);
        assertEquals(Set.of(key), files.keySet());
        assertArrayEquals(FILE, files.get(key));
        assertEquals(others, checksums(target, "shard_key <> 2"));
        Map<String, String> expected = checksums(source, "shard_key = 2");
        Map<String, String> copied = checksums(target, "shard_key = 2");
        List.of("generation", "change", "mail_state").forEach(table -> {
            expected.remove(table);
            copied.remove(table);
        });
        assertEquals(Set.of("\"Added later\"", "account", "cell_month", "tail"), copied.keySet());
        assertEquals(expected, copied);
        assertEquals("Leipzig,Tokyo", target.queryText("select string_agg(town, ',' order by id) from locality"));
        assertEquals("202", target.queryText("insert into tail (shard_key, data) values (2, '') returning id"));
    }

    @Test
    void replacesTheAccountAndInvalidatesWhatWasDerivedFromIt() throws IOException, SQLException {
        load(stream);
        target.execute("""
                update generation set gen = 9e15, epoch = 2e9 where shard_key = 2;
                insert into "Added later" values (2, 'since');
                select setval('tail_id_seq', 5000)
                """);

        load(stream);

        assertEquals("2", target.queryText("select count(*) from \"Added later\""));
        assertEquals("9000000000000002 2000000001 2000000001 true", target.queryText("""
                select concat_ws(' ', g.gen, g.epoch, m.epoch, c.everything::text)
                from generation g join mail_state m using (shard_key) join change c using (shard_key) where c.gen = g.gen
                """));
        assertEquals("5001", target.queryText("select nextval('tail_id_seq')"));
    }

    @Test
    void refusesATruncatedOrAlteredStream() throws SQLException {
        int size = stream.length;
        for (int position : new int[] {0, 14, 100, Frames.MAX_BYTES, size / 2, size - 2000, size - 60, size - 1}) {
            assertRefused("copy-damaged", Arrays.copyOf(stream, position));
            byte[] altered = stream.clone();
            altered[position] ^= 0x40;
            assertRefused("copy-damaged", altered);
        }
        assertRefused("copy-damaged", Arrays.copyOf(stream, size + 1));
    }

    @Test
    void refusesAnotherSchemaAndConflictsWithOtherAccounts() throws SQLException {
        byte[] newer = stream.clone();
        newer[Long.BYTES + Integer.BYTES - 1]++;
        assertRefused("copy-version-differs", newer);

        target.execute("insert into account (shard_key, name, token_hash) values (5, 'Eve', 'second')");
        assertRefused("copy-key-taken", stream);

        target.execute("update account set name = 'ANNA' where shard_key = 5");
        assertRefused("name-taken", stream);

        target.execute("update account set shard_key = 2, name = 'Anna' where shard_key = 5");
        assertRefused("account-number-taken", stream);

        target.execute("alter table \"Added later\" add column more int");
        assertRefused("copy-tables-differ", stream);

        target.execute("insert into migration (name, sha256) values ('V999_future', '')");
        assertRefused("copy-version-differs", stream);
        assertTrue(assertThrows(FaultException.class, () -> load(stream))
                .fault()
                .detail()
                .contains("V999_future"));
    }
}
