package datapunk.lake.embedding;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import ai.onnxruntime.OrtException;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.StringJoiner;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The graph of a small encoder with random weights computes what PyTorch does. */
class BertGraphTest {
    /** The start of the normalised mean that {@code BertModel} of Transformers 4.56.2 gives for the same file. */
    private static final float[] EXPECTED = {
        -0.110f, 0.003f, 0.021f, -0.075f, 0.114f, -0.074f, 0.139f, 0.107f, 0.174f, 0.023f, 0.048f, 0.027f
    };

    private final Random random = new Random(1);
    private final StringJoiner header = new StringJoiner(",", "{", "}").add("\"__metadata__\":{\"format\":\"pt\"}");
    private final ByteBuffer values = ByteBuffer.allocate(1 << 20).order(ByteOrder.LITTLE_ENDIAN);

    @Test
    void agreesWithPyTorch(@TempDir Path folder) throws IOException, OrtException {
        Path file = Files.write(folder.resolve("model.safetensors"), createWeights());

        var unused = new Manifest.HashedFile("", "");
        var manifest = new Manifest(unused, unused, 64, Pooling.MEAN, "", "", 16, List.of(), List.of());
        try (Arena arena = Arena.ofConfined();
                Encoder encoder = Encoder.loadSafetensors(NativeRuntime.start(folder), file, manifest, arena)) {
            assertArrayEquals(
                    EXPECTED,
                    Arrays.copyOf(Pooling.normalise(encoder.encode(new long[] {0, 17, 5, 49, 2})), EXPECTED.length),
                    0.01f);
        }
    }

    private byte[] createWeights() {
        add("embeddings.word_embeddings.weight", 50, 64);
        add("embeddings.position_embeddings.weight", 16, 64);
        add("embeddings.token_type_embeddings.weight", 2, 64);
        addWithBias("embeddings.LayerNorm", 64);
        for (String layer : List.of("encoder.layer.0.", "encoder.layer.1.")) {
            for (String part : List.of("self.query", "self.key", "self.value", "output.dense")) {
                addWithBias(layer + "attention." + part, 64, 64);
            }
            addWithBias(layer + "attention.output.LayerNorm", 64);
            addWithBias(layer + "intermediate.dense", 96, 64);
            addWithBias(layer + "output.dense", 64, 96);
            addWithBias(layer + "output.LayerNorm", 64);
        }
        byte[] json = header.toString().getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(8 + json.length + values.position())
                .order(ByteOrder.LITTLE_ENDIAN)
                .putLong(json.length)
                .put(json)
                .put(values.flip())
                .array();
    }

    private void addWithBias(String name, int... shape) {
        add(name + ".weight", shape);
        add(name + ".bias", shape[0]);
    }

    private void add(String name, int... shape) {
        int start = values.position();
        for (int left = Arrays.stream(shape).reduce(1, Math::multiplyExact); left > 0; left--) {
            values.putFloat((name.endsWith("LayerNorm.weight") ? 1 : 0) + (random.nextFloat() - 0.5f) / 2);
        }
        header.add("\"%s\":{\"dtype\":\"F32\",\"shape\":%s,\"data_offsets\":[%s,%s]}"
                .formatted(name, Arrays.toString(shape), start, values.position()));
    }
}
