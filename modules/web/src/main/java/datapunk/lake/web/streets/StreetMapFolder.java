package datapunk.lake.web.streets;

import datapunk.lake.bus.Fault;
import datapunk.lake.web.upload.UploadName;
import java.io.IOException;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * The folder of street maps. People may put files there themselves, at any time, so nothing about them is remembered.
 * Blocks; for worker threads.
 */
final class StreetMapFolder {
    private static final String ENDING = ".pmtiles";
    private final Path folder;

    /** @param folder created when absent */
    StreetMapFolder(Path folder) {
        this.folder = folder;
    }

    /** All street maps by name, also those that cannot be shown. */
    List<StreetMap> list() throws IOException {
        Files.createDirectories(folder);
        var maps = new ArrayList<StreetMap>();
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.filter(StreetMapFolder::isMap).sorted().toList()) {
                maps.add(describe(file));
            }
        }
        return maps;
    }

    private static boolean isMap(Path file) {
        String name = String.valueOf(file.getFileName());
        return name.toLowerCase(Locale.ROOT).endsWith(ENDING) && !name.startsWith(".") && Files.isRegularFile(file);
    }

    private static StreetMap describe(Path file) {
        try {
            return PmtilesReader.read(file);
        } catch (IOException e) {
            String name = String.valueOf(file.getFileName());
            return StreetMap.unusable(name, 0, "Permission denied. Check the owner of this file.");
        }
    }

    /** The file with a name from the list; fault {@code map-unknown}. */
    Path file(String name) {
        boolean plain = !name.isEmpty() && name.chars().noneMatch(c -> c == '/' || c == '\\' || c == 0);
        Path file = folder.resolve(plain ? name : ENDING);
        if (!isMap(file)) {
            throw Fault.missing("map-unknown", "Street map not found. List street maps with GET /api/maps.")
                    .exception();
        }
        return file;
    }

    /**
     * Moves a file into the folder, in one step. If there is one with its name, a map of the same area takes its place, and
     * one of another area gets a number. Fault {@code map-unusable} if it cannot be shown; then it stays where it is.
     */
    StreetMap add(Path arrived, String name) throws IOException {
        StreetMap map = PmtilesReader.read(arrived);
        if (map.problem().isPresent()) {
            throw Fault.user("map-unusable", map.problem().get()).exception();
        }
        Files.createDirectories(folder);
        Path file = placeFor(map, UploadName.stored(name));
        try {
            Files.move(arrived, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (AtomicMoveNotSupportedException e) {
            Path copy = folder.resolve("." + file.getFileName());
            Files.copy(arrived, copy, StandardCopyOption.REPLACE_EXISTING);
            Files.move(copy, file, StandardCopyOption.ATOMIC_MOVE);
            Files.delete(arrived);
        }
        return map.named(String.valueOf(file.getFileName()));
    }

    private Path placeFor(StreetMap map, String name) {
        String stem = name.toLowerCase(Locale.ROOT).endsWith(ENDING)
                ? name.substring(0, name.length() - ENDING.length())
                : name;
        Path file = folder.resolve(stem + ENDING);
        for (int number = 2; Files.exists(file) && !describe(file).givesWayTo(map); number++) {
            file = folder.resolve(stem + "-" + number + ENDING);
        }
        return file;
    }

    /** Deletes a street map; fault {@code map-unknown}. */
    void delete(String name) throws IOException {
        Files.delete(file(name));
    }
}
