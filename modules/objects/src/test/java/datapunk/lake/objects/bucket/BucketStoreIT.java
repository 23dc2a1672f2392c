package datapunk.lake.objects.bucket;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.objects.LocalCopy;
import datapunk.lake.objects.ObjectStore;
import datapunk.lake.objects.ObjectStoreContract;
import datapunk.lake.objects.StoreException;
import datapunk.lake.objects.StoreException.Kind;
import datapunk.lake.objects.bucket.BucketAccess.Keys;
import datapunk.lake.testkit.BreakingProxy;
import datapunk.lake.testkit.SeaweedServer;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** The contract and the failures of a bucket, against SeaweedFS. */
@Tag("slow")
@Tag("integrity")
class BucketStoreIT extends ObjectStoreContract {
    private static final Keys KEYS = new Keys(SeaweedServer.ACCESS_KEY, SeaweedServer.SECRET_KEY, Optional.empty());

    @TempDir
    static Path home;

    @AutoClose
    private static SeaweedServer server;

    private BreakingProxy proxy;
    private String bucket;

    @BeforeAll
    static void start() throws IOException {
        server = new SeaweedServer(home);
    }

    @BeforeEach
    void createBucket() throws IOException {
        proxy = new BreakingProxy(server.port());
        bucket = server.createBucket();
    }

    @AfterEach
    void stopProxy() throws IOException {
        proxy.close();
    }

    @Override
    protected ObjectStore store() {
        return open("s3://" + bucket + "/lake", proxy.url(), KEYS, Optional.empty());
    }

    /** More than one page of a listing. */
    @Override
    protected int many() {
        return 1_005;
    }

    private static ObjectStore open(String text, String endpoint, Keys keys, Optional<Path> authority) {
        BucketUrl url = BucketUrl.parse(text);
        var access = new BucketAccess(Optional.of(URI.create(endpoint)), Optional.empty(), keys, authority);
        return new Buckets(Map.of(url.provider(), access), Map.of()).open(url);
    }

    private static void assertFails(Kind kind, String text, Executable work) {
        var failure = assertThrows(StoreException.class, work);
        assertTrue(failure.getMessage().contains(text), failure::getMessage);
        assertFalse(failure.getMessage().contains(SeaweedServer.SECRET_KEY));
        assertEquals(kind, failure.kind());
    }

    private void assertAllFail(ObjectStore store, Kind kind, String text) throws IOException {
        Path file = Files.writeString(folder.resolve("kept"), "x");
        assertFails(kind, text, () -> store.find("a"));
        assertFails(kind, text, () -> store.list(""));
        assertFails(kind, text, () -> store.open("a"));
        assertFails(kind, text, () -> store.move(file, "a", _ -> {}));
        assertTrue(Files.exists(file));
    }

    @Test
    void curlReadsWhatWeWriteAndWeReadWhatCurlWrites() throws IOException {
        ObjectStore store = store();
        put(store, "a b+ü%.zip", random(LARGE));
        Path copy = folder.resolve("copy");
        server.request(bucket + "/lake/a%20b%2B%C3%BC%25.zip", "-o", copy.toString());
        assertArrayEquals(random(LARGE), Files.readAllBytes(copy));
        server.request(bucket + "/lake/marker/", "-X", "PUT");
        server.request(bucket + "/lake/from%20curl%2B", "-T", copy.toString());
        assertEquals(List.of("a b+ü%.zip", "from curl+"), keys(store, ""));
        assertArrayEquals(random(LARGE), get(store, "from curl+"));
    }

    @Test
    void dotsInAKeyReachTheServerAndNameNoLocalFile() throws IOException {
        ObjectStore store = store();
        put(store, "x/a", random(1));
        try (var copy = LocalCopy.of(store, "x/a", folder.resolve("tmp"), _ -> {})) {
            assertTrue(copy.path().endsWith("object"));
        }
        try {
            store.find("x/../../outside");
        } catch (StoreException e) {
            assertEquals(Kind.REFUSED, e.kind(), "a server may forbid such keys");
        }
        assertTrue(proxy.requests().stream().anyMatch(head -> head.contains("/lake/x/../../outside ")));
    }

    @Test
    void aBrokenDownloadResumes() throws IOException {
        ObjectStore store = store();
        put(store, "a", random(3_000_000));
        proxy.breakResponsesAfter(400_000, () -> {});
        assertArrayEquals(random(3_000_000), get(store, "a"));
        assertTrue(proxy.breaks() >= 7);
    }

