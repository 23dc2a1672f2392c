package datapunk.lake.embedding;

import java.util.List;

/**
 * Turns text into vectors of length 1. The native runtime and the weights are loaded on first use. Thread-safe; each
 * call uses one core and blocks. Text beyond the model's token limit is ignored.
 */
public interface EmbeddingModel extends AutoCloseable {

    /** The name shown to users. */
    String name();

    /** Identifies the vector space: it changes with the weights, the pooling, the prefixes or the token limit. */
    String id();

    /** The length of a vector. */
    int dimensions();

    /** ISO 639-1 codes of the languages that the model knows. */
    List<String> languages();

    /** Whether it is the {@link PublishedModel}, whose vectors are centred: unrelated texts have a similarity of 0. */
    boolean isPublished();

    /**
     * Embeds a stored text. The bundled model condenses a long one. Throws {@link ModelException} if the runtime or
     * the weights cannot be loaded.
     */
    float[] embedDocument(String text);

    /** Embeds every token of a stored text up to the limit, in the same space. The baseline for condensing. */
    float[] embedUncondensed(String text);

    /** Embeds a query. Throws like {@link #embedDocument}. */
    float[] embedQuery(String text);

    /** Waits for running calls and frees the weights. Later calls throw {@link ModelException}. */
    @Override
    void close();
}
