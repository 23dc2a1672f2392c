package datapunk.lake.acceptance.editing;

import static datapunk.lake.acceptance.support.MemberLake.json;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.ApiAccount;
import datapunk.lake.acceptance.support.LakeHttp;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.PackageLake;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.testkit.Await;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whatever is selected and unticked, an action changes exactly what its preview has counted. */
@Tag("integrity")
class PreviewPropertyIT {
    private static final long SEED = 20270109;
    private static final List<String> KINDS =
            List.of("message", "booking", "purchase", "chat", "media", "document", "note", "web_visit");

    private final LakeUnderTest lake = PackageLake.newAccount();
    private final ApiAccount api = new ApiAccount(lake, lake.key());
    private final Random random = new Random(SEED);

    /** Messages with the same text have the same UUID, so their times tell them apart. */
    private record Shown(String kind, ItemId id) {
        Shown {
            id = kind.equals("chat") ? id : new ItemId(0, id.item());
        }
    }

    /** A selection, and the items that were unticked for it. */
    private record Choice(JsonObject preview, Set<Shown> unticked) {}

    @Test
    void whatAnActionChangesEqualsItsPreview(@TempDir Path folder) throws IOException {
        new LakeHttp(lake)
                .upload(new EntangledFiles(folder, random)
                        .write().stream().map(LakeHttp.Upload::new).toArray(LakeHttp.Upload[]::new));
        Set<Shown> all = listShown();
        assertEquals(Set.copyOf(KINDS), countKinds(all).keySet());
        List<JsonObject> results = listResults();
        List<Choice> choices =
                Stream.generate(() -> choose(results, 0.4)).limit(5).toList();
        Set<String> reasons = new TreeSet<>();
        choices.forEach(choice ->
                reasons.addAll(choice.preview().getJsonObject("includes").fieldNames()));
        assertEquals(Set.of("attachments", "bookings", "copies"), reasons);
        for (Choice choice : choices) {
            assertEquals(choice.preview().getJsonObject("kinds"), new JsonObject(countKinds(run(choice, "hide"))));
            act(choice, "restore");
            assertEquals(all, listShown());
        }

        Choice hidden = choose(listResults(), 0.25);
        Set<Shown> onlyHidden = run(hidden, "hide");
        int deletedWhileHidden = 0;
        for (int round = 0; round < 2; round++) {
            Choice choice = choose(listResults(), 0.4);
            int alreadyHidden = choice.preview().getJsonObject("includes").getInteger("hidden", 0);
            deletedWhileHidden += alreadyHidden;
            assertEquals(
                    choice.preview().getInteger("total") - alreadyHidden,
                    run(choice, "delete").size());
        }
        act(hidden, "restore");
        onlyHidden.removeAll(listShown());
        assertEquals(deletedWhileHidden, onlyHidden.size());
    }

    /** Selects a share of the results, and unticks some of the others and perhaps a kind. */
    private Choice choose(List<JsonObject> results, double share) {
        String untickedKind = random.nextBoolean() ? KINDS.get(random.nextInt(KINDS.size())) : "call";
        List<String> ticked = new ArrayList<>();
        List<String> except = new ArrayList<>();
        Set<Shown> unticked = new HashSet<>();
        for (JsonObject result : results) {
            double draw = random.nextDouble();
            (draw < share ? ticked : draw > 0.85 ? except : new ArrayList<String>()).add(result.getString("id"));
            if (draw > 0.85 || result.getString("kind").equals(untickedKind)) {
                unticked.add(new Shown(
                        result.getString("kind"),
                        ItemId.parse(result.getString("id")).orElseThrow()));
            }
        }
        var request = JsonObject.of("ids", ticked, "except", except, "exceptKinds", List.of(untickedKind));
        return new Choice(json(201, api.send("POST", "/api/selections", request.encode())), unticked);
    }

    /** Runs an action, and returns what is no longer shown. */
    private Set<Shown> run(Choice choice, String action) {
        Set<Shown> gone = listShown();
        JsonObject ended = act(choice, action);
        assertEquals(ended.getInteger("total"), ended.getInteger("done"));
        Set<Shown> left = listShown();
        assertTrue(left.containsAll(choice.unticked()), action);
        gone.removeAll(left);
        return gone;
    }

    private JsonObject act(Choice choice, String action) {
        String path = "/api/selections/" + choice.preview().getString("id");
        json(202, api.send("POST", path + "/" + action, ""));
        Await.until(
                "the action has ended", () -> !api.get(path).getString("status").equals("running"));
        return api.get(path);
    }

    private List<JsonObject> listResults() {
        lake.settle();
        return api
                .get("/api/search?sort=oldest&limit=100&kind=" + String.join(",", KINDS))
                .getJsonArray("results")
                .stream()
                .map(JsonObject.class::cast)
                .sorted(Comparator.comparing(result -> result.getString("id")))
                .toList();
    }

    /** Reads the records themselves, and not the index that selections use. */
    private Set<Shown> listShown() {
        return api.get("/api/shapes").getJsonArray("features").stream()
                .map(feature -> ((JsonObject) feature).getJsonObject("properties"))
                .map(record -> new Shown(
                        record.getString("kind"),
                        new ItemId(
                                Objects.requireNonNullElse(record.getInstant("start"), Instant.EPOCH)
                                        .toEpochMilli(),
                                UUID.fromString(record.getString("id")))))
                .collect(Collectors.toCollection(HashSet::new));
    }

    private static Map<String, Object> countKinds(Set<Shown> items) {
        return new TreeMap<>(items.stream().collect(Collectors.groupingBy(Shown::kind, Collectors.summingInt(_ -> 1))));
    }
}
