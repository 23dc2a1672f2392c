package datapunk.lake.web;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.bus.alerts.AlertApi;
import datapunk.lake.bus.backup.BackupApi;
import datapunk.lake.bus.cache.CacheApi;
import datapunk.lake.bus.cluster.ClusterApi;
import datapunk.lake.bus.connections.ConnectionsApi;
import datapunk.lake.bus.connections.LlmApi;
import datapunk.lake.bus.connections.SecondFactorApi;
import datapunk.lake.bus.immich.ImmichApi;
import datapunk.lake.bus.indexes.IndexesApi;
import datapunk.lake.bus.ingest.FolderApi;
import datapunk.lake.bus.ingest.IngestApi;
import datapunk.lake.bus.ingest.StatementApi;
import datapunk.lake.bus.media.DocumentApi;
import datapunk.lake.bus.media.FaceApi;
import datapunk.lake.bus.media.MediaApi;
import datapunk.lake.bus.monitor.DiagnosticsApi;
import datapunk.lake.bus.monitor.MonitorApi;
import datapunk.lake.bus.search.AnswersApi;
import datapunk.lake.bus.search.BookingApi;
import datapunk.lake.bus.search.BrowseApi;
import datapunk.lake.bus.search.ImmichSearchApi;
import datapunk.lake.bus.search.ModelsApi;
import datapunk.lake.bus.search.PaymentApi;
import datapunk.lake.bus.search.PeopleApi;
import datapunk.lake.bus.search.QuotesApi;
import datapunk.lake.bus.search.SearchApi;
import datapunk.lake.bus.search.SearchIndexesApi;
import datapunk.lake.bus.search.SpendingApi;
import datapunk.lake.bus.store.KeyApi;
import datapunk.lake.bus.store.SessionApi;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.bus.store.account.AccountApi;
import datapunk.lake.bus.store.account.PurgeApi;
import datapunk.lake.bus.store.live.JournalApi;
import datapunk.lake.bus.store.live.WebhookApi;
import datapunk.lake.bus.store.oidc.IdentityApi;
import datapunk.lake.bus.store.place.PlaceNameApi;
import datapunk.lake.bus.store.removal.RemovalApi;
import datapunk.lake.bus.store.removal.SelectionApi;
import datapunk.lake.bus.store.removal.deletion.DeletionApi;
import datapunk.lake.bus.store.share.ZoneApi;
import datapunk.lake.bus.store.source.SourceApi;
import datapunk.lake.edge.EdgeConfig;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.ParameterizedType;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Pins responses while the bus replies with {@link Samples}. In the files, each request is followed by its distinct
 * responses and an empty line. The actual responses are written to {@code target}, to be reviewed and copied.
 */
class PinnedResponsesTest {
    private static final List<Class<?>> APIS = List.of(
            AccountApi.class,
            AlertApi.class,
            AnswersApi.class,
            BackupApi.class,
            BookingApi.class,
            BrowseApi.class,
            CacheApi.class,
            ClusterApi.class,
            ConnectionsApi.class,
            DeletionApi.class,
            DiagnosticsApi.class,
            DocumentApi.class,
            FaceApi.class,
            FolderApi.class,
            IdentityApi.class,
            ImmichApi.class,
            ImmichSearchApi.class,
            ModelsApi.class,
            IndexesApi.class,
            IngestApi.class,
            JournalApi.class,
            KeyApi.class,
            LlmApi.class,
            MediaApi.class,
            MonitorApi.class,
            PaymentApi.class,
            PeopleApi.class,
            PlaceNameApi.class,
            PurgeApi.class,
            QuotesApi.class,
            RemovalApi.class,
            SearchApi.class,
            SelectionApi.class,
            SecondFactorApi.class,
            SessionApi.class,
            SpendingApi.class,
            StatementApi.class,
            StoreApi.class,
            WebhookApi.class,
            SourceApi.class,
            ZoneApi.class);

    /** These would start background work. */
    private static final Set<Call<?, ?>> UNANSWERED = Set.of(WebhookApi.CLAIM);

    private volatile Samples samples = Samples.SPARSE;

    @ParameterizedTest
    @ValueSource(strings = {"responses.txt", "refused-bodies.txt"})
    void responsesStayTheSame(String file, @TempDir Path folder) throws IOException {
        List<String> expected = List.of(
                Files.readString(Path.of("src/test/resources", file)).strip().split("\n\n", -1));
        try (var rig = new WebRig(folder, false, 1 << 20, EdgeConfig.DIRECT, this::answerCalls)) {
            List<String> actual = expected.stream()
                    .map(pin -> replay(rig, pin.lines().findFirst().orElseThrow()))
                    .toList();
            Files.writeString(Path.of("target", file), String.join("\n\n", actual) + "\n");
            for (int i = 0; i < expected.size(); i++) {
                assertEquals(parse(expected.get(i)), parse(actual.get(i)), "See modules/web/target/" + file + ".");
            }
        }
    }

    /** Ignores only the order of fields. The length reveals a change in escaping. */
    private static List<?> parse(String pin) {
        return pin.lines()
                .map(line -> {
                    int start = line.indexOf('{');
                    return start < 0 || !Character.isDigit(line.charAt(0))
                            ? line
                            : List.of(
                                    line.substring(0, start),
                                    new JsonObject(line.substring(start)).getMap(),
                                    line.length());
                })
                .toList();
    }

    private String replay(WebRig rig, String request) {
        String[] parts = (request + " ").split(" ", 3);
        var lines = new LinkedHashSet<>(List.of(request));
        for (Samples next : Samples.values()) {
            samples = next;
            WebRig.Reply reply = rig.local(HttpMethod.valueOf(parts[0]), parts[1], Buffer.buffer(parts[2].strip()));
            lines.add(reply.status() + " " + reply.headers().get("Cache-Control") + " " + reply.body());
        }
        return String.join("\n", lines);
    }

    private void answerCalls(WebRig rig) {
        // The sample account is being deleted. If that work failed meanwhile, the response would name the problem.
        rig.bus.answer(
                SearchIndexesApi.PURGE, _ -> Promise.<PurgeApi.Remains>promise().future());
        APIS.stream()
                .flatMap(api -> Stream.of(api.getFields()))
                .filter(field -> field.getType() == Call.class)
                .forEach(field -> answer(rig.bus, field));
    }

    private void answer(Bus bus, Field field) {
        try {
            if (field.get(null) instanceof Call<?, ?> call && !UNANSWERED.contains(call)) {
                var result = ((ParameterizedType) field.getGenericType()).getActualTypeArguments()[1];
                bus.answer(
                        new Call<>(call.address(), call.deadline()),
                        _ -> Future.succeededFuture((BusMessage) samples.create(result, "")));
            }
        } catch (IllegalAccessException e) {
            throw new LinkageError("Cannot read " + field + ".", e);
        }
    }
}
