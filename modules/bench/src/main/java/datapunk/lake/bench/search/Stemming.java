package datapunk.lake.bench.search;

import org.apache.lucene.analysis.Analyzer;
import org.apache.lucene.analysis.de.GermanAnalyzer;
import org.apache.lucene.analysis.en.EnglishAnalyzer;
import org.apache.lucene.analysis.standard.StandardAnalyzer;

/** The analyser of the Lucene baseline. */
public enum Stemming {
    ENGLISH,
    GERMAN,
    NONE;

    Analyzer analyzer() {
        return switch (this) {
            case ENGLISH -> new EnglishAnalyzer();
            case GERMAN -> new GermanAnalyzer();
            case NONE -> new StandardAnalyzer();
        };
    }
}
