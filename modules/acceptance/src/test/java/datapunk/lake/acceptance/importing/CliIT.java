package datapunk.lake.acceptance.importing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.DatabaseContent;
import datapunk.lake.acceptance.support.LakeProgram;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.SampleYear;
import datapunk.lake.acceptance.support.Takeout;
import datapunk.lake.app.cli.LakeCommand;
import datapunk.lake.servers.ProcessLiveness;
import datapunk.lake.testkit.Await;
import datapunk.lake.testkit.FreePorts;
import datapunk.lake.testkit.TestDatabase;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** The commands as people and scripts run them. */
@Tag("integrity")
class CliIT {
    private static final Set<String> LINE = Set.of(
            "path",
            "format",
            "read",
            "stored",
            "duplicate",
            "superseded",
            "rejected",
            "rejects",
            "elements",
            "observations",
            "partial");

    private static final CommandLine PARSER = new CommandLine(new LakeCommand());

    @TempDir
    Path folder;

    private Path good() {
        return Takeout.file(
                folder.resolve("good.json"),
                Takeout.records(
                        Takeout.location(500_000_000, 80_000_000, 5, "2016-01-01T00:00:01Z"),
                        Takeout.location(910_000_000, 80_000_000, 5, "2016-01-01T00:00:02Z"),
                        Takeout.location(500_000_000, 80_000_000, 5, "2016-01-01T00:00:03Z")));
    }

    private Path rar() {
        return Takeout.file(folder.resolve("tracks.rar"), "Rar!");
    }

    @Test
    void importEndsWithOneLineForProgramsAndSaysByItsCodeWhetherAllCouldBeRead() {
        Path data = folder.resolve("data");
        TestDatabase database = LakeUnderTest.newDatabase();
        try (var lake = LakeUnderTest.over(database, data);
                var program = new LakeProgram(data, database.url())) {
            var commandResult = program.run("import", "--json", good().toString());
            assertEquals(0, commandResult.code(), commandResult::toString);
            assertEquals(1, commandResult.out().lines().count());
            JsonObject line = commandResult.json();
            assertEquals(Set.of("import", "seconds", "inputs", "gained", "files"), line.fieldNames());
            assertEquals(JsonObject.of("point", 2), line.getJsonObject("gained").getJsonObject("counts"));
            assertEquals("kept", line.getJsonArray("inputs").getJsonObject(0).getString("state"));
            JsonObject file = line.getJsonArray("files").getJsonObject(0);
            assertTrue(file.fieldNames().containsAll(LINE), file::encode);
            assertEquals("google-records", file.getString("format"));
            assertEquals(3, file.getLong("read"));
            assertEquals(2, file.getLong("stored"));
            assertEquals(3, file.getJsonObject("elements").getLong("locations"));
            assertEquals(
                    new JsonArray()
                            .add(new JsonObject()
                                    .put("reason", "latitude-out-of-range")
                                    .put("count", 1))
                            .encode(),
                    file.getJsonArray("rejects").encode());
            String id = line.getString("import");

            var wrong = program.runProcess("import", "--json", rar().toString());
            assertEquals(1, wrong.code(), wrong::toString);
            assertTrue(wrong.json().encode().contains("This is a RAR archive"));
            var mixed = program.run("import", "--json", good().toString(), rar().toString());
            assertEquals(1, mixed.code(), mixed::toString);
            assertEquals(2, mixed.json().getJsonArray("files").getJsonObject(0).getLong("duplicate"));

            accountOf(program, id);
            undo(program, lake, id, mixed.json().getString("import"));
        }
    }

    private static void accountOf(LakeProgram program, String id) {
        var list = program.run("imports");
        assertEquals(0, list.code());
        assertEquals(5, list.out().lines().count(), list::out);
        assertTrue(list.out().contains("Originals kept: 1 file"), list::out);
        var ledger = program.run("imports", id);
        assertEquals(0, ledger.code());
        assertTrue(ledger.out().contains("good.json"), ledger::out);
        assertTrue(ledger.out().contains("latitude-out-of-range"), ledger::out);
        JsonObject json = program.run("imports", id, "--json").json();
        assertEquals(1, json.getJsonObject("quarantine").getLong("total"));
        var unknown = program.run("imports", "0197c0de-0000-7000-8000-000000000001");
        sentence(unknown, "import");
    }

    private static void undo(LakeProgram program, LakeUnderTest lake, String first, String second) {
        assertEquals(0, program.run("undo", first, "--yes").code());
        assertEquals(2, lake.client.summary().getLong("fixes"), "the other import still supports them");
        var undone = program.run("undo", "--json", "--yes", second);
        assertEquals(0, undone.code());
        assertEquals(2, undone.json().getLong("removed"));
        sentence(program.run("undo", "nonsense"), "No import ID");
    }

