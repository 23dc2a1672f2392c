package datapunk.lake.web.page;

import datapunk.lake.model.program.CommandName;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.FileSystemAccess;
import io.vertx.ext.web.handler.StaticHandler;

/**
 * Serves the page from the class path. Browsers may keep files with a hash in their name for ever and ask again for all
 * others. Addresses that a person may have bookmarked return the page itself.
 */
public final class PageRoutes {
    /** Folder of the page in the jar; not {@code webroot}, which Vert.x would look for in the working directory. */
    public static final String ROOT = "META-INF/webroot";

    /** The licences of the Java libraries. */
    private static final String LIBRARIES = "META-INF/licences.json";

    private static final String WITHOUT_PAGE = """
            <!doctype html><html lang="en"><meta charset="utf-8"><title>Datapunk Lake</title>
            <body style="font-family:sans-serif;max-width:40em;margin:4em auto">
            <h1>The server is running, but was built without the web interface</h1>
            <p>To include it, build with <code>mvn package</code> (without <code>-Dweb.skip</code>).
            The <a href="/api/openapi.yaml">API</a> is available.</p></body></html>
            """;

    /** The tag from which the page takes the command for its hints. */
    private static final String COMMAND_TAG = "<meta name=\"lake-command\" content=\"%s\"";

    private final String root;
    private final boolean pageExists;

    /** Serves the page in this folder of the class path. */
    public PageRoutes(String root) {
        this.root = root;
        this.pageExists = PageRoutes.class.getClassLoader().getResource(root + "/index.html") != null;
    }

    /** Adds the routes; call it after all others. */
    public void add(Router router) {
        if (!pageExists) {
            router.get("/*").handler(this::withoutPage);
            return;
        }
        router.routeWithRegex(HttpMethod.GET, ".*").handler(this::caching);
        router.routeWithRegex(HttpMethod.GET, "/licences/java\\.json").handler(PageRoutes::libraries);
        router.routeWithRegex(HttpMethod.HEAD, ".*").handler(this::caching);
        router.routeWithRegex(HttpMethod.GET, "/(index\\.html)?").handler(this::index);
        router.route("/*")
                .handler(StaticHandler.create(FileSystemAccess.RELATIVE, root)
                        .setCachingEnabled(false)
                        .setDirectoryListing(false)
                        .setIncludeHidden(false)
                        .setDefaultContentEncoding("UTF-8"));
        router.get("/*").handler(this::bookmarked);
    }

    /** They are not in the folder of the page, because only the module that makes the jar knows all libraries. */
    private static void libraries(RoutingContext ctx) {
        ctx.response()
                .putHeader(HttpHeaders.CONTENT_TYPE, "application/json")
                .sendFile(LIBRARIES)
                .onFailure(missing -> ctx.fail(404));
    }

    private void caching(RoutingContext ctx) {
        String path = ctx.normalizedPath();
        ctx.response().putHeader(HttpHeaders.CACHE_CONTROL, cacheControl(path));
        if (path.startsWith("/basemap/")) {
            ctx.response().putHeader(HttpHeaders.CONTENT_ENCODING, HttpHeaders.IDENTITY);
        }
        ctx.next();
    }

    static String cacheControl(String path) {
        if (path.startsWith("/assets/")) {
            return "public, max-age=31536000, immutable";
        }
        return path.startsWith("/basemap/") ? "public, max-age=86400" : "no-cache";
    }

    private void bookmarked(RoutingContext ctx) {
        if (!isView(ctx.normalizedPath(), String.valueOf(ctx.request().getHeader(HttpHeaders.ACCEPT)))) {
            ctx.response().headers().remove(HttpHeaders.CACHE_CONTROL).remove(HttpHeaders.CONTENT_ENCODING);
            ctx.fail(404);
            return;
        }
        index(ctx);
    }

    private void index(RoutingContext ctx) {
        ctx.vertx()
                .fileSystem()
                .readFile(root + "/index.html")
                .compose(html -> ctx.response()
                        .putHeader(HttpHeaders.CONTENT_TYPE, "text/html; charset=utf-8")
                        .end(withCommand(html.toString(), CommandName.withoutDirectories())))
                .onFailure(ctx::fail);
    }

    /** The page with this command in place of the default one. */
    static String withCommand(String html, String command) {
        String escaped = command.replace("&", "&amp;")
                .replace("\"", "&quot;")
                .replace("<", "&lt;")
                .replace(">", "&gt;");
        return html.replace(COMMAND_TAG.formatted("./lake"), COMMAND_TAG.formatted(escaped));
    }

    /** Whether a path may be a view of the page, not a missing file. */
    static boolean isView(String path, String accept) {
        return accept.contains("text/html")
                && !path.matches("/(api|assets|basemap|health)(/.*)?|/(ws|metrics)")
                && path.lastIndexOf('.') < path.lastIndexOf('/');
    }

    private void withoutPage(RoutingContext ctx) {
        if (!ctx.normalizedPath().equals("/")
                && !isView(ctx.normalizedPath(), String.valueOf(ctx.request().getHeader(HttpHeaders.ACCEPT)))) {
            ctx.fail(404);
            return;
        }
        ctx.response()
                .putHeader(HttpHeaders.CONTENT_TYPE, "text/html; charset=utf-8")
                .putHeader(HttpHeaders.CACHE_CONTROL, "no-store")
                .end(WITHOUT_PAGE);
    }
}
