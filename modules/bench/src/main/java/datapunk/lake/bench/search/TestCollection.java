package datapunk.lake.bench.search;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Emails, queries and relevance judgements in a folder:
 *
 * <ul>
 *   <li>{@code *.mbox}: one email per document. Each has a different date, and its id before the "@" of its Message-ID.
 *   <li>{@code queries.tsv}: id, tab, text.
 *   <li>{@code qrels.txt}: TREC judgements. Every grade above 0 counts as relevant.
 * </ul>
 *
 * @param queries those that have a relevant document
 */
public record TestCollection(Path folder, List<Path> mailboxes, List<Document> documents, List<Query> queries) {

    /** One email; its text is the subject, a line break and the body. */
    public record Document(String id, Instant time, String text) {}

    /** A query, with the positions of its relevant documents in {@link TestCollection#documents}. */
    public record Query(String text, Set<Integer> relevant) {}

    /** Reads a folder. The message of an exception says what is wrong with it. */
    public static TestCollection read(Path folder) throws IOException {
        List<Path> mailboxes = mailboxes(folder);
        List<Document> documents = new ArrayList<>();
        for (Path mailbox : mailboxes) {
            documents.addAll(Mailbox.read(mailbox));
        }
        if (documents.isEmpty()) {
            throw new IOException("it has no *.mbox file with emails");
        }
        Map<String, Integer> positions = new HashMap<>();
        Set<Instant> times = new HashSet<>();
        for (Document document : documents) {
            if (positions.put(document.id(), positions.size()) != null || !times.add(document.time())) {
                throw new IOException("email \"" + document.id() + "\" has the same id or date as an earlier one");
            }
        }
        return new TestCollection(folder, mailboxes, documents, queries(folder, judgements(folder, positions)));
    }

    /** The {@code *.mbox} files in a folder. */
    public static List<Path> mailboxes(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            throw new IOException("no such folder");
        }
        try (Stream<Path> files = Files.list(folder.toAbsolutePath())) {
            return files.filter(file -> file.toString().endsWith(".mbox"))
                    .sorted()
                    .toList();
        }
    }

    private static Map<String, Set<Integer>> judgements(Path folder, Map<String, Integer> positions)
            throws IOException {
        Map<String, Set<Integer>> relevant = new HashMap<>();
        for (String line : lines(folder, "qrels.txt")) {
            String[] fields = line.strip().split("\\s+", -1);
            if (fields.length != 4 || !fields[3].matches("-?\\d{1,9}")) {
                throw new IOException("qrels.txt has the line \"" + line + "\" instead of QUERY 0 DOCUMENT GRADE");
            }
            Integer position = positions.get(fields[2]);
            if (position == null) {
                throw new IOException("qrels.txt names the document \"" + fields[2] + "\", which no email has");
            }
            if (Integer.parseInt(fields[3]) > 0) {
                relevant.computeIfAbsent(fields[0], _ -> new HashSet<>()).add(position);
            }
        }
        return relevant;
    }

    private static List<Query> queries(Path folder, Map<String, Set<Integer>> judgements) throws IOException {
        List<Query> queries = new ArrayList<>();
        for (String line : lines(folder, "queries.tsv")) {
            String[] fields = line.split("\t", 2);
            if (fields.length != 2) {
                throw new IOException("queries.tsv has the line \"" + line + "\" instead of an id, a tab and a text");
            }
            Set<Integer> relevant = judgements.get(fields[0]);
            if (relevant != null) {
                queries.add(new Query(fields[1], relevant));
            }
        }
        if (queries.isEmpty()) {
            throw new IOException("no query in queries.tsv has a relevant document in qrels.txt");
        }
        return queries;
    }

    private static List<String> lines(Path folder, String name) throws IOException {
        if (!Files.isRegularFile(folder.resolve(name))) {
            throw new IOException("it has no " + name);
        }
        return Files.readAllLines(folder.resolve(name)).stream()
                .filter(line -> !line.isBlank())
                .toList();
    }
}