    @Test
    void aDownloadThatCannotResumeFailsAndLeavesNothing() throws IOException {
        ObjectStore store = store();
        put(store, "a", random(3_000_000));
        Path temporary = folder.resolve("tmp");
        proxy.breakResponsesAfter(400_000, () -> proxy.breakRequestsAfter(0));
        assertFails(Kind.UNAVAILABLE, "Cannot reach", () -> LocalCopy.of(store, "a", temporary, _ -> {}));
        proxy.repair();
        Path other = Files.write(folder.resolve("other"), new byte[3_000_000]);
        proxy.breakResponsesAfter(400_000, () -> server.request(bucket + "/lake/a", "-T", other.toString()));
        assertFails(Kind.REFUSED, "changed", () -> LocalCopy.of(store, "a", temporary, _ -> {}));
        try (var left = Files.list(temporary)) {
            assertEquals(List.of(), left.toList());
        }
    }

    @Test
    void aBrokenUploadLeavesNoObjectAndKeepsTheFile() throws IOException {
        ObjectStore store = store();
        Path file = Files.write(folder.resolve("large"), random(LARGE));
        assertFails(
                Kind.UNAVAILABLE,
                "Cannot reach",
                () -> store.move(file, "a", _ -> proxy.breakRequestsAfter(1_000_000)));
        assertTrue(proxy.requests().getLast().matches("(?s)DELETE \\S+uploadId=.*"), "the upload is aborted");
        assertEquals(List.of(), keys(store, ""));
        assertEquals(LARGE, Files.size(file));
    }

    @Test
    void wrongCredentialsAreNamed() throws IOException {
        for (Keys wrong : List.of(
                new Keys(KEYS.access(), "wrong", Optional.empty()),
                new Keys("wrong", KEYS.secret(), Optional.empty()))) {
            assertAllFail(
                    open("s3://" + bucket, proxy.url(), wrong, Optional.empty()),
                    Kind.REFUSED,
                    "rejected the credentials");
        }
    }

    @Test
    void aMissingBucketIsNoMissingObject() {
        ObjectStore store = open("s3://no-such-bucket", proxy.url(), KEYS, Optional.empty());
        String text = "The bucket s3://no-such-bucket does not exist";
        assertFails(Kind.REFUSED, text, () -> store.find("a"));
        assertFails(Kind.REFUSED, text, () -> store.list(""));
    }

    @Test
    void aServerThatIsDownIsUnavailable() throws IOException {
        ObjectStore store = store();
        proxy.close();
        assertAllFail(store, Kind.UNAVAILABLE, "Cannot reach " + proxy.url());
    }

    @Test
    void tlsNeedsATrustedCertificate() throws IOException {
        String endpoint = "https://127.0.0.1:" + server.tlsPort();
        assertAllFail(open("s3://" + bucket, endpoint, KEYS, Optional.empty()), Kind.REFUSED, "lake.s3.ca");
        ObjectStore trusted = open("s3://" + bucket, endpoint, KEYS, Optional.of(server.certificate()));
        put(trusted, "a", random(LARGE));
        assertArrayEquals(random(LARGE), get(trusted, "a"));
    }

    /** Google's XML API has none of Amazon's checksum headers, chunked signing or multi-object deletion. */
    @Test
    void requestsForGoogleUseOnlyWhatItDocuments() throws IOException {
        ObjectStore store = open("gs://" + bucket, proxy.url(), KEYS, Optional.empty());
        put(store, "small", random(1));
        put(store, "large", random(LARGE));
        assertArrayEquals(random(1), get(store, "small"));
        store.delete("small");
        assertEquals(List.of("large"), keys(store, ""));
        assertEquals(9, proxy.requests().size());
        for (String request : proxy.requests()) {
            String head = request.toLowerCase(Locale.ROOT);
            assertTrue(head.contains("/auto/s3/aws4_request"), head);
            assertEquals(head.startsWith("put "), head.contains("\ncontent-md5: "), head);
            assertEquals(head.matches("(?s)(put|post) .*"), head.contains("\ncontent-length: "), head);
            assertFalse(head.contains("chunked") || head.contains("streaming-") || head.contains("?delete"), head);
            head.lines()
                    .filter(line -> line.startsWith("x-amz-"))
                    .forEach(line -> assertTrue(line.matches("x-amz-(date|content-sha256): .*"), line));
        }
    }
}
