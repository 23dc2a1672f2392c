package datapunk.lake.ingest.transform;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.ingest.IngestApi;
import datapunk.lake.bus.ingest.IngestApi.FoundSecrets;
import datapunk.lake.bus.ingest.IngestApi.TextRange;
import datapunk.lake.bus.ingest.IngestApi.TitledText;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.util.List;

/** Answers {@link IngestApi#FIND_SECRETS} with the rules that mask imported records. */
public final class SecretVerticle extends VerticleBase {
    private final Bus bus;
    private final boolean enabled;

    /** Finds nothing unless masking is enabled. */
    public SecretVerticle(Bus bus, boolean enabled) {
        this.bus = bus;
        this.enabled = enabled;
    }

    @Override
    public Future<?> start() {
        bus.answer(
                IngestApi.FIND_SECRETS,
                request -> vertx.executeBlocking(
                        () -> new FoundSecrets(request.texts().stream()
                                .map(text -> enabled ? find(text) : List.<TextRange>of())
                                .toList()),
                        false));
        return Future.succeededFuture();
    }

    /** The secrets in a text. */
    public static List<TextRange> find(TitledText titled) {
        String text = titled.text();
        var masks = new Masks();
        if (SecretMask.isSecretUnder(titled.title(), text.strip())) {
            masks.add(0, text.length());
        } else if (!SecretHints.excludeSecrets(text, false)) {
            if (text.startsWith("{") || text.startsWith("[")) {
                SecretJson.mask(text, masks);
            }
            SecretMask.text(text, 0, text.length(), masks);
        }
        return masks.ranges();
    }
}
