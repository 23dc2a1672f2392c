package datapunk.lake.ingest.statement;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.ingest.StatementApi;
import datapunk.lake.bus.ingest.StatementApi.PreviewStatement;
import datapunk.lake.bus.ingest.StatementApi.StatementPreview;
import datapunk.lake.bus.store.RereadApi;
import datapunk.lake.bus.store.StoreWriteApi.InputPath;
import datapunk.lake.formats.ReadOptions;
import datapunk.lake.ingest.source.InputFile;
import datapunk.lake.ingest.source.InputSource;
import datapunk.lake.ingest.source.WalkFunction;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.io.IOException;
import java.util.List;

/** Answers {@link StatementApi#PREVIEW} from the original file, so that the lake stores no rows of a table that it has not read. */
public final class StatementVerticle extends VerticleBase {
    private final Bus bus;
    private final InputSource source;
    private final WalkFunction walkFunction;

    /** The verticle. */
    public StatementVerticle(Bus bus, InputSource source, WalkFunction walkFunction) {
        this.bus = bus;
        this.source = source;
        this.walkFunction = walkFunction;
    }

    @Override
    public Future<?> start() {
        bus.answer(StatementApi.PREVIEW, this::preview);
        return Future.succeededFuture();
    }

    private Future<StatementPreview> preview(PreviewStatement asked) {
        ReadOptions options;
        try {
            options = ReadOptions.parse(asked.options());
        } catch (IllegalArgumentException e) {
            throw Fault.user("option-invalid", String.valueOf(e.getMessage())).exception();
        }
        return bus.ask(RereadApi.LIST_INPUTS, new RereadApi.ShowFile(asked.owner(), asked.id(), asked.path()))
                .compose(found -> vertx.executeBlocking(
                        () -> read(findInput(found.inputs(), asked.path()), asked.path(), options), false));
    }

    private static InputPath findInput(List<InputPath> inputs, String path) {
        return inputs.stream()
                .filter(input -> path.equals(input.name()) || path.startsWith(input.name() + "!/"))
                .findFirst()
                .orElseThrow(
                        () -> Fault.user("import-unknown", "There is no such import, or it has no file with that path.")
                                .exception());
    }

    private StatementPreview read(InputPath input, String path, ReadOptions options) {
        try (var copy = source.fetch(input, _ -> {})) {
            return new PreviewVisitor(path, options).read(new InputFile(input, walkFunction).at(copy.path()));
        } catch (IOException _) {
            throw Fault.user("originals-missing", "The lake no longer has this file. Import it again.")
                    .exception();
        }
    }
}
