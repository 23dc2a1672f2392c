package datapunk.lake.acceptance.support;

import datapunk.lake.testkit.FreePorts;
import datapunk.lake.testkit.TestServers;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A lake for all tests of a class, and tabs on it in the browser of this JVM. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
public abstract class BrowserTestCase {
    /** How the lake differs from an empty one that needs no sign-in. */
    public enum With {
        TOKEN,
        /** Tabs have the server's date instead of a fixed one, as live points and expiry dates need. */
        CURRENT_DATE,
        SEARCH_BY_MEANING,
        /** The sample year is already imported. */
        SAMPLE,
        /** A short sample is ready for the button that imports it. */
        SAMPLE_ON_OFFER
    }

    /** Successive lakes use different Redis databases, so that they share no rate limits. */
    private static final AtomicInteger LAKES = new AtomicInteger();

    protected LakeUnderTest lake;

    /** The environment variables of the lake, to which a constructor can add. */
    protected final Map<String, String> settings = new HashMap<>();

    private final Set<With> options;
    private final List<BrowserSession> sessions = new ArrayList<>();

    @RegisterExtension
    final AfterTestExecutionCallback closeTabs = test -> {
        try {
            for (int i = 0; i < sessions.size() && test.getExecutionException().isPresent(); i++) {
                String name = getClass().getSimpleName() + "-"
                        + test.getRequiredTestMethod().getName();
                sessions.get(i).saveScreenshot("failed-" + name + "-" + i);
            }
        } finally {
            dispose(List.copyOf(sessions));
        }
    };

    protected BrowserTestCase(With... options) {
        this.options = Set.of(options);
    }

    @BeforeAll
    protected void startLake(@TempDir Path data) {
        Chromium.shared(); // Skips the class if there is no browser.
        if (options.contains(With.SAMPLE_ON_OFFER)) {
            SampleYear.offer(data);
        }
        settings.putAll(Map.of(
                "LAKE_PORT", String.valueOf(FreePorts.one()),
                "LAKE_OPEN", String.valueOf(!options.contains(With.TOKEN)),
                "LAKE_SEARCH_MEANING", String.valueOf(options.contains(With.SEARCH_BY_MEANING)),
                "LAKE_REDIS_URL", TestServers.redisUrl() + "/" + (1 + LAKES.getAndIncrement() % 15)));
        lake = LakeUnderTest.withSettings(
                options.contains(With.SAMPLE) ? SampleYear.copyDatabase() : LakeUnderTest.newDatabase(),
                data,
                settings);
        if (options.contains(With.SAMPLE)) {
            lake.settle(); // The search index is not part of the copied database.
        }
    }

    @AfterAll
    protected void stopLake() {
        if (lake != null) {
            lake.close();
        }
    }

    /** Imports files or folders, waits for the work that follows, and returns the ID of the import. */
    protected String load(Path... paths) {
        JsonObject ledger = lake.load(paths);
        Assertions.assertEquals("done", ledger.getString("status"), ledger::encode);
        return ledger.getString("id");
    }

    /** Opens a tab without WebGL, in which maps are drawn on a plain canvas. */
    protected BrowserSession open(Screen screen) {
        return openWithWebGl(screen).disableWebGl();
    }

    /** Opens a tab for a test of the map. WebGL is drawn in software, which takes seconds for each page. */
    protected BrowserSession openWithWebGl(Screen screen) {
        dispose(sessions.stream().filter(BrowserSession::isClosed).toList());
        sessions.add(Chromium.shared().open(lake.url(), screen));
        return options.contains(With.CURRENT_DATE)
                ? sessions.getLast()
                : sessions.getLast().fixDate();
    }

    /** The same with a sixteenth of the map's pixels, which is much faster. The layout and the features stay. */
    protected BrowserSession openWithCoarseWebGl(Screen screen) {
        BrowserSession session = openWithWebGl(screen);
        session.page.addInitScript("Object.defineProperty(window, 'devicePixelRatio', { value: 0.25 })");
        return session;
    }

    private void dispose(List<BrowserSession> ended) {
        sessions.removeAll(ended);
        Assertions.assertAll(ended.stream().map(session -> session::dispose));
    }
}
