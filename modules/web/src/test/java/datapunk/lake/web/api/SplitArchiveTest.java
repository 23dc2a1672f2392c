package datapunk.lake.web.api;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.bus.store.Ledger;
import datapunk.lake.web.WebRig;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SplitArchiveTest {
    private static final String NAME = "takeout-20260619T050700Z";

    private static Ledger ledger(int id, List<String> announced, String... paths) {
        Ledger one = WebRig.ledger();
        return new Ledger(
                new UUID(0, id),
                one.status(),
                false,
                one.started(),
                one.finished(),
                one.message(),
                one.replaces(),
                one.without(),
                one.originals(),
                one.inputs(),
                announced,
                List.of(paths).stream().map(SplitArchiveTest::line).toList(),
                Optional.empty(),
                Optional.empty(),
                false);
    }

    private static Ledger.FileLine line(String path) {
        Ledger.FileLine one = WebRig.ledger().files().getFirst();
        return new Ledger.FileLine(
                path,
                one.format(),
                one.status(),
                one.counts(),
                one.rejects(),
                one.elements(),
                one.observations(),
                one.partial(),
                one.message(),
                one.bytes(),
                one.readAgain(),
                one.fewer());
    }

    @ParameterizedTest
    @CsvSource({
        "takeout-20260619T050700Z-001.zip,takeout-20260619T050700Z,1",
        "takeout-20260619T050700Z-3-001.zip,takeout-20260619T050700Z-3,1",
        "takeout-20260619T050700Z-3-012.tgz,takeout-20260619T050700Z-3,12",
        "takeout-20260619T050700Z-002 (1).zip,takeout-20260619T050700Z,2",
        "takeout-20260619T050700Z-002(3).zip,takeout-20260619T050700Z,2",
        "takeout-20260619T050700Z-002 - Copy.zip,takeout-20260619T050700Z,2",
        "Takeout-20260619T050700Z-1042.ZIP,takeout-20260619T050700Z,1042",
        "Downloads/takeout-20260619T050700Z-001.zip!/Takeout/Keep/*,takeout-20260619T050700Z,1",
        "Downloads/takeout-20260619T050700Z-004/Takeout/Records.json,takeout-20260619T050700Z,4"
    })
    void aPartIsKnownByItsName(String path, String archive, int number) {
        assertEquals(
                Optional.of(new SplitArchive.Part(archive, Instant.parse("2026-06-19T05:07:00Z"), number)),
                SplitArchive.part(path));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "takeout-20260619T050700Z.zip",
                "takeout-20260619T050700Z-000.zip",
                "takeout-20261319T050700Z-001.zip",
                "takeout-2026-001.zip",
                "my takeout-20260619T050700Z-001.zip",
                "mails.zip!/takeout-20260619T050700Z-001.zip",
                "Records.json"
            })
    void otherFilesAreNone(String path) {
        assertEquals(Optional.empty(), SplitArchive.part(path));
    }

    @Test
    void partsOfSeveralImportsAreOneArchiveAndTheGapsBetweenThemAreMissing() {
        var first = ledger(1, List.of(), NAME + "-001.zip", NAME + "-001.zip!/Takeout/Records.json");
        var second = ledger(2, List.of(), "x/" + NAME + "-005 (1).zip", NAME + "-003.zip", "other.gpx");
        List<SplitArchive> found = SplitArchive.of(List.of(second, first));
        assertEquals(1, found.size());
        assertEquals(List.of(1, 3, 5), List.copyOf(found.getFirst().parts()));
        assertEquals(List.of(2, 4), found.getFirst().missing());
        assertEquals(
                List.of(first.id(), second.id()), List.copyOf(found.getFirst().imports()));
    }

    @Test
    void aPartThatWaitsItsTurnIsNotMissing() {
        var running = ledger(1, List.of(NAME + "-002.zip", NAME + "-003.zip"), NAME + "-003.zip");
        assertEquals(List.of(1), SplitArchive.of(List.of(running)).getFirst().missing());
    }

    @Test
    void archivesOfDifferentTimesAreDifferent() {
        var both = ledger(1, List.of(), NAME + "-002.zip", "takeout-20270101T000000Z-001.zip");
        assertEquals(
                List.of("takeout-20270101T000000Z", NAME),
                SplitArchive.of(List.of(both)).stream().map(SplitArchive::name).toList());
    }
}
