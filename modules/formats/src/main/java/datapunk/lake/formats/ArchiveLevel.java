package datapunk.lake.formats;

import datapunk.lake.formats.ContentVisitor.ContentInfo;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * One level of archives within each other: what is known of the files in it, the problems that were found, and the
 * folders that are read as a whole.
 */
final class ArchiveLevel {
    /** Most folders that are open at the same time; each holds records that are not committed yet. */
    static final int MAX_FOLDERS = 32;

    private enum Kind {
        ARCHIVE,
        FILE_IN_FOLDER,
        FILE
    }

    private final int depth;
    private final Predicate<String> files;
    private final Kind kind;
    private final Map<String, WholeFolder> folders = new LinkedHashMap<>();
    private final ExportOriginals exportOriginals = new ExportOriginals();
    private Workspace.FileOpener opener = Workspace.FileOpener.NONE;
    private long problems;
    private String firstProblem = "";

    private ArchiveLevel(int depth, Predicate<String> files, Kind kind) {
        this.depth = depth;
        this.files = files;
        this.kind = kind;
    }

    /** The level of the files in an archive. @param files whether a file with this path is in it; false if unknown */
    static ArchiveLevel ofArchive(int depth, Predicate<String> files) {
        return new ArchiveLevel(depth, files, Kind.ARCHIVE);
    }

    /**
     * The level of a file that was handed in.
     *
     * @param name as shown to people; it names a folder when that was handed in as a whole
     * @param files whether there is a file with this path; false if unknown
     */
    static ArchiveLevel ofFile(String name, Predicate<String> files) {
        return new ArchiveLevel(0, files, name.indexOf('/') > 0 ? Kind.FILE_IN_FOLDER : Kind.FILE);
    }

    /** The level of something in a packed file that is no archive. */
    static ArchiveLevel ofPacked(int depth) {
        return new ArchiveLevel(depth, name -> false, Kind.FILE);
    }

    /** Lets readers open its files by their paths, and returns this level. */
    ArchiveLevel openedBy(Workspace.FileOpener byPath) {
        opener = byPath;
        return this;
    }

    /** Opens the files beside this one. @param path within the archive */
    Workspace.FileOpener siblingOpener(String path) {
        return name -> depth == 0 || siblings(path).test(name)
                ? opener.open(path.substring(0, path.lastIndexOf('/') + 1) + name)
                : Optional.empty();
    }

    /** Number of archives around it. */
    int depth() {
        return depth;
    }

    /** Whether it was not handed in by itself, so that it may be of any kind. */
    boolean isAmongOthers() {
        return kind != Kind.FILE;
    }

    /** The reader of the originals on this level, if it is a lake's export. */
    ExportOriginals exportOriginals() {
        return exportOriginals;
    }

    void addProblem(String path, String why) {
        if (problems++ == 0) {
            firstProblem = path + ": " + why;
        }
    }

    /** The problems in one sentence, if there are any. */
    Optional<String> problems() {
        return problems == 0
                ? Optional.empty()
                : Optional.of(firstProblem + (problems == 1 ? "" : " (and " + (problems - 1) + " more)"));
    }

    /** Whether a file of a name lies beside this one. @param path of this one within the archive */
    Predicate<String> siblings(String path) {
        return name -> name.indexOf('/') < 0 && files.test(path.substring(0, path.lastIndexOf('/') + 1) + name);
    }

    /**
     * The content that a file is part of, which is entered with its first file: a folder, or all files of a format. The latter
     * also takes the files of a reader of folders if another one reads the same folder, if too many folders are open, and
     * outside of archives. It is empty where the file is a content of its own.
     */
    Optional<WholeFolder> folder(FormatReader reader, int version, String path, ContentVisitor visitor) {
        if (kind == Kind.FILE || !reader.readsWholeFolders() && !reader.readsWholeArchives()) {
            return Optional.empty();
        }
        if (kind == Kind.ARCHIVE && !reader.readsWholeArchives()) {
            String name = path.substring(0, path.lastIndexOf('/')) + ContentInfo.WHOLE_FOLDER;
            WholeFolder known = folders.get(name);
            if (known == null ? folders.size() < MAX_FOLDERS : known.isReadBy(reader)) {
                return Optional.of(enter(name, reader, version, visitor));
            }
        }
        int archive = path.lastIndexOf("!/");
        String top = path.substring(0, archive < 0 ? path.indexOf('/') : archive + 1);
        return Optional.of(
                enter(top + ContentInfo.WHOLE_FOLDER + " (" + reader.format() + ")", reader, version, visitor));
    }

    private WholeFolder enter(String name, FormatReader reader, int version, ContentVisitor visitor) {
        return folders.computeIfAbsent(name, _ -> {
            var info = new ContentInfo(
                    name, reader.format(), version, reader.isInOrderOfTime(), -1, Optional.empty(), Optional.empty());
            return new WholeFolder(info, visitor.enter(info));
        });
    }

    /** The folder that this file lies in, if it is read as a whole and was entered already. */
    Optional<WholeFolder> openFolder(String path) {
        return Optional.ofNullable(folders.get(path.substring(0, path.lastIndexOf('/')) + ContentInfo.WHOLE_FOLDER));
    }

    /** Leaves all folders, at the end of the archive. */
    void leaveFolders(ContentVisitor visitor) {
        folders.values().forEach(folder -> folder.leave(visitor));
        folders.clear();
    }
}
