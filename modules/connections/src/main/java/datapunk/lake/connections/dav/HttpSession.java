package datapunk.lake.connections.dav;

import datapunk.lake.connections.source.AccountHttpClient;
import datapunk.lake.connections.source.RemoteAccount;
import datapunk.lake.connections.source.SyncFailure;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import org.apache.hc.client5.http.classic.methods.HttpUriRequestBase;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.psl.PublicSuffixMatcherLoader;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.ContentType;
import org.apache.hc.core5.http.io.entity.StringEntity;

/** The requests of one test or sync. It follows redirects itself, so that every step obeys the rules of the account. */
final class HttpSession implements AutoCloseable {
    static final Duration TEST_LIMIT = Duration.ofSeconds(90);
    static final Duration SYNC_LIMIT = Duration.ofMinutes(30);
    private static final int MAX_REDIRECTS = 5;
    private static final int MAX_MEGABYTES = 200;
    private static final Pattern UNESCAPED =
            Pattern.compile("[ \"<>\\\\^`{|}]|%(?!\\p{XDigit}{2})|(?<!//)\\[|](?![:/])");

    /** For a published calendar, Microsoft sends an agent that does not look like a browser to an error page. */
    private static final Pattern OUTLOOK_CALENDAR =
            Pattern.compile("(?i)https?://(outlook\\.(office365|office|live)\\.com[:/]|[^/]+/owa/+calendar/)");

    private static final String BROWSER_AGENT = "Mozilla/5.0 (X11; Linux x86_64) Chrome/139.0.0.0 Datapunk-Lake";

    private final RemoteAccount account;
    private final CloseableHttpClient client;
    private final long deadline;

    /** Reads a successful response, which came from this URL. */
    interface BodyReader<T> {
        T read(URI url, InputStream body) throws IOException;
    }

    HttpSession(RemoteAccount account, Duration limit) throws IOException {
        this.account = account;
        this.deadline = System.nanoTime() + limit.toNanos();
        this.client = AccountHttpClient.create(account);
    }

    /** Resolves a link, also one in which the server has not escaped everything. */
    static URI resolve(URI base, String link) throws BadResponseException {
        try {
            URI url = base.resolve(new URI(UNESCAPED
                    .matcher(link)
                    .replaceAll(found -> "%%%02X".formatted((int) found.group().charAt(0)))));
            if (url.getHost() == null
                    || url.getPort() > 65_535
                    || !url.toString().matches("https?://[^@/]+(/.{0,4000})?")) {
                throw new BadResponseException("The server refers to an address that cannot be used.");
            }
            return URI.create(url.toASCIIString());
        } catch (URISyntaxException _) {
            throw new BadResponseException("The server refers to an invalid address.");
        }
    }

    /** The password goes to the server that the user named and, with TLS, to the other hosts of its registered domain. */
    static boolean sharesPassword(URI named, URI url) {
        String host = url.getHost().toLowerCase(Locale.ROOT);
        boolean isEncrypted = url.getScheme().equals("https");
        if (host.equalsIgnoreCase(named.getHost())) {
            return isEncrypted || url.getPort() == named.getPort();
        }
        var suffixes = PublicSuffixMatcherLoader.getDefault();
        String domain = host.matches(".*\\.[a-z][\\w-]*") ? suffixes.getDomainRoot(host) : null;
        return isEncrypted
                && domain != null
                && domain.contains(".")
                && domain.equals(suffixes.getDomainRoot(named.getHost()));
    }

    void download(URI url, Path file) throws IOException {
        try (OutputStream out = Files.newOutputStream(file)) {
            send("GET", url, 0, "", (_, body) -> body.transferTo(out));
        }
    }

    <T> T send(String method, URI first, int depth, String xml, BodyReader<T> reader) throws IOException {
        URI url = first;
        for (int redirects = 0; redirects <= MAX_REDIRECTS; redirects++) {
            HttpUriRequestBase request = createRequest(method, url, depth, xml);
            var ended = new CompletableFuture<Boolean>();
            var _ = ended.completeOnTimeout(true, deadline - System.nanoTime(), TimeUnit.NANOSECONDS)
                    .thenRun(request::cancel);
            try {
                ClassicHttpResponse response = client.executeOpen(null, request, null);
                if (response.getCode() / 100 != 3 || !response.containsHeader("Location")) {
                    return reader.read(url, openBody(url, response));
                }
                url = resolve(url, readHeader(response, "Location"));
            } catch (IOException | IllegalStateException e) {
                if (ended.isDone()) {
                    throw SyncFailure.SERVER_UNREACHABLE.because("The server took too long to respond.");
                }
                throw e;
            } finally {
                ended.complete(true); // This drops an unread body, whereas closing the response would read all of it.
            }
        }
        throw new BadResponseException("The server redirects more than " + MAX_REDIRECTS + " times.");
    }

    private HttpUriRequestBase createRequest(String method, URI url, int depth, String xml) {
        if (!url.getScheme().equals("https")) {
            account.requireUnencryptedAllowed();
        }
        var request = new HttpUriRequestBase(method, URI.create(url.toASCIIString()));
        if (OUTLOOK_CALENDAR.matcher(url.toString()).lookingAt()) {
            request.setHeader("User-Agent", BROWSER_AGENT);
        }
        request.setHeader("Accept", "*/*");
        request.setHeader("Accept-Encoding", "gzip");
        String secret = account.settings().user() + ":" + account.settings().password();
        if (!secret.equals(":") && sharesPassword(account.url(), url)) {
            byte[] bytes = secret.getBytes(StandardCharsets.UTF_8);
            request.setHeader("Authorization", "Basic " + Base64.getEncoder().encodeToString(bytes));
        }
        if (!xml.isEmpty()) {
            request.setHeader("Depth", depth);
            request.setEntity(
                    new StringEntity("<?xml version=\"1.0\" encoding=\"utf-8\"?>" + xml, ContentType.APPLICATION_XML));
        }
        return request;
    }

    private InputStream openBody(URI url, ClassicHttpResponse response) throws IOException {
        int status = response.getCode();
        if (status == 401 && !sharesPassword(account.url(), url)) {
            throw SyncFailure.SERVER_FAILED.because("The server refers to " + url.getAuthority()
                    + ", which was not given your password. If you trust it, use its address instead.");
        } else if (status == 401 && account.settings().password().isEmpty()) {
            throw SyncFailure.SIGN_IN_FAILED.because(
                    "The server asks for a password. Check that the address is still valid, or add a user name and password.");
        } else if (status == 401) {
            boolean wantsDigest = readHeader(response, "WWW-Authenticate").startsWith("Digest");
            throw SyncFailure.SIGN_IN_REFUSED.because(
                    wantsDigest
                            ? "The server asks for Digest authentication, but only Basic is supported."
                            : "The server refused the user name or password. You may need an app password.");
        } else if (status == 429 || status == 503) {
            throw new BadResponseException(status).toFailure(); // A busy server gets no further requests.
        } else if (status != 200 && status != 207) {
            throw new BadResponseException(status);
        }
        InputStream body = response.getEntity().getContent();
        boolean isCompressed = readHeader(response, "Content-Encoding").equalsIgnoreCase("gzip");
        return new LimitedStream(isCompressed ? new GZIPInputStream(body) : body, MAX_MEGABYTES);
    }

    private static String readHeader(ClassicHttpResponse response, String name) {
        return response.containsHeader(name) ? response.getFirstHeader(name).getValue() : "";
    }

    @Override
    public void close() throws IOException {
        client.close();
    }
}
