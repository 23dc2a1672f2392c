package datapunk.lake.app.cli.export;

import datapunk.lake.app.cli.options.AccountOption;
import datapunk.lake.app.cli.options.DateArgument;
import datapunk.lake.app.cli.options.GlobalOptions;
import datapunk.lake.app.cli.options.UsageException;
import datapunk.lake.app.client.ExportClient;
import datapunk.lake.app.output.TextFormat;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Exports the whole account, or one kind of data. */
@Command(
        name = "export",
        description = {
            "Export everything, a period or a trip as a ZIP file, or one kind of data in an open format.",
            "Importing the ZIP file of everything into another lake gives the same records, edits and timeline."
        })
public final class ExportCommand implements Callable<Integer> {
    private static final String STANDARD_OUTPUT = "-";
    private static final Pattern KINDS_WITH_FILES =
            Pattern.compile("(?i)items|photos|media|mail|message|chats?|posts?|documents?");

    @Mixin
    private GlobalOptions options = new GlobalOptions();

    @Mixin
    AccountOption account = new AccountOption();

    @Parameters(
            paramLabel = "FILE",
            arity = "0..1",
            description = "The file or folder to write to, or - for standard output. Default: a file with today's date"
                    + " in the current folder.")
    String target = "";

    @Option(
            names = "--kind",
            paramLabel = "KIND",
            description = "Only points, measurements or items, a group such as contacts or chats, a kind such as"
                    + " heart_rate, or a list such as stays, moves, places, trips or notes.")
    @Nullable
    String kind;

    @Option(names = "--from", paramLabel = "TIME", description = "The first UTC date, or a timestamp.")
    @Nullable
    String from;

    @Option(names = "--to", paramLabel = "TIME", description = "The end, which is not included.")
    @Nullable
    String to;

    @Option(
            names = "--trip",
            paramLabel = "DATE",
            description = "Only the trip that includes this day. A .gpx file gets its routes, unless you add --kind.")
    @Nullable
    String trip;

    @Option(
            names = "--selection",
            paramLabel = "ID",
            description = "Only the items that the select command has selected: zip, ndjson, csv, geojson or parquet.")
    @Nullable
    String selection;

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            description = "With --kind: ndjson, csv, geojson, gpx, kml, parquet, vcf (contacts) or ics (appointments),"
                    + " where it fits the kind. Default: the extension of FILE, or ndjson.")
    @Nullable
    String format;

    @Option(
            names = "--originals",
            negatable = true,
            description = "Add imported files, photos, videos, documents and emails to the ZIP file. Default: yes for"
                    + " everything, no for a period, a trip or a selection.")
    @Nullable
    Boolean originals;

    @Option(names = "--force", description = "Replace the file if it exists.")
    boolean force;

    @Override
    public Integer call() {
        boolean toStandardOutput = target.equals(STANDARD_OUTPUT);
        if (toStandardOutput && options.json) {
            throw new UsageException("--json needs standard output, so name a file for the export.");
        }
        try (var lake = options.requireRunning()) {
            var client = new ExportClient(lake);
            var transfer = new ExportTransfer(client, client.start(parameters()));
            if (toStandardOutput) {
                transfer.print();
                describeOmissions(transfer.fileName()).forEach(System.err::println);
                return 0;
            }
            Path file = Path.of(target).toAbsolutePath();
            JsonObject result = transfer.save(
                    Files.isDirectory(file) ? file.resolve(transfer.fileName()) : file, force, options.terminal());
            if (options.json) {
                System.out.println(result.encode());
            } else {
                describe(result).forEach(options.terminal()::say);
                describeOmissions(transfer.fileName()).forEach(options.terminal()::say);
            }
        }
        return 0;
    }

    private Map<String, String> parameters() {
        Map<String, String> parameters = new LinkedHashMap<>();
        Matcher extension = Pattern.compile("(?i)\\.(ndjson|csv|geojson|gpx|kml|parquet|vcf|ics|zip)$")
                .matcher(target);
        Optional.ofNullable(kind).ifPresent(value -> parameters.put("kind", value));
        Optional.ofNullable(from).ifPresent(value -> parameters.put("from", resolve(value)));
        Optional.ofNullable(to).ifPresent(value -> parameters.put("to", resolve(value)));
        Optional.ofNullable(trip).ifPresent(value -> parameters.put("trip", resolve(value)));
        Optional.ofNullable(selection).ifPresent(value -> parameters.put("selection", value));
        Optional.ofNullable(format)
                .or(() -> extension.find() ? Optional.of(extension.group(1)) : Optional.empty())
                .ifPresent(value -> parameters.put("format", value));
        parameters.put("originals", Boolean.toString(hasOriginals()));
        return parameters;
    }

    private boolean hasOriginals() {
        return originals != null
                ? originals
                : Stream.of(kind, from, to, trip, selection).allMatch(Objects::isNull);
    }

    private List<String> describeOmissions(String fileName) {
        List<String> lines = new ArrayList<>();
        boolean isArchive = fileName.endsWith(".zip");
        if (isArchive
                ? originals == null && !hasOriginals()
                : kind != null && KINDS_WITH_FILES.matcher(kind).matches()) {
            lines.add("Photos, videos, attachments and document files are not included. To get them, add --originals"
                    + (isArchive ? "." : " and omit --kind."));
        }
        if ((isArchive || fileName.matches("lake-(contact|calendar|document|items).*"))
                && (from != null || to != null || trip != null)) {
            lines.add("A period or trip does not include edits, hidden items, contacts, documents,"
                    + " or chat files without a date of their own.");
        }
        return lines;
    }

    private static String resolve(String time) {
        return time.matches("today|yesterday") ? DateArgument.parse(time).toString() : time;
    }

    private static List<String> describe(JsonObject result) {
        List<String> lines = new ArrayList<>();
        lines.add("Saved " + result.getString("file") + " (" + ExportTransfer.describe(result) + ").");
        if (result.getLong("omittedFiles", 0L) > 0) {
            lines.add("Originals left out: " + TextFormat.number(result.getLong("omittedFiles"))
                    + ". originals-omitted.ndjson in the ZIP file lists them with the reasons.");
        }
        return lines;
    }
}
