package datapunk.lake.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.ingest.IngestApi;
import datapunk.lake.bus.search.SearchApi;
import datapunk.lake.bus.search.SearchRequest.Mode;
import datapunk.lake.bus.search.SearchResults;
import datapunk.lake.bus.search.SearchStatus;
import datapunk.lake.bus.search.SearchStatus.State;
import datapunk.lake.embedding.EmbeddingModels;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Owner;
import datapunk.lake.model.correction.Correction;
import datapunk.lake.model.correction.NoteSubject;
import datapunk.lake.search.Exports.Mail;
import datapunk.lake.search.index.Documents;
import datapunk.lake.testkit.FileTree;
import datapunk.lake.testkit.TestServers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.IntStream;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.index.NoMergePolicy;
import org.apache.lucene.index.Term;
import org.apache.lucene.store.FSDirectory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The index and the embeddings follow the database through removals, crashes, damage and several processes. */
@Timeout(300)
class IndexUpkeepIT {
    private static final Mail KEPT = new Mail("2020-05-01T09:00", "Garden", "The tulips are flowering.");
    private static final Mail SECRET = new Mail("2020-05-01T21:00", "Diagnosis", "The doctor found zygomycosis.");
    private static SearchLake lake;
    private static Exports exports;

    @TempDir
    static Path folder;

    private Owner owner;

    @BeforeAll
    static void start() {
        lake = new SearchLake(TestServers.database(), folder.resolve("data"), true);
        exports = new Exports(folder);
    }

    @AfterAll
    static void stop() {
        lake.close();
    }

    @BeforeEach
    void createAccount() {
        owner = lake.newAccount();
    }

    /** Imports both emails, and returns the import of the secret one. */
    private UUID loadBoth() throws Exception {
        lake.load(owner, exports.mbox(KEPT));
        UUID id = lake.load(owner, exports.mbox(SECRET));
        lake.settle(owner);
        assertTrue(isInFiles("zygomycosis"));
        assertEquals(2, lake.embeddings(owner));
        return id;
    }

    /** Whether the term dictionary has a word. The folder must hold nothing but the current commit. */
    private boolean isInFiles(String word) throws IOException {
        try (var directory = FSDirectory.open(lake.index(owner));
                var reader = DirectoryReader.open(directory)) {
            Set<String> files = new TreeSet<>(List.of(directory.listAll()));
            files.removeIf(name -> name.endsWith(".lock"));
            assertEquals(new TreeSet<>(reader.getIndexCommit().getFileNames()), files);
            return reader.docFreq(new Term(Documents.WORDS, word)) > 0;
        }
    }

    private void assertOnlyTheSecretIsGone() throws Exception {
        for (Mode mode : Mode.values()) {
            SearchResults found =
                    lake.search(Request.automatic(owner, "tulips zygomycosis").mode(mode));
            assertEquals(List.of("Garden"), SearchLake.titles(found));
            assertEquals(1, found.counts().total());
        }
        lake.settle(owner);
        assertFalse(isInFiles("zygomycosis"));
        assertEquals(1, lake.embeddings(owner));
    }

    private static void restartSearch(boolean meaning) {
        lake.stopSearch();
        lake.startSearch(meaning, "");
    }

    @Test
    void undoRemovesTheTextEverywhere() throws Exception {
        lake.undo(owner, loadBoth());
        assertOnlyTheSecretIsGone();
    }

    @Test
    void deletingAnEveningRemovesTheTextEverywhere() throws Exception {
        lake.load(owner, exports.mbox(KEPT), exports.write("2020_MAY.json", """
                {"timelineObjects": [{"placeVisit": {
                  "location": {"latitudeE7": 520000000, "longitudeE7": 50000000, "name": "Zygomycosis clinic"},
                  "duration": {"startTimestamp": "2020-05-01T20:30:00Z", "endTimestamp": "2020-05-01T21:30:00Z"}}}]}
                """));
        lake.settle(owner);
        assertTrue(isInFiles("zygomycosis"));
        long evening = Instant.parse("2020-05-01T20:00:00Z").toEpochMilli();
        lake.correct(owner, new Correction.Delete(evening, evening + 7_200_000));
        assertOnlyTheSecretIsGone();
    }

