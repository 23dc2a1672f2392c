package datapunk.lake.embedding;

import dev.langchain4j.model.embedding.onnx.OnnxEmbeddingModel;
import dev.langchain4j.model.embedding.onnx.PoolingMode;
import dev.langchain4j.model.embedding.onnx.allminilml6v2q.AllMiniLmL6V2QuantizedEmbeddingModel;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/** A child process that prints LangChain4j's vectors. It loads its own copies of the native libraries. */
public final class ReferenceVectors {
    /** LangChain4j keeps the 128-token limit of MiniLM's tokenizer file, so these are shorter. */
    static final List<String> TEXTS = List.of(
            "place to sleep",
            "Your booking at Hotel Sakura is confirmed.\n\nCheck-in:\t4 April 2019, 15:00",
            "Frühstück in Köln, 東京のラーメン 😀",
            "An experimental study of a wing in a propeller slipstream. ".repeat(6));

    private ReferenceVectors() {}

    /** The arguments are the ONNX and tokenizer files of e5-small-v2. */
    public static void main(String[] arguments) {
        System.setProperty("ai.djl.offline", "true");
        System.setProperty("OPT_OUT_TRACKING", "true");
        var bundled = new AllMiniLmL6V2QuantizedEmbeddingModel();
        TEXTS.forEach(text -> print(bundled.embed(text).content().vector()));
        for (PoolingMode pooling : List.of(PoolingMode.MEAN, PoolingMode.CLS)) {
            var e5 = new OnnxEmbeddingModel(Path.of(arguments[0]), Path.of(arguments[1]), pooling);
            print(e5.embed("query: " + TEXTS.get(0)).content().vector());
            print(e5.embed("passage: " + TEXTS.get(1)).content().vector());
        }
    }

    private static void print(float[] vector) {
        System.out.println(Arrays.toString(vector));
    }
}
