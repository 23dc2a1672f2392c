package datapunk.lake.media.document;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.media.DocumentApi;
import datapunk.lake.bus.media.DocumentStatus;
import datapunk.lake.media.catalogue.MediaFaults;
import datapunk.lake.media.work.Workspace;
import datapunk.lake.model.Owner;
import datapunk.lake.objects.Scratch;
import io.vertx.sqlclient.Row;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The switch, the languages and the progress of text recognition. All methods block. Thread-safe. */
final class OcrSettings {
    private static final int MAX_LANGUAGES = 4;

    private final Workspace workspace;
    private final DocumentTools tools;
    private @Nullable List<String> installed;

    private record Setting(
            boolean enabled,
            List<String> languages,
            @Nullable Long pageMillis) {}

    OcrSettings(Workspace workspace, DocumentTools tools) {
        this.workspace = workspace;
        this.tools = tools;
    }

    /** Returns the languages as Tesseract takes them; empty if recognition cannot run, or is off and was never requested. */
    String findActive(Owner owner) throws IOException {
        return findActive(
                owner,
                !workspace
                        .catalogue()
                        .read("ocr_requested", _ -> true, owner.shard())
                        .isEmpty());
    }

    /** The same for one document. */
    String findActive(Owner owner, boolean isRequested) throws IOException {
        return isRequested || find(owner).filter(Setting::enabled).isPresent()
                ? String.join("+", read(owner).languages())
                : "";
    }

    DocumentStatus.Ocr describe(Owner owner, boolean countsPages) throws IOException {
        Setting setting = read(owner);
        if (!countsPages) {
            return new DocumentStatus.Ocr(
                    setting.enabled(), setting.languages(), listInstalled(), 0, 0, Optional.empty());
        }
        Row counts = workspace
                .catalogue()
                .read("ocr_counts", row -> row, owner.shard(), String.join("+", setting.languages()))
                .getFirst();
        long left = counts.getLong(1);
        return new DocumentStatus.Ocr(
                setting.enabled(),
                setting.languages(),
                listInstalled(),
                counts.getLong(0),
                left,
                Optional.ofNullable(setting.pageMillis()).map(millis -> Math.ceilDiv(millis * left, 1000)));
    }

    void requireTesseract() throws IOException {
        if (listInstalled().isEmpty()) {
            throw Fault.user(
                            MediaFaults.TOOL_MISSING,
                            "Text recognition needs Tesseract. Install tesseract-ocr on the server and restart the lake.")
                    .exception();
        }
    }

    void change(DocumentApi.SetOcr request) throws IOException {
        if (request.enabled()) {
            requireTesseract();
        }
        List<String> known = listInstalled();
        if (request.languages().size() > MAX_LANGUAGES || !known.containsAll(request.languages())) {
            throw Fault.user(
                            "language-unknown",
                            "Choose at most " + MAX_LANGUAGES + " of the installed languages: "
                                    + String.join(", ", known)
                                    + ". To add one, install its package, such as tesseract-ocr-fra, and restart the lake.")
                    .exception();
        }
        List<String> chosen =
                request.languages().isEmpty() ? read(request.owner()).languages() : request.languages();
        workspace
                .catalogue()
                .write("ocr_set", request.owner().shard(), request.enabled(), String.join("+", new TreeSet<>(chosen)));
    }

    private Optional<Setting> find(Owner owner) {
        return workspace
                .catalogue()
                .read(
                        "ocr_setting",
                        row -> new Setting(row.getBoolean(0), List.of(row.getArrayOfStrings(1)), row.getLong(2)),
                        owner.shard())
                .stream()
                .findFirst();
    }

    /** Leaves out the languages that are not installed here, as after a move. */
    private Setting read(Owner owner) throws IOException {
        Setting stored = find(owner).orElse(new Setting(false, List.of("deu", "eng"), null));
        List<String> known = listInstalled();
        List<String> usable =
                stored.languages().stream().filter(known::contains).toList();
        return new Setting(
                stored.enabled(), usable.isEmpty() ? known.stream().limit(1).toList() : usable, stored.pageMillis());
    }

    private synchronized List<String> listInstalled() throws IOException {
        if (installed == null && tools.has("tesseract")) {
            try (Scratch scratch = workspace.scratch()) {
                tools.run(scratch.path(), false, "tesseract", "--list-langs");
                installed =
                        Files.readAllLines(scratch.path().resolve(DocumentTools.OUTPUT), StandardCharsets.ISO_8859_1)
                                .stream()
                                .filter(line -> line.matches("(?!osd|equ)[a-z]{3}(?:_[a-z]++)*+"))
                                .toList();
            }
        }
        return Objects.requireNonNullElse(installed, List.of());
    }
}
