package datapunk.lake.embedding;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The mistakes that a user can make when adding a model. */
class ModelFolderTest {
    private final Path data;
    private final ModelFolder folder;

    ModelFolderTest(@TempDir Path data) throws IOException {
        this.data = data;
        folder = new ModelFolder(data, "mine");
        Files.writeString(folder.file("model.onnx"), "<html>Not found</html>");
        Files.writeString(folder.file("tokenizer.json"), "{}");
    }

    private static void assertFails(String expected, Executable action) {
        String message = assertThrows(ModelException.class, action).getMessage();
        assertTrue(String.valueOf(message).contains(expected), message);
        assertFalse(String.valueOf(message).matches("(?s).*\\p{Cc}.*"), message);
    }

    private void assertFailsOnUse(String expected, String manifest) throws IOException {
        try (EmbeddingModel model = folder.open(manifest)) {
            assertFails(expected, () -> model.embedDocument("word ".repeat(600)));
        }
    }

    private void use(String resource, String file) throws IOException {
        Files.delete(folder.file(file));
        folder.copy(resource, file);
    }

    @Test
    void openingReadsOnlyTheManifest() throws IOException {
        try (EmbeddingModel model = folder.open(folder.manifest().replace("[\"en\"]", "[\"de\", \"fr\"]"))) {
            assertEquals("mine", model.name());
            assertEquals(List.of("de", "fr"), model.languages());
        }
    }

    @Test
    void theIdChangesWithEverythingThatChangesVectors() throws IOException {
        String manifest = folder.manifest();
        String id = folder.open(manifest).id();
        assertEquals(id, folder.open(manifest.replace("\"en\"", "\"de\"")).id());
        Set<String> ids = new HashSet<>(Set.of(id));
        for (String changed : List.of(
                manifest.replace("mean", "cls"),
                manifest.replace("query: ", "q: "),
                manifest.replace("passage: ", ""),
                manifest.replace(": 512", ": 128"),
                manifest.replaceFirst("(model_sha256\": \")\\w+", "$1" + "0".repeat(64)),
                manifest.replaceFirst("(tokenizer_sha256\": \")\\w+", "$1" + "0".repeat(64)))) {
            assertTrue(ids.add(folder.open(changed).id()), changed);
        }
    }

    @Test
    void aWrongNameListsTheChoices() {
        assertFails("There is no model \"other\" in", () -> EmbeddingModels.open(data, "other"));
        assertFails("Choose one of \"mine\"", () -> EmbeddingModels.open(data, "other"));
        assertFails("Add its folder there", () -> EmbeddingModels.open(data.resolve("new"), "other"));
        for (String name : List.of("..", "../mine", "/mine", "a\0b", "a\u001b[2J", " ")) {
            assertFails("Invalid model name", () -> EmbeddingModels.open(data, name));
        }
    }

    @Test
    void aMissingFileIsNamed() throws IOException {
        assertFails("manifest.json: no such file", () -> EmbeddingModels.open(data, "mine"));
        String manifest = folder.manifest();
        Files.delete(folder.file("model.onnx"));
        assertFails("model.onnx: no such file", () -> folder.open(manifest));
        Files.createDirectory(folder.file("model.onnx"));
        assertFails("model.onnx: it is not a regular file", () -> folder.open(manifest));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            "mean"            | "max"                     | "pooling" is "max". It must be "mean" or "cls"
            "pooling"         | "poolling"                | unknown field "poolling"
            "pooling": "mean",| ''                        | "pooling" is missing
            "pooling"         | "max_tokens"              | "max_tokens" appears twice
            "pooling": "mean" | "model": "../model.onnx"  | "model" is "../model.onnx". It must be the name of a file
            : 384             | : "384"                   | without quotation marks
            : 384             | : 384.5                   | "dimensions" is "384.5"
            : 512             | : 2                       | from 16 to 8192
            : 512             | : 99999999999             | from 16 to 8192
            "query: "         | null                      | "query_prefix" is "null"
            ["en"]            | ["English"]               | ISO 639-1
            ["en"]            | "en"                      | ISO 639-1
            ["en"]            | [{"code": "en"}]          | ISO 639-1
            ["en"]            | ["en"],                   | not valid JSON at line 10
            ["en"]            | ["en"                     | not valid JSON
            ["en"]            | ["en"]} {"a": 1           | text after the JSON object
            {                 | [                         | must be a JSON object
            sha256": "        | sha256": "x               | 64 hexadecimal digits
            """)
    void anInvalidManifestSaysWhatToChange(String valid, String invalid, String expected) {
        assertFails(expected, () -> folder.open(folder.manifest().replace(valid, invalid)));
    }

    @Test
    void wrongFilesFailOnFirstUse() throws IOException {
        assertFailsOnUse("tokenizer.json as a Hugging Face tokenizer", folder.manifest());
        use("/all-minilm-l6-v2-q-tokenizer.json", "tokenizer.json");
        String manifest = folder.manifest();
        assertFailsOnUse("model.onnx as an ONNX model", manifest);
        Files.writeString(folder.file("model.onnx"), "");
        assertFailsOnUse("but its manifest says", manifest);
        assertFailsOnUse("model.onnx as an ONNX model", folder.manifest());
    }

    @Test
    void aManifestThatDoesNotFitTheModelFailsEvenForAShortText() throws IOException {
        use("/all-minilm-l6-v2-q-tokenizer.json", "tokenizer.json");
        use("/all-minilm-l6-v2-q.onnx", "model.onnx");
        String manifest = folder.manifest();
        try (EmbeddingModel model = folder.open(manifest.replace(": 384", ": 768"))) {
            assertFails("384], but \"dimensions\" is 768", () -> model.embedQuery("hotel"));
        }
        try (EmbeddingModel model = folder.open(manifest.replace(": 512", ": 520"))) {
            assertFails("\"max_tokens\"", () -> model.embedQuery("hotel"));
        }
    }
}
