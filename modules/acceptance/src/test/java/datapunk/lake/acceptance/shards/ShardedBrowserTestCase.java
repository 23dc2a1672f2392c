package datapunk.lake.acceptance.shards;

import datapunk.lake.acceptance.support.BrowserTestCase;
import datapunk.lake.acceptance.support.Chromium;
import datapunk.lake.acceptance.support.ShardedLakes;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;

/** The shards {@code main} and {@code eu} for all tests of a class. Tabs open on the coordinator. */
abstract class ShardedBrowserTestCase extends BrowserTestCase {
    ShardedLakes lakes;

    @BeforeAll
    @Override
    protected void startLake(@TempDir Path data) {
        Chromium.shared(); // Skips the class if there is no browser.
        lakes = new ShardedLakes(data, "eu");
        lake = lakes.coordinator();
    }

    @AfterAll
    @Override
    protected void stopLake() {
        if (lakes != null) {
            lakes.close();
        }
    }
}
