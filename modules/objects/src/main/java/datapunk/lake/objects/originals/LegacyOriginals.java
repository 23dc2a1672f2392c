package datapunk.lake.objects.originals;

import datapunk.lake.objects.FolderStore;
import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Originals as earlier versions and their backups have them: {@code SHA-256/NAME}, shared by all accounts. */
public record LegacyOriginals(Path folder) {
    private static final Pattern HASH = Pattern.compile("[0-9a-f]{64}");

    /** The folders of these originals, by SHA-256. */
    public Map<String, Path> list() throws IOException {
        Map<String, Path> found = new TreeMap<>();
        for (Path home : entries(folder)) {
            String name = home.getFileName().toString();
            if (HASH.matcher(name).matches() && Files.isDirectory(home)) {
                found.put(name, home);
            }
        }
        return found;
    }

    /** The files in the folder of one original. A restore can leave the same content there under several names. */
    public static List<Path> entries(Path home) throws IOException {
        try (Stream<Path> inside = Files.list(home)) {
            return inside.sorted().toList();
        } catch (NoSuchFileException e) {
            return List.of();
        }
    }

    /** Gives an original to each of these keys, and then removes it. It can be repeated after a crash at any point. */
    public void convert(Path home, Collection<String> keys) throws IOException {
        List<Path> files = entries(home);
        Path largest = null; // the others may be unfinished copies
        for (Path file : files) {
            largest = largest == null || Files.size(file) > Files.size(largest) ? file : largest;
        }
        if (largest != null) {
            for (String key : keys) {
                Path target = folder.resolve(key);
                if (!Files.exists(target) || Files.size(target) < Files.size(largest)) {
                    new FolderStore(folder).move(duplicate(largest), key, _ -> {});
                }
            }
            for (Path file : files) {
                if (!file.equals(largest)) {
                    Files.deleteIfExists(file);
                }
            }
            Files.deleteIfExists(largest);
        }
        try {
            Files.deleteIfExists(home);
        } catch (DirectoryNotEmptyException e) {
            return; // another process is converting it too
        }
    }

    private static Path duplicate(Path file) throws IOException {
        Path fresh = file.resolveSibling(UUID.randomUUID() + ".new");
        try {
            return Files.createLink(fresh, file);
        } catch (IOException | UnsupportedOperationException e) {
            return Files.copy(file, fresh);
        }
    }
}
