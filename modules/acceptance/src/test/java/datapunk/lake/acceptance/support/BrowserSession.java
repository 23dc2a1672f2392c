package datapunk.lake.acceptance.support;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.CDPSession;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.BoundingBox;
import com.microsoft.playwright.options.ReducedMotion;
import com.microsoft.playwright.options.RequestOptions;
import datapunk.lake.testkit.Await;
import datapunk.lake.testkit.IntegrityError;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * One browser tab on the page. At its end there must be no error on the console and no request to another origin than
 * the lake.
 */
public final class BrowserSession implements AutoCloseable {
    /** Noon in the browser's zone, on a date for which the sample has photos "on this day". */
    public static final Instant FIXED_NOON = Instant.parse("2026-01-11T11:00:00Z");

    /** Playwright's own clock would also replace timers and animation frames. */
    private static final String SHIFT_DATE = """
            Date = (Real => {
              const now = () => Real.now() + %d
              return new Proxy(Real, {
                construct: (_, given) => given.length ? new Real(...given) : new Real(now()),
                get: (_, name) => name === 'now' ? now : Real[name],
              })
            })(Date)
            """;

    /** Waits for the next frame: the page reacts to a new address shortly after the browser has opened it. */
    private static final String DRAWN_AGAIN =
            "() => new Promise(done => requestAnimationFrame(() => setTimeout(done, 0, true)))";

    /** The pages of share links and of the sign-in callback have no routes, and so no {@code data-drawn}. */
    private static final String IS_DRAWN = """
            () => [undefined, location.pathname + location.hash].includes(document.documentElement.dataset.drawn)
              && [...document.querySelectorAll('main[data-idle=true], main [data-idle=true]')].some(e => e.checkVisibility())
            """;

    private static final String AXE =
            "async () => (await axe.run(document, {runOnly: ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa',"
                    + " 'best-practice'], resultTypes: ['violations']})).violations.map(v => v.id + ': ' + v.nodes.map(n => n.target.join(' ')).join(' | '))";

    private final BrowserContext context;
    private final String lake;
    private final List<String> problems = new ArrayList<>();
    private final List<String> expected = new ArrayList<>();

    private boolean closed;

    /** The tab. */
    public final Page page;

    BrowserSession(Browser browser, String lake, Screen screen) {
        this.lake = lake;
        this.context = browser.newContext(new Browser.NewContextOptions()
                .setViewportSize(screen.width(), screen.height())
                .setColorScheme(screen.scheme())
                .setLocale("en-GB")
                .setTimezoneId("Europe/Zurich")
                .setReducedMotion(ReducedMotion.REDUCE));
        this.page = context.newPage();
        page.setDefaultTimeout(Await.BROWSER_GUARD.toMillis());
        PlaywrightAssertions.setDefaultAssertionTimeout((double) Await.BROWSER_GUARD.toMillis());
        page.onPageError(error -> problems.add("error " + error));
        page.onConsoleMessage(message -> {
            if (message.type().equals("error")) {
                problems.add("console " + message.text());
            }
        });
        page.onRequest(request -> asked(request.url()));
        page.onWebSocket(socket -> asked(socket.url().replaceFirst("^ws", "http")));
    }

    private void asked(String url) {
        if (url.startsWith("http") && !url.startsWith(lake + "/")) {
            problems.add("asked elsewhere: " + url);
        }
    }

    /** Makes the pages of this tab see a browser without WebGL 2. */
    BrowserSession disableWebGl() {
        context.addInitScript("delete window.WebGL2RenderingContext");
        return this;
    }

    /** Lets the clock of this tab run from {@link #FIXED_NOON}. */
    BrowserSession fixDate() {
        context.addInitScript(SHIFT_DATE.formatted(FIXED_NOON.toEpochMilli() - System.currentTimeMillis()));
        return this;
    }

    /** Allows an error that the browser writes on the console and that the test provokes. @param part of the text */
    public BrowserSession expecting(String part) {
        expected.add(part);
        return this;
    }

    /** Opens an address within the page, such as {@code #/add}, and waits until everything is drawn. */
    public BrowserSession go(String hash) {
        page.navigate(lake + "/" + hash);
        page.waitForFunction(DRAWN_AGAIN); // Unlike evaluate, this survives the reload of a member's first page.
        return awaitIdle();
    }

