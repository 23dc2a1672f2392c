package datapunk.lake.acceptance.isolation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.isolation.Case.Impersonal;
import datapunk.lake.acceptance.isolation.Case.Read;
import datapunk.lake.acceptance.support.LakeProgram;
import datapunk.lake.backup.key.KeyFile;
import datapunk.lake.backup.key.Protection;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.LifePart;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.kind.KindGroup;
import datapunk.lake.testkit.Await;
import datapunk.lake.web.export.RecordFormat;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Hides, trashes and deletes marked items of every kind, and looks for the markers wherever the lake gives or keeps
 * anything. Its routes and tools are the cases of {@link IsolationIT}, which fails without one for a new route or tool.
 */
@Tag("integrity")
class RemovalSweepIT {
    private static final String ITEMS = MarkedFiles.STEM + "life";
    private static final String NOTE = MarkedFiles.STEM + "diary";
    private static final String WRITE_NOTE =
            "{'corrections':[{'kind':'set-note','subject':'day','date':'2019-04-05','text':'%s'}]}";
    private static final String REMOVED = "GET /api/items/removed";
    private static final String WHOLE_EXPORT = "GET /api/export";

    @TempDir
    Path folder;

    private Household household;
    private Account member;

    /** The exports that the lake offers. */
    private final List<String> exports = new ArrayList<>();

    @Test
    void removedItemsAreNowhereElse() throws IOException, SQLException {
        try (var started = Household.ofAnna(folder, ITEMS)) {
            household = started;
            member = household.anna;
            Belongings.load(member, "kinds.ndjson", MarkedFiles.writeEveryKind());
            Belongings.load(member, "sources.zip", MarkedFiles.writeSources(false));
            household.settle(member);
            findExports();
            assertEverythingIsFound();

            Belongings.load(member, "newer.zip", MarkedFiles.writeSources(true));
            List<String> hidden = listShownItems();
            change("hide", hidden);
            Findings whileHidden = searchResponses(true);
            for (String allowed : List.of(REMOVED, WHOLE_EXPORT)) {
                assertFalse(whileHidden.listMarkers(allowed::equals).isEmpty(), allowed);
            }
            assertTrue(whileHidden.listMarkers(WHOLE_EXPORT::equals).containsAll(MarkedFiles.TRASHED));
            whileHidden.getByPlace().keySet().removeAll(Set.of(REMOVED, WHOLE_EXPORT));
            assertEquals(Map.of(), whileHidden.getByPlace());
            assertFalse(member.own("GET /api/shares").body().matches("(?s).*\"photos\":[1-9].*"));

            // Those that are hidden at first or in a trash are deleted while they are hidden.
            change("restore", listRemoved().stream().filter(hidden::contains).toList());
            member.own("POST /api/corrections", WRITE_NOTE.formatted(NOTE));
            member.own("POST /api/corrections", WRITE_NOTE.formatted(NOTE + " again"));
            assertTrue(member.own("GET /api/corrections").body().contains(NOTE));
            member.own("POST /api/corrections", WRITE_NOTE.formatted(""));
            change("delete", listRemoved());
            change("delete", listShownItems());
            assertEquals(Map.of(), searchBackup("after").getByPlace());
            awaitNothing(this::searchStorage);
            assertEquals(Map.of(), searchResponses(true).getByPlace());
        }
    }

    private void findExports() {
        exports.add(WHOLE_EXPORT);
        for (String part : List.of("from=2015-01-01&to=2021-01-01", "trip=2019-04-09", "selection={selection}")) {
            exports.add(WHOLE_EXPORT + "?originals=true&" + part);
        }
        Stream.of(LifePart.values()).forEach(list -> exports.add(WHOLE_EXPORT + "?kind=" + list.code()));
        Stream.of(KindGroup.values()).forEach(group -> exports.add(WHOLE_EXPORT + "?kind=" + group.code()));
        for (RecordFormat format : RecordFormat.values()) {
            String kind = Stream.of("items", "contacts", "appointments", "points")
                    .map(one -> WHOLE_EXPORT + "?kind=" + one + "&format=" + format.code())
                    .filter(line -> member.send(Request.of(line)).status() == 200)
                    .findFirst()
                    .orElseThrow(() -> new AssertionError("No kind has the format " + format));
            exports.add(kind);
        }
    }

