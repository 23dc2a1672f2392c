package datapunk.lake.bench.search;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.apache.lucene.analysis.Analyzer;
import org.apache.lucene.document.Field;
import org.apache.lucene.document.StoredField;
import org.apache.lucene.document.TextField;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.ScoreDoc;
import org.apache.lucene.store.Directory;
import org.apache.lucene.store.FSDirectory;
import org.apache.lucene.util.QueryBuilder;

/** The baseline for words: Lucene with its defaults, one text field, BM25, and any word may match. */
record BareLucene(Path folder, Stemming stemming) {
    private static final String TEXT = "text";
    private static final String NUMBER = "number";

    /** Adds the texts on this thread, numbered from 0, and commits. */
    void index(Iterator<String> texts) throws IOException {
        try (Analyzer analyzer = stemming.analyzer();
                Directory directory = FSDirectory.open(folder);
                IndexWriter writer = new IndexWriter(directory, new IndexWriterConfig(analyzer))) {
            for (int number = 0; texts.hasNext(); number++) {
                writer.addDocument(
                        List.of(new TextField(TEXT, texts.next(), Field.Store.NO), new StoredField(NUMBER, number)));
            }
        }
    }

    /** The numbers of the best texts for each query. */
    List<List<Integer>> search(List<String> queries, int limit) throws IOException {
        try (Analyzer analyzer = stemming.analyzer();
                Directory directory = FSDirectory.open(folder);
                DirectoryReader reader = DirectoryReader.open(directory)) {
            IndexSearcher searcher = new IndexSearcher(reader);
            List<List<Integer>> rankings = new ArrayList<>();
            for (String text : queries) {
                Query query = new QueryBuilder(analyzer).createBooleanQuery(TEXT, text);
                List<Integer> ranking = new ArrayList<>();
                for (ScoreDoc hit : query == null ? new ScoreDoc[0] : searcher.search(query, limit).scoreDocs) {
                    ranking.add(reader.storedFields()
                            .document(hit.doc)
                            .getField(NUMBER)
                            .numericValue()
                            .intValue());
                }
                rankings.add(ranking);
            }
            return rankings;
        }
    }
}
