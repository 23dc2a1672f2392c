package datapunk.lake.acceptance.support;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserType;
import com.microsoft.playwright.Playwright;
import datapunk.lake.testkit.Await;
import datapunk.lake.testkit.TestHome;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/**
 * The machine's own Chromium, driven by playwright-core from the page's packages. Without either, tests are skipped.
 */
public final class Chromium implements AutoCloseable {
    /** Folder of the page's npm packages. */
    public static final Path PACKAGES =
            Path.of("../../webroot/node_modules").toAbsolutePath().normalize();

    private static final Path HEADLESS = Path.of("/usr/bin/chromium-headless-shell");

    private static final List<String> QUIET = List.of(
            "--no-sandbox",
            "--disable-quic",
            "--no-first-run",
            "--disable-background-networking",
            "--disable-component-update",
            "--disable-sync");

    private static Chromium shared;

    private final Playwright playwright;
    private final Browser browser;

    private Chromium(Playwright playwright, Browser browser) {
        this.playwright = playwright;
        this.browser = browser;
    }

    /** The browser of this JVM, which draws WebGL in software. Playwright's driver closes it when the JVM ends. */
    public static synchronized Chromium shared() {
        if (shared == null) {
            shared = start("--disable-gpu", "--enable-unsafe-swiftshader");
        }
        return shared;
    }

    /** Starts another one, which has no WebGL at all. */
    public static Chromium withoutWebGl() {
        return start("--disable-gpu", "--disable-software-rasterizer");
    }

    private static Chromium start(String... more) {
        Path program = Optional.ofNullable(System.getenv("LAKE_CHROMIUM"))
                .map(Path::of)
                .orElse(Files.exists(HEADLESS) ? HEADLESS : Path.of("/usr/bin/chromium"));
        Assumptions.assumeTrue(
                Files.isExecutable(program), () -> "no Chromium at " + program + " (LAKE_CHROMIUM names another)");
        Path core = PACKAGES.resolve("playwright-core");
        Assumptions.assumeTrue(Files.isDirectory(core), () -> "no " + core + " (npm ci in webroot brings it)");
        Assumptions.assumeTrue(
                Chromium.class.getResource("/META-INF/webroot/index.html") != null,
                "the page is not built in (-Dweb.skip)");
        System.setProperty("playwright.cli.dir", driver(core).toString());
        var playwright = Playwright.create(
                new Playwright.CreateOptions().setEnv(Map.of("PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD", "1")));
        List<String> arguments = new ArrayList<>(QUIET);
        arguments.addAll(List.of(more));
        var options = new BrowserType.LaunchOptions()
                .setExecutablePath(program)
                .setArgs(arguments)
                .setTimeout(Await.BROWSER_GUARD.toMillis());
        return new Chromium(playwright, playwright.chromium().launch(options));
    }

    /** The folder in which Playwright looks for its driver: links to the system's Node and to the package. */
    private static Path driver(Path core) {
        try {
            Path folder = Files.createDirectories(TestHome.ofThisJvm().resolve("browser-driver"));
            link(folder.resolve("node"), node());
            link(folder.resolve("package"), core);
            return folder;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void link(Path at, Path to) throws IOException {
        Files.deleteIfExists(at);
        Files.createSymbolicLink(at, to);
    }

    private static Path node() {
        Optional<Path> node = Stream.of(
                        Optional.ofNullable(System.getenv("PATH")).orElse("").split(File.pathSeparator))
                .map(folder -> Path.of(folder, "node"))
                .filter(Files::isExecutable)
                .findFirst();
        Assumptions.assumeTrue(node.isPresent(), "no node on the PATH");
        return node.orElseThrow();
    }

    /** Opens a tab on the lake at this address. */
    public BrowserSession open(String lake, Screen screen) {
        return new BrowserSession(browser, lake, screen);
    }

    @Override
    public void close() {
        playwright.close();
    }
}