    /** Moves the page to another screen, which costs far less than a new tab. Its theme must follow the system's. */
    public BrowserSession showOn(Screen screen) {
        page.setViewportSize(screen.width(), screen.height());
        page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(screen.scheme()));
        page.waitForFunction(
                "([width, theme]) => innerWidth === width && document.documentElement.dataset.theme === theme",
                List.of(screen.width(), screen.scheme().name().toLowerCase(Locale.ROOT)));
        page.waitForFunction(DRAWN_AGAIN);
        return this;
    }

    /** Waits until the page of the current address has its first responses, and has drawn everything. */
    public BrowserSession awaitIdle() {
        page.waitForFunction(IS_DRAWN);
        return this;
    }

    /** Waits until a script returns true. */
    public void awaitTrue(String script) {
        page.waitForFunction(script);
    }

    /** Waits until the page shows the imported sample, which takes longer than other steps. */
    public void awaitSample() {
        byTestId("told").waitFor(new Locator.WaitForOptions().setTimeout(Await.LONG_GUARD.toMillis()));
    }

    /** Waits until this text is visible. */
    public Locator awaitText(String text) {
        Locator found = page.getByText(text).first();
        found.waitFor();
        return found;
    }

    /** The button with this name. */
    public Locator button(String name) {
        return page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName(name))
                .first();
    }

    /** The element with this test id. */
    public Locator byTestId(String mark) {
        return page.getByTestId(mark).first();
    }

    /** The result of a script as a whole number. */
    public int number(String script) {
        return ((Number) page.evaluate(script)).intValue();
    }

    /** The fragment of the address. */
    public String hash() {
        return (String) page.evaluate("() => location.hash");
    }

    /** Sends a record to the push API, as the device with this key. */
    public void push(String key, String json) {
        var request = RequestOptions.create()
                .setHeader("Authorization", "Bearer " + key)
                .setData(json);
        assertEquals(
                200, page.request().post(lake + "/api/observations", request).status());
    }

    /** Drops files on the middle of the page, as a file browser does. */
    public void drop(Path... files) {
        CDPSession tools = context.newCDPSession(page);
        for (String type : List.of("dragEnter", "dragOver", "drop")) {
            tools.send("Input.dispatchDragEvent", drag(type, files));
        }
        tools.detach();
    }

    private JsonObject drag(String type, Path... files) {
        var names = new JsonArray();
        for (Path file : files) {
            names.add(file.toAbsolutePath().toString());
        }
        var data = new JsonObject();
        data.add("items", new JsonArray());
        data.add("files", names);
        data.addProperty("dragOperationsMask", 1);
        var event = new JsonObject();
        event.addProperty("type", type);
        event.addProperty("x", page.viewportSize().width / 2);
        event.addProperty("y", page.viewportSize().height / 2);
        event.add("data", data);
        return event;
    }

    /** Drags along the first ribbon of the page, at a third of its height. @param from start, as a share of its width @param to end */
    public void dragRibbon(double from, double to) {
        BoundingBox box = byTestId("ribbon").boundingBox();
        double y = box.y + box.height / 3;
        page.mouse().move(box.x + box.width * from, y);
        page.mouse().down();
        page.mouse().move(box.x + box.width * (from + to) / 2, y);
        page.mouse().move(box.x + box.width * to, y);
        page.mouse().up();
    }

    /** Asserts that the page, as it is shown now, breaks no accessibility rule that can be checked automatically. */
    public void assertAccessible() {
        try {
            if (!(Boolean) page.evaluate("() => 'axe' in window")) {
                page.evaluate(Files.readString(Chromium.PACKAGES.resolve("axe-core/axe.min.js")));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        assertEquals(List.of(), page.evaluate(AXE), () -> "axe at " + page.url());
    }

    /** Asserts that the page is accessible and no wider than the screen, and offers a screenshot of it. */
    public void checkPage(String name) {
        assertAccessible();
        assertEquals(0, number("() => document.documentElement.scrollWidth - innerWidth"));
        screenshot(name);
    }

    /** Saves a screenshot if {@code LAKE_TEST_SCREENSHOTS} is set. */
    public void screenshot(String name) {
        if (System.getenv("LAKE_TEST_SCREENSHOTS") != null) {
            saveScreenshot(name);
        }
    }

    /** Writes a picture into {@code target/browser}. */
    public void saveScreenshot(String name) {
        if (!page.isClosed()) {
            page.screenshot(new Page.ScreenshotOptions().setPath(Path.of("target/browser", name + ".png")));
        }
    }

    /** Ends its use. The tab stays until the next one opens or the test ends, for a screenshot if the test failed. */
    @Override
    public void close() {
        closed = true;
    }

    boolean isClosed() {
        return closed;
    }

    /** Closes the tab now, as a test must before it stops the lake, and fails if the page had a problem. */
    public void dispose() {
        context.close(); // the last messages of the page arrive meanwhile
        problems.removeIf(problem -> expected.stream().anyMatch(problem::contains));
        IntegrityError.check(() -> assertFalse(
                problems.stream().anyMatch(problem -> problem.startsWith("asked elsewhere")), problems::toString));
        assertEquals(List.of(), problems);
    }
}
