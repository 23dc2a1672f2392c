package datapunk.lake.servers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServerSearchTest {
    @TempDir
    Path root;

    @Test
    void theNewestPostgresWithPostgisIsChosen() throws IOException {
        postgres(14, true);
        postgres(16, true);
        postgres(17, false);
        assertEquals(16, search().newest().orElseThrow().major());
        assertEquals(17, search().postgres().getFirst().major());
    }

    @Test
    void dataOfAnOlderPostgresFindsItsOwnPrograms() throws IOException {
        postgres(14, true);
        postgres(16, true);
        assertEquals("14.3", search().ofMajor(14).orElseThrow().version());
        assertTrue(search().ofMajor(15).isEmpty());
    }

    @Test
    void aDumpIsMadeByTheSameVersionOrTheNextNewer() throws IOException {
        for (int major : new int[] {14, 16, 17}) {
            Path bin = root.resolve("usr/lib/postgresql/" + major + "/bin");
            program(bin.resolve("pg_dump"));
            program(bin.resolve("pg_restore"));
        }
        assertTrue(search().client(16).orElseThrow().bin().endsWith("16/bin"));
        assertTrue(search().client(15).orElseThrow().bin().endsWith("16/bin"));
        assertTrue(search().client(18).isEmpty());
    }

    @Test
    void withoutServersTheFindingsSayWhatToInstall() {
        var findings = search().findings();
        assertFalse(findings.get(0).fit());
        assertEquals(
                "apt-get install postgresql postgresql-postgis", findings.get(0).mend());
        assertFalse(findings.get(1).fit());
        assertEquals("apt-get install redis-server", findings.get(1).mend());
    }

    @Test
    void aPostgresWithoutPostgisIsNamedWithTheMissingPackage() throws IOException {
        postgres(17, false);
        var finding = search().findings().getFirst();
        assertTrue(finding.sentence().contains("PostgreSQL 17.3"), finding.sentence());
        assertEquals("apt-get install postgresql-17-postgis-3", finding.mend());
    }

    @Test
    void theEnvironmentVariableOverridesTheSearch() throws IOException {
        postgres(16, true);
        Path own = postgres(13, true);
        var forced = new ServerSearch(root, Map.of(ServerSearch.PG_BIN, own.toString()), this::version);
        assertEquals(13, forced.newest().orElseThrow().major());
        var wrong = new ServerSearch(root, Map.of(ServerSearch.PG_BIN, "/nowhere"), this::version);
        assertTrue(wrong.findings().getFirst().sentence().contains("/nowhere"));
    }

    @Test
    void existingDataFindsItsVersionOutsideTheNamedFolders() throws IOException {
        Path newer = postgres(18, true);
        program(newer.resolve("pg_dump"));
        program(newer.resolve("pg_restore"));
        var search = new ServerSearch(
                root, Map.of(ServerSearch.PG_BIN, postgres(13, true) + ":" + postgres(15, true)), this::version);
        assertEquals(15, search.newest().orElseThrow().major());
        assertEquals(newer, search.ofMajor(18).orElseThrow().bin());
        assertEquals(newer, search.client(18).orElseThrow().bin());
        assertEquals(
                List.of(18, 15, 13),
                search.findAll().stream().map(ServerSearch.Postgres::major).toList());
    }

    @Test
    void theScriptsOfPostgisDoNotCountWithoutItsLibrary() throws IOException {
        Path libraries = postgres(15, true).resolveSibling("lib");
        program(libraries.resolve("plpgsql.so"));
        var finding = search().findFor(15, root);
        assertFalse(finding.fit());
        assertTrue(finding.sentence().contains("apt.postgresql.org"), finding::sentence);
        program(libraries.resolve("postgis-3.so"));
        assertTrue(search().findFor(15, root).fit());
    }

    @Test
    void valkeyIsAcceptedAsRedis() throws IOException {
        program(root.resolve("usr/bin/valkey-server"));
        assertEquals("8.1.0", search().redis().orElseThrow().version());
    }

    @ParameterizedTest
    @CsvSource({
        "usr/bin, usr/share/pgsql",
        "usr/pgsql-17/bin, usr/pgsql-17/share",
        "opt/homebrew/opt/postgresql@17/bin, opt/homebrew/share/postgresql@17",
        "usr/local/opt/postgresql@17/bin, usr/local/share/postgresql@17",
        "Applications/Postgres.app/Contents/Versions/17/bin, Applications/Postgres.app/Contents/Versions/17/share/postgresql"
    })
    void findsPostgisOnFedoraAndMacos(String bin, String share) throws IOException {
        program(root.resolve(bin).resolve("postgres"));
        program(root.resolve(bin).resolve("initdb"));
        var search = new ServerSearch(root, Map.of(), _ -> "postgres (PostgreSQL) 17.6");
        assertTrue(search.newest().isEmpty());
        program(root.resolve(share).resolve("extension/postgis.control"));
        assertEquals(root.resolve(bin), search.newest().orElseThrow().bin());
    }

    @ParameterizedTest
    @CsvSource({"usr/bin/dnf, dnf install", "usr/bin/pacman, pacman -S", "opt/homebrew/bin/brew, brew install"})
    void namesThePackageManagerOfTheSystem(String installer, String command) throws IOException {
        program(root.resolve(installer));
        search().findings().forEach(finding -> assertTrue(finding.mend().startsWith(command), finding::mend));
        assertTrue(search().findings().getFirst().sentence().contains(ServerSearch.PG_BIN));
    }

    private ServerSearch search() {
        return new ServerSearch(root, Map.of(), this::version);
    }

    private String version(Path program) {
        return program.toString().contains("postgresql")
                ? "postgres (PostgreSQL) " + program.getParent().getParent().getFileName() + ".3 (Debian)"
                : "Server v=8.1.0 sha=00000000:0 malloc=jemalloc";
    }

    private Path postgres(int major, boolean postgis) throws IOException {
        Path bin = root.resolve("usr/lib/postgresql/" + major + "/bin");
        program(bin.resolve("postgres"));
        program(bin.resolve("initdb"));
        if (postgis) {
            program(root.resolve("usr/share/postgresql/" + major + "/extension/postgis.control"));
        }
        return bin;
    }

    private static void program(Path file) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, "");
        file.toFile().setExecutable(true);
    }
}