    @Test
    void anImportWaitsForALakeThatStartsDespiteAnInvalidCacheSetting() {
        Path data = folder.resolve("data");
        Path output = folder.resolve("up.txt");
        try (var program = new LakeProgram(data, LakeUnderTest.newDatabase().url())) {
            Process up =
                    program.withVariable("LAKE_CACHE_TILES_POLICY", "belady").begin(output, "up");
            Await.until("the lake begins to start", () -> Files.exists(data.resolve("lock")));

            var imported = program.run("import", good().toString());

            assertEquals(0, imported.code(), imported::toString);
            assertFalse(imported.out().contains("Starting one"), imported::out);
            assertTrue(up.isAlive());
            assertTrue(LakeProgram.text(output).contains("Notice: lake.cache.tiles.policy must be one of"));
            JsonArray notices = program.run("cache", "--json").json().getJsonArray("notices");
            assertEquals(1, notices.size(), notices::encode);
        }
    }

    @Test
    void aLakeIsStartedShownAndStopped() throws IOException {
        Path data = folder.resolve("data");
        TestDatabase database = LakeUnderTest.newDatabase();
        try (var program = new LakeProgram(data, database.url())) {
            var before = program.run("status");
            assertEquals(1, before.code());
            assertTrue((before.out() + before.err()).contains("No lake is running in " + data), before::toString);
            sentence(program.run("imports"), "./lake up");
            int port = FreePorts.one();
            program.withVariable("LAKE_PORT", Integer.toString(port));
            try (var lake = program.up()) {
                assertEquals(port, lake.runningProcess().port());
                JsonObject status = program.run("status", "--json").json();
                assertEquals(port, status.getInteger("port"));
                assertEquals(0, status.getJsonObject("summary").getLong("fixes"));
                var second = program.runProcess("up");
                assertEquals(1, second.code(), second::toString);
                assertTrue(second.err().contains("lake: A lake is already running in " + data), second::toString);
                String link = program.run("link", "--json").json().getString("url");
                assertTrue(link.matches("http://localhost:" + port + "/#code=[\\w-]{22}"), link);
                String imported = program.run("import", good().toString()).out();
                // An import that takes more than two seconds prints its progress first.
                assertTrue(
                        imported.replaceAll("(?m)^[░█].*", "")
                                .strip()
                                .startsWith(
                                        "Imported 2 points.\n  Rejected 1 record (latitude-out-of-range) in good.json.\n"),
                        imported);
                assertFalse(imported.contains("superseded"), imported);
                String report =
                        program.run("import", "--report", good().toString()).out();
                assertTrue(report.contains("already had 2 points.") && report.contains("superseded"), report);
                assertTrue(imported.contains("Your map: http://localhost:" + port + "/#code="), imported);
                try (var other = new LakeProgram(folder.resolve("other"), database.url())) {
                    sentence(
                            other.withVariable("LAKE_PORT", Integer.toString(port))
                                    .run("up"),
                            "LAKE_PORT");
                }
                assertEquals(0, program.run("stop").code());
                assertFalse(ProcessLiveness.isAlive(lake.process().pid()));
                String said = LakeProgram.text(lake.output());
                assertTrue(said.contains("access token"), said);
                assertTrue(said.contains("Your map: http://localhost:" + port + "/#code="), said);
            }
            assertEquals(0, program.run("stop").code());
        }
    }

    @Test
    void anImportWithoutARunningLakeStartsOneForItself() {
        Path data = folder.resolve("data");
        TestDatabase database = LakeUnderTest.newDatabase();
        try (var program = new LakeProgram(data, database.url())) {
            var commandResult = program.runProcess("import", "--json", good().toString());
            assertEquals(0, commandResult.code(), commandResult::toString);
            assertEquals(
                    2,
                    commandResult.json().getJsonArray("files").getJsonObject(0).getLong("stored"));
            assertTrue(program.presence().isEmpty());
            sentence(program.run("import", folder.resolve("nowhere.json").toString()), "nowhere.json");
        }
    }