    @Test
    void removingAKindRemovesTheTextEverywhere() throws Exception {
        lake.load(owner, exports.mbox(KEPT), exports.calendar("a", ":20200501T100000Z", "zygomycosis check-up"));
        assertEquals(2, lake.settle(owner).meaning().embedded());
        lake.ask(
                IngestApi.REMOVE_KINDS,
                new IngestApi.RemoveKinds(owner, Optional.empty(), Set.of(ObservationKind.EVENT)));
        assertOnlyTheSecretIsGone();
    }

    @Test
    void deletingANoteRemovesItsEmbedding() throws Exception {
        lake.load(owner, exports.mbox(KEPT));
        var day = new NoteSubject.Day(LocalDate.of(2020, 5, 1));
        lake.correct(owner, new Correction.SetNote(day, "Worried about zygomycosis"));
        assertEquals(2, lake.settle(owner).meaning().embedded());
        lake.correct(owner, new Correction.SetNote(day, ""));
        assertOnlyTheSecretIsGone();
    }

    @Test
    void undoingLocationsRemovesTheirPlacesAndTheirFilter() throws Exception {
        lake.load(owner, exports.mbox(KEPT));
        UUID id = lake.load(
                owner,
                exports.locations(List.of(new Exports.Visit("2020-05-01T00:00", "2020-05-01T12:00", 139.7, 35.69))));
        assertEquals(1, lake.search(Request.words(owner, "Japan")).counts().total());
        assertEquals(List.of("Garden"), lake.titles(Request.automatic(owner, "kind:mail in:Japan")));
        lake.undo(owner, id);
        assertEquals(0, lake.search(Request.words(owner, "Japan")).counts().total());
        assertEquals(List.of(), lake.titles(Request.automatic(owner, "kind:mail in:Japan")));
    }

    @Test
    void aRemovalThatSearchMissedIsAppliedAtTheNextStartEvenWithoutAModel() throws Exception {
        UUID id = loadBoth();
        lake.stopSearch();
        lake.undo(owner, id);
        lake.startSearch(false, "");
        assertOnlyTheSecretIsGone();
        restartSearch(true);
    }

    @Test
    void stoppingRightAfterARemovalLeavesNoText() throws Exception {
        lake.undo(owner, loadBoth());
        lake.stopSearch();
        assertFalse(isInFiles("zygomycosis"));
        assertEquals(1, lake.embeddings(owner));
        lake.startSearch(true, "");
    }

    @Test
    void aCrashBetweenDeletingAndPurgingIsFinished() throws Exception {
        lake.load(owner, exports.mbox(KEPT, SECRET));
        lake.settle(owner);
        lake.stopSearch();
        try (var directory = FSDirectory.open(lake.index(owner));
                var writer =
                        new IndexWriter(directory, new IndexWriterConfig().setMergePolicy(NoMergePolicy.INSTANCE))) {
            writer.deleteDocuments(new Term(Documents.WORDS, "zygomycosis"));
        }
        assertTrue(isInFiles("zygomycosis"));
        Files.writeString(lake.index(owner).resolve("_zz.tim"), "left by a killed merge");
        lake.startSearch(true, "");
        assertOnlyTheSecretIsGone();
    }

    @Test
    void emptyingTheLakeClearsTheIndexAlthoughItsChangesAreForgotten() throws Exception {
        UUID id = lake.load(owner, exports.mbox(SECRET));
        lake.settle(owner);
        lake.stopSearch();
        lake.undo(owner, id);
        while (lake.number("select count(*) from day_change where shard_key = " + owner.shard()) > 0) {
            Thread.onSpinWait();
        }
        lake.load(owner, exports.searches(Map.of("2021-01-01T00:00", "tulips")));
        lake.startSearch(true, "");
        assertEquals(
                1,
                lake.search(Request.words(owner, "tulips zygomycosis")).counts().total());
        lake.settle(owner);
        assertFalse(isInFiles("zygomycosis"));
        assertEquals(1, lake.embeddings(owner));
    }

