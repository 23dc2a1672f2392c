package datapunk.lake.search.models;

import datapunk.lake.search.index.Columns;
import datapunk.lake.search.text.EmbeddingText;
import datapunk.lake.search.text.Language;
import java.io.IOException;
import org.apache.lucene.index.IndexReader;
import org.apache.lucene.index.LeafReaderContext;

/** Estimates whether an account would gain from the multilingual model. */
public final class LanguageSample {
    private static final int SAMPLED = 20_000;
    private static final int MIN_TEXTS = 20;
    private static final double MIN_SHARE = 0.2;

    private LanguageSample() {}

    /** Whether many of the texts to embed are not English, among those whose language is known. */
    public static boolean hasManyNotInEnglish(IndexReader reader) throws IOException {
        int step = Math.max(1, reader.maxDoc() / SAMPLED);
        int known = 0;
        int others = 0;
        for (LeafReaderContext leaf : reader.leaves()) {
            var columns = new Columns(leaf.reader());
            for (int doc = 0; doc < leaf.reader().maxDoc(); doc += step) {
                Language language = columns.at(doc).language();
                if (language != Language.UNKNOWN && columns.textHash() != EmbeddingText.NONE) {
                    known++;
                    others += language == Language.EN ? 0 : 1;
                }
            }
        }
        return others >= MIN_TEXTS && others >= MIN_SHARE * known;
    }
}
