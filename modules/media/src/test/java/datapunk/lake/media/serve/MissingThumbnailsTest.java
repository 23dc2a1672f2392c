package datapunk.lake.media.serve;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.model.Owner;
import org.junit.jupiter.api.Test;

class MissingThumbnailsTest {
    private static final Owner OWNER = new Owner(1);

    private long stored = 100;
    private int queries;
    private final MissingThumbnails missing = new MissingThumbnails(_ -> {
        queries++;
        return stored;
    });

    @Test
    void aRunQueriesOnlyAtItsStartAndWhenFilesChange() {
        missing.begin(OWNER);
        missing.subtract(OWNER, 16);
        missing.subtract(new Owner(2), 5);
        assertEquals(84, missing.count(OWNER));
        stored = 200;
        missing.recount(OWNER);
        assertEquals(200, missing.count(OWNER));
        assertEquals(2, queries);
    }

    @Test
    void theDatabaseDecidesAtZeroAndAfterARun() {
        missing.begin(OWNER);
        missing.subtract(OWNER, 100);
        stored = 3;
        assertEquals(3, missing.count(OWNER));
        missing.end(OWNER);
        missing.recount(OWNER);
        stored = 2;
        assertEquals(2, missing.count(OWNER));
    }
}