    @Test
    void anIndexThatCannotBeUpdatedShowsNothingThatWasRemoved() throws Exception {
        UUID id = loadBoth();
        try (var directory = FSDirectory.open(lake.index(owner));
                var _ = directory.obtainLock("update.lock")) {
            lake.undo(owner, id);
            SearchResults found = lake.search(Request.words(owner, "tulips zygomycosys"));
            assertEquals(List.of("Garden"), SearchLake.titles(found));
            assertEquals(List.of(), found.corrections());
            assertTrue(found.indexing());
            assertNotEquals(0, lake.await(owner, _ -> true).pending());
        }
        assertOnlyTheSecretIsGone();
    }

    @Test
    void aMissingOrDamagedIndexIsRebuiltWithoutEmbeddingAgain() throws Exception {
        loadBoth();
        for (String damage : List.of("delete", "segments", "flip", "truncate")) {
            lake.stopSearch();
            try (var files = Files.list(lake.index(owner))) {
                for (Path file : files.toList()) {
                    damage(damage, file);
                }
            }
            if (damage.equals("delete")) {
                FileTree.delete(lake.data.resolve("search"));
            }
            lake.startSearch(true, "");
            assertEquals(2, lake.settle(owner).words().indexed(), damage);
            assertEquals(List.of("Diagnosis"), lake.titles(Request.words(owner, "zygomycosis")), damage);
            assertTrue(isInFiles("tulips"), damage);
        }
        FileTree.delete(lake.data.resolve("search"));
        lake.load(owner, exports.contact("Ann", "tulips"));
        assertEquals(3, lake.settle(owner).words().indexed(), "deleted while running");
        assertEquals(2, lake.number("select last from embedding_state where shard_key = " + owner.shard()));
    }

    private static void damage(String how, Path file) throws IOException {
        String name = file.getFileName().toString();
        byte[] bytes = Files.readAllBytes(file);
        if (how.equals("segments") && name.startsWith("segments")) {
            Files.writeString(file, "garbage");
        } else if (how.equals("flip") && name.endsWith(".cfs")) {
            bytes[bytes.length / 2] ^= 1;
            Files.write(file, bytes);
        } else if (how.equals("truncate") && name.endsWith(".cfs")) {
            Files.write(file, new byte[7]);
        }
    }

    @Test
    void aChangedAppointmentReplacesItsOlderVersionUntilItIsUndone() throws Exception {
        lake.load(
                owner,
                exports.calendar("a", ":20200501T100000Z", "Dentist"),
                exports.calendar("b", ":20200502T100000Z", "Yoga"));
        lake.settle(owner);
        UUID moved = lake.load(owner, exports.calendar("a", ":20200601T100000Z", "Dentist"));
        assertEquals(List.of("Dentist", "Yoga"), lake.titles(Request.automatic(owner, "appointments")));
        lake.undo(owner, moved);
        assertEquals(List.of("Yoga", "Dentist"), lake.titles(Request.automatic(owner, "appointments")));
    }

    @Test
    void eachDistinctTextIsEmbeddedOnceNewestFirstAndOnlyWhileSwitchedOn() throws Exception {
        lake.ask(SearchApi.SET_MEANING, new SearchApi.SetMeaning(owner, false));
        lake.load(
                owner,
                exports.searches(Map.of(
                        "2020-01-01T00:00",
                        "oldest",
                        "2021-01-01T00:00",
                        "weather",
                        "2021-01-02T00:00",
                        "weather",
                        "2022-01-01T00:00",
                        "newest")));
        assertEquals(State.OFF, lake.settle(owner).meaning().state());
        assertEquals(0, lake.embeddings(owner));
        SearchResults fallback = lake.search(Request.automatic(owner, "weather").mode(Mode.HYBRID));
        assertEquals(Mode.WORDS, fallback.mode());
        assertTrue(fallback.notice().orElseThrow().contains("turned off"));

        assertEquals(
                4,
                lake.ask(SearchApi.SET_MEANING, new SearchApi.SetMeaning(owner, true))
                        .pending());
        assertEquals(4, lake.settle(owner).meaning().embedded());
        assertEquals(3, lake.embeddings(owner));
        String firstHash = "select hash from embedding where number = 1 and shard_key = " + owner.shard();
        assertEquals(
                lake.number("select ('x' || left(encode(sha256('newest'), 'hex'), 16))::bit(64)::bigint"),
                lake.number(firstHash));
    }

