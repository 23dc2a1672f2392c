package datapunk.lake.embedding;

import datapunk.lake.model.hash.Sha256;
import java.util.List;

/**
 * What a model's {@code manifest.json} says.
 *
 * @param centre texts whose mean is subtracted from every vector; only a {@link PublishedModel} has any
 */
record Manifest(
        HashedFile model,
        HashedFile tokenizer,
        int dimensions,
        Pooling pooling,
        String queryPrefix,
        String documentPrefix,
        int maxTokens,
        List<String> languages,
        List<String> centre) {

    /** A file's name, and its SHA-256 in lower-case hexadecimal. */
    record HashedFile(String name, String sha256) {}

    boolean isPublished() {
        return !centre.isEmpty();
    }

    /** A hash of everything that defines the vector space. Names and languages do not. */
    String id() {
        String definition = String.join(
                "\n",
                model.sha256(),
                tokenizer.sha256(),
                Integer.toString(dimensions),
                pooling.name(),
                Integer.toString(maxTokens),
                Integer.toString(queryPrefix.length()),
                queryPrefix + documentPrefix + String.join("\n", centre));
        return new Sha256().add(definition).hex().substring(0, 16);
    }
}
