package datapunk.lake.mcp.tool;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.cache.AskSince;
import datapunk.lake.bus.cache.CacheApi;
import datapunk.lake.bus.store.Answer;
import datapunk.lake.bus.store.LifePart;
import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.Question;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Owner;
import datapunk.lake.model.kind.KindGroup;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.zip.GZIPInputStream;

/** One caller's access to the lake: the account, and the kinds of data that the caller may read. Queries block. */
public record LakeView(Bus bus, Owner owner, Set<KindGroup> allowed) {
    private static final int PAGE = 10_000;

    boolean allows(KindGroup group) {
        return allowed.contains(group);
    }

    /** Whether records with this kind code may be read. An unknown kind may not. */
    boolean allowsKind(String code) {
        return ObservationKind.of(code).map(KindGroup::of).filter(this::allows).isPresent();
    }

    List<String> allowedCodes() {
        return allowed.stream().sorted().map(KindGroup::code).toList();
    }

    RuntimeException forbidden(String what) {
        return Fault.user(
                        "api-key-forbidden",
                        "This API key may not read " + what + ". It may read: " + String.join(", ", allowedCodes())
                                + ". The user can create a key with more kinds of data.")
                .exception();
    }

    /** The unfiltered response to a query, through the cache. */
    JsonObject query(Question question) {
        Answer answer =
                bus.ask(CacheApi.ANSWER, new AskSince(question, 0)).await().answer();
        if (!answer.gzip()) {
            return answer.body().buffer().toJsonObject();
        }
        try (var unpacked =
                new GZIPInputStream(new ByteArrayInputStream(answer.body().copy()))) {
            return Buffer.buffer(unpacked.readAllBytes()).toJsonObject();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** All pages of a list of the timeline. */
    List<JsonObject> list(LifePart part, Period period) {
        var all = new ArrayList<JsonObject>();
        Optional<String> after = Optional.empty();
        do {
            JsonObject page = query(new Question.Life(owner, part, period, PAGE, after));
            all.addAll(Results.objects(page, part.code()));
            after = Optional.ofNullable(page.getString("next"));
        } while (after.isPresent());
        return all;
    }
}
