package datapunk.lake.bus.store;

import java.util.List;

/**
 * The documents that look like bank statements. That is a guess, so they do not go with money.
 *
 * @param files the first of them, by path
 */
public record KeptStatements(int count, List<Document> files) {
    /** No documents. */
    public static final KeptStatements NONE = new KeptStatements(0, List.of());

    public KeptStatements {
        files = List.copyOf(files);
    }

    /** A document, with the ID that deletes it. */
    public record Document(String id, String path) {}
}
