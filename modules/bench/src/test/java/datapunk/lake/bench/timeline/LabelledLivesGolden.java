package datapunk.lake.bench.timeline;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import datapunk.lake.geo.Gazetteer;
import datapunk.lake.testkit.Fixtures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The timeline on lives that we did not make, when they are present beside the fixtures. */
class LabelledLivesGolden {
    private static List<Score> scores(String name) throws IOException {
        Path folder = Fixtures.folder().resolveSibling("cases").resolve(name);
        assumeTrue(Files.isDirectory(folder), "no labelled lives beside the fixtures");
        Judge judge = new Judge(Gazetteer.load());
        try (Stream<KnownLife> lives = LivesFolder.lives(folder)) {
            List<Score> scores = lives.map(life -> judge.score(life, TimelineBench.workOut(life, Gazetteer.load())))
                    .toList();
            assertFalse(scores.isEmpty());
            return scores;
        }
    }

    /** The model is fitted on these, so this guards against stale weights and regressions; it is no validation. */
    @Test
    void realTracesAreShownWholeAndWithTheirModes() throws IOException {
        for (Score score : scores("traces")) {
            assertTrue(score.modes() >= 0.85, score::toString);
            assertTrue(score.staysFound() >= 0.85, score::toString);
            assertTrue(score.coverage().untoldShare() <= 0.05, score::toString);
            assertTrue(score.coverage().stayShare() <= 0.06, score::toString);
            assertEquals(0, score.coverage().inventedFlights(), score::toString);
            assertEquals(0, score.coverage().movesThroughGaps(), score::toString);
        }
    }

    @Test
    void theStaysOfAnIndependentGeneratorAreFound() throws IOException {
        List<Score> scores = scores("lives");
        scores.forEach(score -> assertTrue(score.stays() >= 0.8, score::toString));
        assertTrue(scores.stream().mapToDouble(Score::stays).average().orElseThrow() >= 0.9);
    }
}
