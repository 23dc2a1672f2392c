package datapunk.lake.embedding;

import static datapunk.lake.embedding.ReferenceVectors.TEXTS;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.testkit.TimeLimit;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The bundled model and one in a folder give the same vectors as LangChain4j. */
@TimeLimit(seconds = 120)
class ReferenceIT {

    @Test
    void poolingAndPrefixesMatchTheReference(@TempDir Path folder) throws Exception {
        ModelFolder e5 = ModelFolder.e5(folder);
        List<float[]> actual = new ArrayList<>();
        try (EmbeddingModel bundled = EmbeddingModels.open(folder, "")) {
            TEXTS.forEach(text -> actual.add(bundled.embedUncondensed(text)));
        }
        for (String pooling : List.of("mean", "cls")) {
            try (EmbeddingModel model = e5.open(e5.manifest().replace("mean", pooling))) {
                actual.add(model.embedQuery(TEXTS.get(0)));
                actual.add(model.embedDocument(TEXTS.get(1)));
            }
        }
        List<float[]> expected = reference(new ChildJvm(folder), e5);
        assertEquals(expected.size(), actual.size());
        for (int i = 0; i < expected.size(); i++) {
            assertArrayEquals(expected.get(i), actual.get(i), 1e-5f, "vector " + i);
        }
    }

    @Test
    void eachModelHasItsOwnSimilarityFloor(@TempDir Path folder) throws Exception {
        ModelFolder files = ModelFolder.e5(folder);
        try (EmbeddingModel bundled = EmbeddingModels.open(folder, "");
                EmbeddingModel e5 = files.open(files.manifest())) {
            assertEquals(0, SimilarityFloor.of(bundled));
            // The model card of e5 says that its similarities lie between about 0.7 and 1.
            assertEquals(0.7, SimilarityFloor.of(e5), 0.05);
        }
    }

    private static List<float[]> reference(ChildJvm child, ModelFolder e5) throws IOException, InterruptedException {
        ProcessBuilder builder = child.java(
                List.of(),
                List.of(
                        "-cp",
                        System.getProperty("java.class.path"),
                        ReferenceVectors.class.getName(),
                        e5.file("model.onnx").toString(),
                        e5.file("tokenizer.json").toString()));
        // LangChain4j uses the parts of DJL that send telemetry and download libraries. Never run it without these.
        builder.environment()
                .putAll(Map.of(
                        "DJL_OFFLINE", "true",
                        "OPT_OUT_TRACKING", "true",
                        "ORT_DISABLE_TELEMETRY", "1",
                        "RUST_FLAVOR", "cpu"));
        return ChildJvm.output(builder)
                .lines()
                .filter(line -> line.startsWith("[") && line.endsWith("]"))
                .map(ReferenceIT::parse)
                .toList();
    }

    private static float[] parse(String line) {
        String[] values = line.substring(1, line.length() - 1).split(", ", -1);
        float[] vector = new float[values.length];
        for (int i = 0; i < values.length; i++) {
            vector[i] = Float.parseFloat(values[i]);
        }
        return vector;
    }
}
