package datapunk.lake.formats.crash;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;
import java.util.UUID;

/**
 * An item that was being read when a process died. It is kept as a small file.
 *
 * @param work the import or other work that read it
 * @param isSetAside whether it must not be read from that place on
 */
record Suspect(Place place, UUID work, boolean isSetAside) {
    /** The launcher looks for this ending, and does not count the crashes that have led to such a file. */
    private static final String SET_ASIDE = ".set-aside";

    private static final String SUSPECT = ".suspect";

    /** Matches the names of all such files. */
    static final String GLOB = "*{" + SUSPECT + "," + SET_ASIDE + "}";

    /** Returns nothing if another process has just deleted the file, or a power cut has left it empty. */
    static Optional<Suspect> read(Path file) {
        try {
            String[] words = Files.readString(file).strip().split(" ", -1);
            var item = new Place.Item(UUID.fromString(words[0]), Long.parseLong(words[1]));
            var place = new Place(item, Long.parseLong(words[2]), Long.parseLong(words[3]));
            return Optional.of(new Suspect(
                    place, UUID.fromString(words[4]), file.toString().endsWith(SET_ASIDE)));
        } catch (IOException | IllegalArgumentException | IndexOutOfBoundsException _) {
            return Optional.empty();
        }
    }

    void write(Path folder) throws IOException {
        Place.Item item = place.item();
        Path fresh = Files.writeString(
                Files.createTempFile(folder, "note", ".new"),
                item.file() + " " + item.part() + " " + place.step() + " " + place.bytes() + " " + work + "\n");
        Files.move(fresh, resolve(folder, isSetAside), StandardCopyOption.ATOMIC_MOVE);
        Files.deleteIfExists(resolve(folder, !isSetAside));
    }

    void delete(Path folder) throws IOException {
        Files.deleteIfExists(resolve(folder, isSetAside));
    }

    private Path resolve(Path folder, boolean asSetAside) {
        return folder.resolve(place.item().file() + "_" + place.item().part() + (asSetAside ? SET_ASIDE : SUSPECT));
    }
}
