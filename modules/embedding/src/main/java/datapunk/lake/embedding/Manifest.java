package datapunk.lake.embedding;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** What a model's {@code manifest.json} says. */
record Manifest(
        HashedFile model,
        HashedFile tokenizer,
        int dimensions,
        Pooling pooling,
        String queryPrefix,
        String documentPrefix,
        int maxTokens,
        List<String> languages) {

    /** A file's name, and its SHA-256 in lower-case hexadecimal. */
    record HashedFile(String name, String sha256) {}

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
                queryPrefix + documentPrefix);
        return Sha256.of(ByteBuffer.wrap(definition.getBytes(StandardCharsets.UTF_8)))
                .substring(0, 16);
    }
}