    @Test
    @Tag("slow")
    void theCacheIsShownChangedAndExplained() {
        Path data = folder.resolve("data");
        TestDatabase database = LakeUnderTest.newDatabase();
        try (var lake = LakeUnderTest.over(database, data);
                var program = new LakeProgram(data, database.url())) {
            lake.client.summary();
            lake.client.summary();
            JsonObject cache = program.run("cache", "--json").json();
            assertEquals(2, cache.getJsonArray("regions").size());
            JsonObject queries = cache.getJsonArray("regions").getJsonObject(1);
            assertEquals("queries", queries.getString("name"));
            assertEquals(1, queries.getJsonObject("hits").getInteger("heap"), queries::encode);
            assertEquals(10, cache.getJsonArray("policies").size());
            var shown = program.run("cache");
            assertEquals(0, shown.code(), shown::toString);
            assertTrue(shown.out().startsWith("Not enough requests yet"), shown::out);
            JsonObject set = program.run("cache", "set", "queries", "policy=lru", "bytes=4m", "ttl=1h", "--json")
                    .json();
            assertEquals("lru", set.getString("policy"));
            assertEquals(3_600, set.getInteger("ttlSeconds"));
            assertEquals(1, set.getInteger("answers"), "what was cached is still there");
            sentence(program.run("cache", "set", "timeline", "policy=lru"), "tiles, queries");
            sentence(program.run("cache", "set", "tiles", "bytes=-5"), "lake.cache.tiles.bytes");
            sentence(2, program.run("cache", "set", "tiles", "colour=red"), "colour");
            var why = program.run("cache", "why", "/api/summary");
            assertTrue(why.out().contains("In memory: "), why::toString);
            sentence(program.run("cache", "why", "/nowhere"), "/api/tiles/5/16/10.mvt");
            var off = program.run("cache", "warming", "off", "--json");
            assertEquals(0, off.code(), off::toString);
            assertTrue(off.json().containsKey("control"), off::toString);
        }
    }

    @Test
    void theDemoImportsTheSampleAndStops() {
        Path data = folder.resolve("data");
        SampleYear.offer(data);
        TestDatabase database = LakeUnderTest.newDatabase();
        try (var program = new LakeProgram(data, database.url())) {
            assertTrue(program.run("demo", "--end", "2025-12-30").err().contains("between 2025-12-31 and today"));
            assertTrue(program.run("demo", "--end", "2025-12-31").err().contains("exists already and keeps its end"));
            var commandResult = program.run("demo", "--exit", "--json");
            assertEquals(0, commandResult.code(), commandResult::toString);
            assertTrue(
                    commandResult.err().matches("(?s).*Watch the import at http://\\S+:\\d+\n.*: done in .*"),
                    commandResult::err);
            assertTrue(commandResult.json().getJsonArray("files").size() > 1, commandResult::out);
            assertTrue(DatabaseContent.number(database, "select count(*) from fix") > 1000);
            assertTrue(program.presence().isEmpty());
        }
    }

    @Test
    void theDoctorSaysWhatIsInstalled() {
        try (var program = new LakeProgram(folder.resolve("data"), "postgresql://lake@127.0.0.1:9/lake")) {
            JsonObject findings = program.run("doctor", "--json").json();
            assertTrue(findings.getJsonArray("findings").size() > 2, findings::encodePrettily);
        }
    }

    @Test
    void everyCommandHasHelpAndRefusesUnknownOptions() {
        List<String> commands = List.copyOf(PARSER.getSubcommands().keySet());
        assertTrue(commands.containsAll(
                List.of("demo", "up", "link", "stop", "status", "import", "imports", "undo", "cache", "doctor")));
        for (String command : commands) {
            String help = run(0, command, "--help");
            // The output of db is that of psql.
            assertEquals(!command.equals("db"), help.contains("--json"), help);
            assertTrue(help.contains("--help"), help);
            run(2, command, "--no-such-option");
        }
        String all = run(0, "--help");
        commands.forEach(command -> assertTrue(all.contains("  " + command), all));
        for (String command : List.of("set", "warming", "why")) {
            String help = run(0, "cache", command, "--help");
            assertTrue(help.contains("--json"), help);
            run(2, "cache", command);
        }
        run(2, "cache", "warming", "perhaps");
        run(2, "no-such-command");
        run(2, "import");
    }

    private static String run(int code, String... words) {
        var out = new StringWriter();
        var line = PARSER.setOut(new PrintWriter(out)).setErr(new PrintWriter(out));
        assertEquals(code, line.execute(words), () -> List.of(words) + " " + out);
        return out.toString();
    }

    /** Asserts that the command failed with one sentence that says why. */
    private static void sentence(LakeProgram.CommandResult commandResult, String hint) {
        sentence(1, commandResult, hint);
    }

    private static void sentence(int code, LakeProgram.CommandResult commandResult, String hint) {
        assertEquals(code, commandResult.code(), commandResult::toString);
        List<String> said =
                commandResult.err().lines().filter(l -> !l.startsWith("SLF4J")).toList();
        assertEquals(1, said.size(), commandResult::toString);
        assertTrue(said.getFirst().startsWith("lake: ") && said.getFirst().contains(hint), commandResult::toString);
    }
}
