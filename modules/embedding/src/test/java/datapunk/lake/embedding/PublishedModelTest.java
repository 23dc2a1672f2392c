package datapunk.lake.embedding;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What defines the vectors of the multilingual model. */
class PublishedModelTest {
    @Test
    void idsOfStoredEmbeddingsStayTheSame(@TempDir Path data) {
        try (EmbeddingModel bundled = EmbeddingModels.open(data, "")) {
            assertEquals("015a1983e1d9524b", bundled.id());
        }
        assertEquals("104984b11ea48294", PublishedModel.MULTILINGUAL.computeId());
    }

    @Test
    void onlyKeywordsInLatinScriptAreAlsoPutIntoASentence() {
        assertEquals(List.of("ärger miete ", "Es geht um Ärger Miete."), PublishedModel.expandQuery("ärger miete "));
        for (String query : List.of("", " ", "гостиница", "where did we sleep")) {
            assertEquals(List.of(query), PublishedModel.expandQuery(query));
        }
    }
}
