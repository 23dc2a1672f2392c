package datapunk.lake.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.ingest.IngestApi;
import datapunk.lake.bus.search.SearchApi;
import datapunk.lake.bus.search.SearchRequest.Mode;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.correction.Correction;
import datapunk.lake.model.correction.NoteSubject;
import datapunk.lake.search.Exports.Mail;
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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The index and the embeddings follow imports and removals, in one process or several. */
@Tag("integrity")
class IndexUpdateIT extends IndexTestCase {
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
                                    .map(IndexUpdateIT::numbered)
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
