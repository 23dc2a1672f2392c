package datapunk.lake.embedding;

import java.util.List;

/** Finds the start of a model's scale of similarity: unrelated texts are near 0 for some models, and 0.7 for others. */
public final class SimilarityFloor {
    private static final List<String> UNRELATED = List.of(
            "Your tax return is due in March",
            "how to peel a mango",
            "The goalkeeper saved two penalties",
            "linker error in a C program");

    private SimilarityFloor() {}

    /** The lowest cosine similarity between a few unrelated queries and documents, but at least 0. Runs the model. */
    public static float of(EmbeddingModel model) {
        List<float[]> documents = UNRELATED.stream().map(model::embedDocument).toList();
        float lowest = 1;
        for (String text : UNRELATED) {
            float[] query = model.embedQuery(text);
            for (float[] document : documents) {
                float product = 0;
                for (int i = 0; i < query.length; i++) {
                    product += query[i] * document[i];
                }
                lowest = Math.min(lowest, product);
            }
        }
        return Math.max(0, lowest);
    }
}
