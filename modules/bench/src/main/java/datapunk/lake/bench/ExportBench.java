package datapunk.lake.bench;

import datapunk.lake.bench.large.MailArchive;
import datapunk.lake.bench.process.Cpu;
import datapunk.lake.bench.process.LakeProcess;
import datapunk.lake.sample.RecordsFile;
import datapunk.lake.servers.PrivatePostgres;
import io.vertx.core.json.JsonObject;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Imports points and emails, exports the account, and imports the export into an empty lake. */
@Command(
        name = "export",
        description = "Compare exporting an account with importing it, and check the round trip.",
        mixinStandardHelpOptions = true)
final class ExportBench extends ServerBench {
    private static final List<String> COMPARED =
            List.of("block", "series", "item", "hidden_item", "correction", "stay", "move", "place", "outlier");
    private static final String NOTE = """
            {"corrections": [{"kind": "set-note", "subject": "day", "date": "2020-01-02", "text": "Moved in."}]}""";

    @Option(names = "--points", defaultValue = "3000000", description = "Points in the account (${DEFAULT-VALUE}).")
    private int points;

    @Option(names = "--emails", defaultValue = "100000", description = "Emails in the account (${DEFAULT-VALUE}).")
    private int emails;

    @Override
    void measure(Path folder, PrivatePostgres postgres) throws IOException, InterruptedException {
        settings.put("LAKE_SEARCH_MEANING", "false");
        Path takeout = writeTakeout(folder.resolve("takeout.zip"));
        Path export = folder.resolve("export.zip");
        double imported;
        double exported;
        double peak;
        try (var lake = startEmpty(folder, postgres, "source", "", List.of())) {
            imported = timeImport(lake, takeout);
            lake.post("/api/corrections", new JsonObject(NOTE));
            awaitIdle(lake);
            exported = timeExport(lake, "?originals=false", export);
            put("parquet_points_seconds", timeExport(lake, "?kind=points&format=parquet", folder.resolve("a.parquet")));
            put("parquet_items_seconds", timeExport(lake, "?kind=items&format=parquet", folder.resolve("b.parquet")));
            peak = Cpu.peakMegabytes(lake.pid());
        }
        try (var lake = startEmpty(folder, postgres, "target", "", List.of())) {
            double again = timeImport(lake, export);
            awaitIdle(lake);
            put("import_seconds", imported);
            put("export_seconds", exported);
            put("reimport_seconds", again);
            put("export_ratio", exported / Math.min(imported, again));
            put("export_mb", Files.size(export) / 1e6);
            put("peak_rss_mb", Math.max(peak, Cpu.peakMegabytes(lake.pid())));
        }
        List<String> different = COMPARED.stream()
                .filter(table -> !checksum(postgres, "source", table).equals(checksum(postgres, "target", table)))
                .toList();
        result.put("round_trip_equal", different.isEmpty());
        say(different.isEmpty() ? "The round trip is equal." : "These tables differ: " + different);
    }

    private Path writeTakeout(Path file) throws IOException {
        try (var zip = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(file)))) {
            zip.setLevel(Deflater.BEST_SPEED);
            zip.putNextEntry(new ZipEntry("Takeout/Location History (Timeline)/Records.json"));
            RecordsFile.write(points, zip);
            zip.setLevel(Deflater.NO_COMPRESSION);
            zip.putNextEntry(new ZipEntry("Takeout/Mail/All mail.mbox"));
            MailArchive.write(emails, zip);
        }
        return file;
    }

    private double timeImport(LakeProcess lake, Path file) throws IOException, InterruptedException {
        long start = System.nanoTime();
        JsonObject ledger = lake.awaitEnd(lake.importFile(file));
        double seconds = (System.nanoTime() - start) / 1e9;
        if (!ledger.getString("status").equals("done") || ledger.getLong("read") < (points + emails) * 0.99) {
            throw new IOException("the import did not read everything: " + ledger.encode());
        }
        return seconds;
    }

    /** Waits for the timeline, the indexes and the media scan, so that they do not slow down the export. */
    private static void awaitIdle(LakeProcess lake) throws IOException, InterruptedException {
        lake.awaitDerived(lake.key());
        while (lake.json("/api/search/status", lake.key()).getLong("pending") > 0) {
            lake.pause(500);
        }
    }

    private static double timeExport(LakeProcess lake, String query, Path file)
            throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(URI.create(lake.url() + "/api/export" + query))
                .header("Authorization", "Bearer " + lake.key())
                .build();
        try (var http =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            long start = System.nanoTime();
            if (http.send(request, HttpResponse.BodyHandlers.ofFile(file)).statusCode() != 200) {
                throw new IOException("the export failed: " + Files.readString(file));
            }
            return (System.nanoTime() - start) / 1e9;
        }
    }

    /** The number of rows and the sum of their hashes. A correction's number only gives its order. */
    private static String checksum(PrivatePostgres postgres, String database, String table) {
        String row = table.equals("correction") ? "(x.id, x.made, x.value)" : "x";
        String query = "select count(*) || ' ' || coalesce(sum(hashtextextended(" + row + "::text, 0)), 0) from "
                + table + " x";
        String url = "jdbc:postgresql://" + postgres.host() + ":" + postgres.port() + "/" + database;
        try (var connection = DriverManager.getConnection(url, postgres.user(), postgres.password());
                var statement = connection.createStatement();
                var rows = statement.executeQuery(query)) {
            rows.next();
            return rows.getString(1);
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }
}
