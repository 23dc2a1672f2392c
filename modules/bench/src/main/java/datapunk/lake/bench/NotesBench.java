package datapunk.lake.bench;

import datapunk.lake.bench.large.EvernoteNotebook;
import datapunk.lake.bench.process.Cpu;
import datapunk.lake.bench.process.LakeProcess;
import datapunk.lake.servers.PrivatePostgres;
import datapunk.lake.testkit.FileTree;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Imports a large Evernote file and one of a tenth of its size, each into an empty lake. If both need the same memory, it
 * does not depend on the size; see {@link LargeBench}. The JDK's XML parser is the baseline for the time.
 */
@Command(
        name = "notes",
        description = "Import a large Evernote file, and compare with a tenth of it and with an XML parser.",
        mixinStandardHelpOptions = true)
final class NotesBench extends ServerBench {
    private static final long MEGABYTE = 1_000_000;
    private static final int POLL_MILLIS = 200;

    @Option(names = "--megabytes", defaultValue = "2000", description = "Size of the file (${DEFAULT-VALUE}).")
    private int megabytes;

    @Override
    void measure(Path folder, PrivatePostgres postgres) throws IOException, InterruptedException {
        check("--megabytes", megabytes, 10, 100_000);
        settings.put("LAKE_SEARCH_MEANING", "false");
        measure("tenth_", megabytes * MEGABYTE / 10, folder, postgres);
        measure("", megabytes * MEGABYTE, folder, postgres);
    }

    private void measure(String prefix, long bytes, Path folder, PrivatePostgres postgres)
            throws IOException, InterruptedException {
        Path own = Files.createDirectory(folder.resolve(prefix + "notes"));
        Path file = own.resolve("Notebook.enex");
        long records = EvernoteNotebook.write(file, bytes);
        put(prefix + "megabytes", (double) Files.size(file) / MEGABYTE);
        put(prefix + "records", (double) records);
        put(prefix + "stax_s", timeParser(file));
        ReferenceTable.ofPoints(postgres).run("create database " + prefix + "notes");
        try (var lake = startWithWholeHeap(own, postgres.url().replaceFirst("[^/]*$", prefix + "notes"))) {
            long start = System.nanoTime();
            JsonObject ledger = lake.awaitEnd(lake.importFile(file));
            if (!"done".equals(ledger.getString("status")) || ledger.getLong("stored") != records) {
                throw new IOException("The import did not store " + records + " records: " + ledger);
            }
            put(prefix + "import_s", (System.nanoTime() - start) / 1e9);
            awaitAttachments(lake);
            put(prefix + "with_attachments_s", (System.nanoTime() - start) / 1e9);
            put(prefix + "peak_rss_mb", Cpu.peakMegabytes(lake.pid()));
        }
        FileTree.delete(own);
    }

    /** Confirms the copy of the attachments, which waits above 1 GB, and checks that one of them can be opened. */
    private static void awaitAttachments(LakeProcess lake) throws IOException, InterruptedException {
        lake.awaitDerived(lake.key());
        lake.post("/api/media/copy", new JsonObject());
        while (readCopyState(lake).equals("running")) {
            lake.pause(POLL_MILLIS);
        }
        if (!readCopyState(lake).equals("none")) {
            throw new IOException("The attachments were not copied: " + readCopyState(lake));
        }
        JsonObject document = lake.json("/api/documents?limit=1", lake.key())
                .getJsonArray("documents")
                .getJsonObject(0);
        lake.get("/api/documents/" + document.getString("id") + "/original", lake.key());
    }

    private static String readCopyState(LakeProcess lake) throws IOException, InterruptedException {
        return lake.json("/api/media/status", lake.key()).getJsonObject("copy").getString("state");
    }

    /** The parser only passes over the file. It decodes no attachment and stores nothing. */
    private static double timeParser(Path file) throws IOException {
        long start = System.nanoTime();
        try (InputStream in = Files.newInputStream(file)) {
            XMLStreamReader xml = XMLInputFactory.newDefaultFactory().createXMLStreamReader(in);
            while (xml.hasNext()) {
                xml.next();
            }
        } catch (XMLStreamException e) {
            throw new IOException(e);
        }
        return (System.nanoTime() - start) / 1e9;
    }
}
