package datapunk.lake.ingest;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.ingest.IngestApi;
import datapunk.lake.bus.ingest.IngestApi.FoundSecrets;
import datapunk.lake.bus.ingest.IngestApi.TextRange;
import datapunk.lake.ingest.transform.SecretFilter;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.util.List;
import java.util.function.Function;

/** Answers the calls that find and mask secrets, with the rules that mask imported records. */
final class SecretVerticle extends VerticleBase {
    private final Bus bus;
    private final boolean enabled;

    /** Finds nothing unless masking is enabled. */
    SecretVerticle(Bus bus, boolean enabled) {
        this.bus = bus;
        this.enabled = enabled;
    }

    private IngestApi.MaskedTexts mask(IngestApi.FindSecrets request, Function<IngestApi.TitledText, String> rules) {
        return new IngestApi.MaskedTexts(
                request.texts().stream()
                        .map(text -> enabled ? rules.apply(text) : text.text())
                        .toList(),
                SecretFilter.version(enabled));
    }

    @Override
    public Future<?> start() {
        bus.answer(
                IngestApi.FIND_SECRETS,
                request -> vertx.executeBlocking(
                        () -> new FoundSecrets(request.texts().stream()
                                .map(text -> enabled ? SecretFilter.find(text) : List.<TextRange>of())
                                .toList()),
                        false));
        bus.answer(IngestApi.MASK, request -> vertx.executeBlocking(() -> mask(request, SecretFilter::mask), false));
        bus.answer(
                IngestApi.MASK_NOTES,
                request -> vertx.executeBlocking(() -> mask(request, SecretFilter::maskNote), false));
        return Future.succeededFuture();
    }
}
