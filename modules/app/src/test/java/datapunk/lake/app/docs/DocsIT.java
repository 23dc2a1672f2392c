package datapunk.lake.app.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.app.SourceFiles;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What {@code ./lake docs check} does. */
class DocsIT {
    @Test
    void generatedPagesAndImagesAreCurrentAndNoLinkIsBroken() throws Exception {
        assertEquals(List.of(), new Docs(SourceFiles.MODULES.getParent(), GeneratedPages.all()).check());
    }
}
