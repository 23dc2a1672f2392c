package datapunk.lake.embedding;

import datapunk.lake.model.hash.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

/** A folder in {@code data/models}, as a user would make it. */
record ModelFolder(Path data, String name) {

    /** A folder with the files of e5-small-v2, and no manifest yet. */
    static ModelFolder e5(Path data) throws IOException {
        ModelFolder folder = new ModelFolder(data, "e5-small-v2");
        folder.copy("/e5-small-v2-q.onnx", "model.onnx");
        folder.copy("/e5-small-v2-q-tokenizer.json", "tokenizer.json");
        return folder;
    }

    Path file(String file) throws IOException {
        return Files.createDirectories(data.resolve("models").resolve(name)).resolve(file);
    }

    void copy(String resource, String file) throws IOException {
        try (InputStream in = Objects.requireNonNull(ModelFolder.class.getResourceAsStream(resource))) {
            Files.copy(in, file(file));
        }
    }

    /** A valid manifest for the files as they are now. */
    String manifest() throws IOException {
        return """
                {
                  "model_sha256": "%s",
                  "tokenizer_sha256": "%s",
                  "dimensions": 384,
                  "pooling": "mean",
                  "query_prefix": "query: ",
                  "document_prefix": "passage: ",
                  "max_tokens": 512,
                  "languages": ["en"]
                }
                """.formatted(hash("model.onnx"), hash("tokenizer.json"));
    }

    EmbeddingModel open(String manifest) throws IOException {
        Files.writeString(file("manifest.json"), manifest);
        return EmbeddingModels.open(data, name);
    }

    private String hash(String file) throws IOException {
        return new Sha256().add(file(file)).hex();
    }
}
