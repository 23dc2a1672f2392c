package datapunk.lake.bench;

import datapunk.lake.bench.large.EvernoteNotebook;
import datapunk.lake.bench.process.LakeProcess;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import picocli.CommandLine.Command;

/** A large notebook of Evernote. The JDK's XML parser is the baseline for the time. */
@Command(
        name = "notes",
        description = "Import a large Evernote file, and compare with a tenth of it and with an XML parser.",
        mixinStandardHelpOptions = true)
final class NotesBench extends LargeFileBench {
    private static final int POLL_MILLIS = 200;

    @Override
    long write(Path file, long bytes) throws IOException {
        return EvernoteNotebook.write(file, bytes);
    }

    /** Waits for the copy of the attachments, and checks that one of them can be opened. */
    @Override
    void awaitAttachments(LakeProcess lake) throws IOException, InterruptedException {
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
    @Override
    void runBaseline(Path file, Path folder) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            XMLStreamReader xml = XMLInputFactory.newDefaultFactory().createXMLStreamReader(in);
            while (xml.hasNext()) {
                xml.next();
            }
        } catch (XMLStreamException e) {
            throw new IOException(e);
        }
    }
}
