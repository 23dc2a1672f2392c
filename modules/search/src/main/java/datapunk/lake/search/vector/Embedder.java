package datapunk.lake.search.vector;

import datapunk.lake.bus.search.SearchStatus.State;
import datapunk.lake.embedding.EmbeddingModel;
import datapunk.lake.embedding.ModelException;
import datapunk.lake.embedding.PublishedModel;
import datapunk.lake.embedding.SimilarityFloor;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/** The model of this process, and whether it works. Thread-safe. */
public final class Embedder implements AutoCloseable {
    private static final Logger LOG = Logger.getLogger(Embedder.class.getName());

    /** After a failure to load, such as on a full disk, the next attempt waits this long. */
    private static final Duration RETRY = Duration.ofMinutes(5);

    private final @Nullable EmbeddingModel model;
    private final boolean isEnabled;
    private volatile String problem;
    private volatile long failedAt;
    private volatile boolean hasWorked;
    private volatile boolean wasTried;
    private volatile float floor = Float.NaN;

    private Embedder(@Nullable EmbeddingModel model, boolean isEnabled, String problem) {
        this.model = model;
        this.isEnabled = isEnabled;
        this.problem = problem;
    }

    /** Opens a model without loading it. If that fails, the embedder is unavailable. */
    public static Embedder of(Supplier<EmbeddingModel> opener) {
        try {
            return new Embedder(opener.get(), true, "");
        } catch (ModelException e) {
            return new Embedder(null, true, logged(e));
        }
    }

    /** An embedder that the settings have turned off. */
    public static Embedder disabled() {
        return new Embedder(null, false, "");
    }

    /** The state for an account with this switch. */
    public State state(boolean isSwitchedOn) {
        if (!isEnabled) {
            return State.DISABLED;
        }
        if (!isSwitchedOn) {
            return State.OFF;
        }
        return problem.isEmpty() ? State.ON : State.UNAVAILABLE;
    }

    /** Why it is unavailable, or empty. */
    public String problem() {
        return problem;
    }

    /** Returns sentences to append if the multilingual model must be added, or nothing. They name no path. */
    public String findAdvice() {
        return problem.endsWith(PublishedModel.adviseAdding())
                ? " The multilingual model is missing or damaged. " + PublishedModel.adviseAdding()
                : "";
    }

    /** See {@link EmbeddingModel#id}; empty without a model. */
    public String id() {
        return model == null ? "" : model.id();
    }

    /** See {@link EmbeddingModel#name}; empty without a model. */
    public String name() {
        return model == null ? "" : model.name();
    }

    /** The length of a vector; zero without a model. */
    public int dimensions() {
        return model == null ? 0 : model.dimensions();
    }

    /** See {@link EmbeddingModel#languages}. */
    public List<String> languages() {
        return model == null ? List.of() : model.languages();
    }

    /** See {@link EmbeddingModel#isPublished}. */
    public boolean isPublished() {
        return model != null && model.isPublished();
    }

    /** Whether a call would have to wait for seconds, because the multilingual model is still being loaded. */
    public boolean isLoading() {
        return isPublished() && !wasTried;
    }

    /** Whether the model works. Loads it if necessary. */
    public boolean check() {
        return (hasWorked && problem.isEmpty()) || document("").isPresent();
    }

    /** The vector of a stored text, unless the model is unavailable. */
    public Optional<float[]> document(String text) {
        return embed(loaded -> loaded.embedDocument(text));
    }

    /** The vector of a query, unless the model is unavailable. */
    public Optional<float[]> query(String text) {
        return embed(loaded -> loaded.embedQuery(text));
    }

    /** See {@link SimilarityFloor}; 0 while the model is unavailable. */
    public float similarityFloor() {
        if (Float.isNaN(floor) && !isPublished()) {
            floor = embed(SimilarityFloor::of).orElse(Float.NaN);
        }
        return Float.isNaN(floor) ? 0 : floor;
    }

    private <T> Optional<T> embed(Function<EmbeddingModel, T> call) {
        if (model == null || (!problem.isEmpty() && System.nanoTime() - failedAt < RETRY.toNanos())) {
            return Optional.empty();
        }
        try {
            T result = call.apply(model);
            hasWorked = true;
            problem = "";
            return Optional.of(result);
        } catch (ModelException e) {
            failedAt = System.nanoTime();
            problem = logged(e);
            return Optional.empty();
        } finally {
            wasTried = true;
        }
    }

    private static String logged(ModelException failure) {
        String message = String.valueOf(failure.getMessage());
        LOG.warning("event=search-model-unavailable " + message);
        return message;
    }

    @Override
    public void close() {
        if (model != null) {
            model.close();
        }
    }
}
