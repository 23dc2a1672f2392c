package datapunk.lake.formats;

import datapunk.lake.formats.archive.ArchiveLimits;
import datapunk.lake.formats.archive.EntryVisitor;
import datapunk.lake.formats.archive.Packing;
import datapunk.lake.formats.archive.SteadyFile;
import datapunk.lake.formats.archive.StreamUnpacker;
import datapunk.lake.formats.archive.UnpackGuard;
import datapunk.lake.formats.archive.Zip;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

/** All files of one export, for readers that need a fact from another of its files or parts. Not thread-safe. */
public final class ExportFiles {
    /** For a content whose export is out of reach. */
    public static final ExportFiles NONE = new ExportFiles(Map::of, () -> {});

    private static final int BUFFER = 1 << 16;
    private final Supplier<Map<String, Path>> files;
    private final Runnable checkCancelled;
    private final Map<Class<?>, Survey> surveys = new HashMap<>();

    /** Collects facts from some files of an export. */
    public interface Survey {
        /** Notes the path of a file within its archive or folder, and returns whether to read it. */
        boolean select(String path);
        /** Reads a selected file. */
        void read(String path, InputStream bytes) throws IOException;
    }
    /**
     * Creates an export that is not read until a survey needs it.
     *
     * @param files its archives or loose files, by the names under which they were handed in
     * @param checkCancelled throws to end a survey
     */
    public ExportFiles(Supplier<Map<String, Path>> files, Runnable checkCancelled) {
        this.files = files;
        this.checkCancelled = checkCancelled;
    }

    /** Runs a survey, once for each class. It passes over damaged files, which the import itself reports. */
    public <T extends Survey> T survey(Class<T> type, Supplier<T> empty) {
        return equals(NONE)
                ? empty.get()
                : type.cast(surveys.computeIfAbsent(type, _ -> {
                    T survey = empty.get();
                    files.get().forEach((name, file) -> visit(name, file, survey));
                    return survey;
                }));
    }
    /** Whether a file is named like an archive. */
    public static boolean isArchive(String name) {
        return Stream.of(".zip", ".tgz", ".tar", ".tar.gz").anyMatch(name.toLowerCase(Locale.ROOT)::endsWith);
    }

    private boolean select(Survey survey, String path) {
        checkCancelled.run();
        return survey.select(path);
    }

    private void visit(String name, Path path, Survey survey) {
        if ((!isArchive(name) && !select(survey, name)) || !Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS)) {
            return;
        }
        try (var file = SteadyFile.open(path)) {
            if (!isArchive(name)) {
                survey.read(name, file.stream());
                return;
            }
            var guard = new UnpackGuard(ArchiveLimits.DEFAULT, file.size());
            PeekableInputStream bytes = PeekableInputStream.of(file.stream());
            if (bytes.packing() == Packing.ZIP) {
                Zip.open(file, _ -> {})
                        .readSelected(entry -> select(survey, entry), guard, new SurveyVisitor(survey, _ -> true));
            } else {
                InputStream tar =
                        bytes.packing() == Packing.GZIP ? guard.watch(new GZIPInputStream(bytes, BUFFER)) : bytes;
                StreamUnpacker.unpack(
                        Packing.TAR, tar, guard, new SurveyVisitor(survey, entry -> select(survey, entry)));
            }
        } catch (IOException _) {
            // The import reports the damage when it reads this file.
        }
    }

    private record SurveyVisitor(Survey survey, Predicate<String> selected) implements EntryVisitor {
        @Override
        public void visitFile(String name, long bytes, InputStream content) {
            try {
                if (selected.test(name)) {
                    survey.read(name, content);
                }
            } catch (IOException _) {
                // The import reports the damage when it reads this entry.
            }
        }

        @Override
        public void visitRefused(String name, long bytes, String why) {}
    }
}