    @Test
    void withoutTheRuntimeOrTheModelWordsStillWorkAndSaySo() throws Exception {
        lake.stopSearch();
        lake.load(owner, exports.mbox(KEPT));
        System.setProperty(EmbeddingModels.PLATFORM_PROPERTY, "linux-riscv64");
        try {
            for (String model : List.of("", "absent")) {
                lake.startSearch(true, model);
                SearchStatus status = lake.settle(owner);
                assertEquals(State.UNAVAILABLE, status.meaning().state());
                assertTrue(status.meaning().reason().contains(model.isEmpty() ? "riscv64" : model), status::toString);
                SearchResults found = lake.search(Request.automatic(owner, "tulip"));
                assertEquals(List.of("Garden"), SearchLake.titles(found));
                assertTrue(found.notice().orElseThrow().contains("unavailable"));
                lake.stopSearch();
            }
        } finally {
            System.clearProperty(EmbeddingModels.PLATFORM_PROPERTY);
            lake.startSearch(true, "");
        }
    }

    @Test
    void daysWithMoreItemsOrTextThanOnePageAreIndexedWhole() throws Exception {
        lake.ask(SearchApi.SET_MEANING, new SearchApi.SetMeaning(owner, false));
        Mail[] mails = IntStream.range(0, 2_150)
                .mapToObj(
                        i -> new Mail("2020-05-01T09:00", "Number " + i, i < 2_100 ? "short" : "long\n".repeat(19_000)))
                .toArray(Mail[]::new);
        lake.load(owner, exports.mbox(mails));
        assertEquals(2_150, lake.settle(owner).words().indexed());
        assertEquals(50, Set.copyOf(lake.titles(Request.words(owner, "long"))).size());
    }

    @Test
    void processesOnOneFolderAndOnTwoAgreeAfterAnyImportsAndUndos() throws Exception {
        var random = new Random(7);
        Map<UUID, List<Integer>> imported = new HashMap<>();
        List<UUID> ids = new ArrayList<>();
        try (var sameFolder = new SearchLake(lake.database, lake.data, true);
                var otherFolder = new SearchLake(lake.database, folder.resolve("other"), true)) {
            List<SearchLake> all = List.of(lake, sameFolder, otherFolder);
            for (int round = 0; round < 10; round++) {
                SearchLake writer = all.get(random.nextInt(3));
                if (!ids.isEmpty() && random.nextInt(5) < 2) {
                    UUID id = ids.remove(random.nextInt(ids.size()));
                    writer.undo(owner, id);
                    imported.remove(id);
                } else {
                    List<Integer> numbers =
                            random.ints(0, 12).distinct().limit(4).boxed().toList();
                    ids.add(writer.load(
                            owner,
                            exports.mbox(numbers.stream()
                                    .map(IndexUpkeepIT::numbered)
                                    .toArray(Mail[]::new))));
                    imported.put(ids.getLast(), numbers);
                }
                Set<String> expected = new TreeSet<>();
                imported.values()
                        .forEach(numbers ->
                                numbers.forEach(n -> expected.add(numbered(n).subject())));
                for (SearchLake reader : all) {
                    assertEquals(
                            expected, new TreeSet<>(reader.titles(Request.words(owner, "parcel"))), "round " + round);
                }
            }
            all.forEach(process -> process.settle(owner));
            for (Mode mode : Mode.values()) {
                Request request = Request.automatic(owner, "parcel 3 delivery").mode(mode);
                assertEquals(lake.search(request), sameFolder.search(request));
                assertEquals(lake.search(request), otherFolder.search(request));
            }
            assertEquals(lake.titles(Request.words(owner, "parcel")).size(), lake.embeddings(owner));
        }
    }

    private static Mail numbered(int number) {
        return new Mail("2020-05-0" + (1 + number % 3) + "T09:00", "Parcel " + number, "It is on its way.");
    }
}