    /** Proves that each search can fail, and that nothing escapes it. */
    private void assertEverythingIsFound() {
        assertEquals(
                List.of(),
                Operation.ALL.stream()
                        .filter(operation -> operation.name().startsWith("GET") && !operation.isRestricted())
                        .filter(operation ->
                                Case.ALL.stream().map(Case::request).noneMatch(operation::isCalledBy))
                        .toList());
        String tools =
                member.send(ToolCases.message("tools/list", "{}").about(member)).body();
        assertEquals(ToolCases.ALL.size(), tools.split("\"inputSchema\"", -1).length - 1);

        List<String> markers = Stream.of(
                        Stream.of(ITEMS),
                        MarkedFiles.TRASHED.stream(),
                        MarkedFiles.KINDS.stream().map(MarkedFiles::getMarker))
                .flatMap(some -> some)
                .toList();
        Findings found = searchResponses(false);
        found.getByPlace().putAll(searchStorage().getByPlace());
        found.getByPlace().putAll(searchBackup("before").getByPlace());
        for (String place : List.of(
                "GET /api/export\\?kind=items&format=ndjson",
                "GET /api/export\\?kind=items&format=parquet",
                "GET /api/export",
                "table item",
                "data uploads/.*",
                "backup .*/database/.*",
                "backup .*originals/.*")) {
            Set<String> there = found.listMarkers(name -> name.matches(place));
            assertEquals(
                    List.of(),
                    markers.stream().filter(marker -> !there.contains(marker)).toList(),
                    place);
        }
        for (String place : List.of("GET /api/(?!export|items/removed).*", "POST /mcp.*", "GET /api/export\\?orig.*")) {
            Set<String> there = found.listMarkers(name -> name.matches(place));
            assertTrue(there.contains(ITEMS) && there.containsAll(MarkedFiles.TRASHED), () -> place + ": " + there);
        }
        assertFalse(found.listMarkers(place -> place.startsWith("data search/")).isEmpty());
    }

    private List<String> listShownItems() {
        household.settle(member);
        return member.own("GET /api/export?kind=items")
                .body()
                .lines()
                .map(JsonObject::new)
                .filter(line -> line.containsKey("id"))
                .filter(item -> MarkedFiles.TRASHED.stream().noneMatch(item.encode()::contains))
                .map(item -> new ItemId(
                                item.containsKey("time")
                                                && ObservationKind.of(item.getString("kind"))
                                                        .orElseThrow()
                                                        .hasFixedTime()
                                        ? item.getInstant("time").toEpochMilli()
                                        : ItemId.NO_TIME,
                                UUID.fromString(item.getString("id")))
                        .text())
                .toList();
    }

    private List<String> listRemoved() {
        return member.own(REMOVED + "?limit=1000").json().getJsonArray("items").stream()
                .map(item -> ((JsonObject) item).getString("id"))
                .toList();
    }

    private void change(String action, List<String> ids) {
        ids.stream()
                .gather(Gatherers.windowFixed(100))
                .forEach(some -> member.own(
                        "POST /api/items/" + action, JsonObject.of("ids", some).encode()));
        household.settle(member);
    }

    /** Calls every read route, tool and export. A picture has no marker, so a removed item must not be served at all. */
    private Findings searchResponses(boolean isRemoved) {
        var found = new Findings();
        Stream<Request> cases = Case.ALL.stream()
                .filter(one -> one instanceof Read || one instanceof Impersonal)
                .map(Case::request);
        // Search would suggest the right spelling.
        Stream<String> more = Stream.concat(exports.stream(), Stream.of("GET /api/search?q=quixvaxlife"));
        for (Request request : Stream.concat(cases, more.map(Request::of)).toList()) {
            Reply reply = member.send(request.about(member));
            String place = (request.line() + " " + request.body()).strip();
            assertTrue(reply.status() < 500, reply::toString);
            found.search(place, reply.response().headers().toString());
            found.search(place, reply.response().body());
            if (isRemoved
                    && reply.status() == 200
                    && reply.header("Content-Type").orElse("").matches("(image|video)/.*|application/pdf")) {
                found.add(place, "a file");
            }
        }
        for (Operation operation : Operation.ALL) {
            if (operation.isRestricted() && operation.name().matches("GET [^{]*")) {
                found.search(
                        operation.name(),
                        household
                                .administrator
                                .send(Request.of(operation.name()))
                                .text());
            }
        }
        return found;
    }

    private Findings searchStorage() {
        var found = new Findings();
        found.searchTables(household.database());
        found.searchFolder("data", household.data, Protection.NONE);
        return found;
    }

    private Findings searchBackup(String name) {
        Path destination = folder.resolve(name);
        try (var program = new LakeProgram(household.data, household.database().url())) {
            LakeProgram.assertPrints(0, "Backed up", program.run("backup", destination.toString()));
        }
        var found = new Findings();
        found.searchFolder("backup", destination, Protection.of(new KeyFile(household.data).show()));
        return found;
    }

    /** The search index and the kept files follow in the background. */
    private static void awaitNothing(Supplier<Findings> search) {
        try {
            Await.until("no marker is left", () -> search.get().getByPlace().isEmpty());
        } catch (AssertionError e) {
            throw new AssertionError("Markers are left: " + search.get().getByPlace(), e);
        }
    }
}
