package datapunk.lake.app.cli.media;

import datapunk.lake.app.cli.options.AccountOption;
import datapunk.lake.app.cli.options.GlobalOptions;
import datapunk.lake.app.cli.options.UsageException;
import datapunk.lake.app.client.DocumentClient;
import datapunk.lake.app.client.LakeClientException;
import datapunk.lake.app.output.TextFormat;
import datapunk.lake.model.program.CommandName;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists, prints, edits and saves documents, and switches text recognition. */
@Command(
        name = "documents",
        description = "List, read, edit and save documents and attachments, or turn on text recognition.",
        synopsisSubcommandLabel = "[COMMAND]")
public final class DocumentsCommand implements Callable<Integer> {
    private static final String ID = "The ID from the list or from a search result.";

    @Mixin
    private GlobalOptions shared = new GlobalOptions();

    @Mixin
    AccountOption account = new AccountOption();

    @Option(
            names = "--type",
            paramLabel = "TYPE",
            description = "List only pdf, word, spreadsheet, presentation or text.")
    private @Nullable String type;

    @Option(names = "--year", paramLabel = "YEAR", description = "List only this year; 0 means without a date.")
    private @Nullable Integer year;

    @Option(names = "--source", paramLabel = "SOURCE", description = "List only file, email or chat.")
    private @Nullable String source;

    @Option(names = "--limit", paramLabel = "N", description = "List at most this many, up to 200. Default: 60.")
    private @Nullable Integer limit;

    @Option(names = "--after", paramLabel = "CURSOR", description = "Continue after the previous page.")
    private @Nullable String after;

    @Override
    public Integer call() {
        ZoneId zone = ZoneId.systemDefault();
        JsonObject query = JsonObject.of("type", type, "year", year, "source", source, "limit", limit, "after", after)
                .put("zone", zone.getId());
        return print(shared, client -> client.list(query), page -> DocumentLines.describeList(page, zone));
    }

    @Command(name = "status", description = "Show the progress of text extraction and text recognition.")
    int showStatus(@Mixin GlobalOptions options) {
        return print(options, DocumentClient::readStatus, DocumentLines::describeStatus);
    }

    @Command(name = "text", description = "Print the text of a document, or the reason why it has none.")
    int showText(@Mixin GlobalOptions options, @Parameters(paramLabel = "ID", description = ID) String id) {
        return print(options, client -> client.read(id), DocumentLines::describeText);
    }

    @Command(name = "edit", description = "Set the title or the date of a document. Its file is not changed.")
    int edit(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "ID", description = ID) String id,
            @Option(names = "--title", paramLabel = "TITLE", description = "An empty one restores the file name.")
                    @Nullable
                    String title,
            @Option(
                            names = "--date",
                            paramLabel = "DATE",
                            description =
                                    "YYYY-MM-DD, or 'suggested' for the one in its first lines. An empty one restores its own date.")
                    @Nullable
                    String date) {
        if (title == null && date == null) {
            throw new UsageException("Specify --title, --date or both.");
        }
        return print(
                options,
                client -> JsonObject.of(
                        "ids",
                        new JsonArray(client.edit(
                                id, title, "suggested".equals(date) ? readSuggestedDate(client, id) : date))),
                DocumentLines::describeEdit);
    }

    @Command(name = "save", description = "Save the file of a document. An existing file is never replaced.")
    int save(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "ID", description = ID) String id,
            @Option(
                            names = "--output",
                            paramLabel = "PATH",
                            defaultValue = ".",
                            description = "The file or folder to write to. Default: the current folder.")
                    Path output) {
        return print(
                options,
                client -> download(client, id, output),
                saved -> List.of("Saved " + saved.getString("file") + "."));
    }

    @Command(name = "ocr", description = "Turn text recognition for scanned PDFs and screenshots on or off.")
    int setOcr(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "on|off", description = "Recognised text is kept when it is off.") String state,
            @Option(
                            names = "--language",
                            paramLabel = "CODE",
                            split = ",",
                            description = "Up to four installed languages, such as eng,deu.")
                    @Nullable
                    List<String> languages) {
        if (!List.of("on", "off").contains(state)) {
            throw new UsageException("Specify on or off. For example: " + CommandName.with("documents ocr on"));
        }
        return print(options, client -> client.setOcr(state.equals("on"), languages), DocumentLines::describeStatus);
    }

    @Command(name = "recognise", description = "Read all pages of one PDF with text recognition, even if that is off.")
    int recognise(@Mixin GlobalOptions options, @Parameters(paramLabel = "ID", description = ID) String id) {
        return print(
                options,
                client -> client.recognise(id),
                document -> List.of(
                        "done".equals(document.getString("recognition"))
                                ? "Its pages have been recognised."
                                : "Its pages are being recognised in the background.",
                        "To see the text, run: " + CommandName.with("documents text " + document.getString("id"))));
    }

    private static String readSuggestedDate(DocumentClient client, String id) {
        String date = client.read(id).getString("suggestedDate");
        if (date == null) {
            throw new LakeClientException(
                    "No other date is suggested for this document. Use --date YYYY-MM-DD.", false);
        }
        return date;
    }

    private static JsonObject download(DocumentClient client, String id, Path output) {
        // The sender of an attachment chose its name, so it must not lead to another folder or a hidden file.
        String name = client.read(id).getString("name").replaceAll("^[.-]|^$|[/\\\\\\p{C}]", "_");
        try (InputStream content = client.open(id)) {
            Path file = (Files.isDirectory(output) ? output.resolve(name) : output).toAbsolutePath();
            Path partial = Files.createTempFile(file.resolveSibling("."), "document", ".part");
            try (OutputStream out = Files.newOutputStream(partial)) {
                long bytes = content.transferTo(out);
                return JsonObject.of(
                        "file", Files.move(partial, file).toRealPath().toString(), "bytes", bytes);
            } finally {
                Files.deleteIfExists(partial);
            }
        } catch (FileAlreadyExistsException e) {
            throw new UsageException(e.getFile() + " already exists. Choose another name with --output.");
        } catch (NoSuchFileException | AccessDeniedException _) {
            throw new UsageException("Cannot write to " + output + ". Check that the folder exists and is writable.");
        } catch (IOException | InvalidPathException e) {
            throw new LakeClientException("The document was not saved: " + e.getMessage(), false);
        }
    }

    private int print(
            GlobalOptions options,
            Function<DocumentClient, JsonObject> request,
            Function<JsonObject, List<String>> describe) {
        if (!options.equals(shared)
                && Stream.of(type, year, source, limit, after).anyMatch(Objects::nonNull)) {
            throw new UsageException("--type, --year, --source, --limit and --after apply only to the list.");
        }
        try (var lake = options.requireRunning()) {
            JsonObject response = request.apply(new DocumentClient(lake));
            if (options.json || shared.json) {
                System.out.println(TextFormat.printableJson(response));
            } else {
                describe.apply(response).forEach(options.terminal()::say);
            }
        }
        return 0;
    }
}
