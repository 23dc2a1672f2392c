package datapunk.lake.objects.originals;

import datapunk.lake.model.Owner;
import datapunk.lake.objects.StoredObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Notes in the store which file has taken the place of a rewritten original. A database that is taken back to an earlier
 * time names the former file, and would otherwise lose all the rest of it. A note is an object with only a name.
 */
public record Successors(OriginalStore originals, Owner owner) {
    private String prefix() {
        return "successors/" + owner.shard() + "/";
    }

    /** Adds a note, by way of a temporary folder. */
    public void add(String former, String successor, Path folder) throws IOException {
        String name = OriginalKey.sha256(former) + "-" + OriginalKey.sha256(successor);
        originals.move(Files.writeString(folder.resolve(name), "\n"), prefix() + name);
    }

    /** Returns the existing successor of each original that is gone, and deletes the notes that lead to no file. */
    public Map<String, String> resolve() throws IOException {
        Map<String, List<String>> next = new HashMap<>();
        List<String> notes = list();
        notes.forEach(note ->
                next.computeIfAbsent(readKey(note, 0), _ -> new ArrayList<>()).add(readKey(note, 1)));
        Map<String, String> found = new HashMap<>();
        for (String note : notes) {
            Optional<String> existing = follow(readKey(note, 1), next);
            if (existing.isEmpty()) {
                originals.delete(note);
            } else if (originals.size(readKey(note, 0)).isEmpty()) {
                found.put(readKey(note, 0), existing.get());
            }
        }
        return found;
    }

    private Optional<String> follow(String first, Map<String, List<String>> next) throws IOException {
        Set<String> seen = new HashSet<>();
        Deque<String> keys = new ArrayDeque<>(List.of(first));
        while (!keys.isEmpty()) {
            String key = keys.removeFirst();
            if (seen.add(key)) {
                if (originals.size(key).isPresent()) {
                    return Optional.of(key);
                }
                keys.addAll(next.getOrDefault(key, List.of()));
            }
        }
        return Optional.empty();
    }

    /** Deletes all notes of the account. */
    public void deleteAll() throws IOException {
        for (String note : list()) {
            originals.delete(note);
        }
    }

    private String readKey(String note, int part) {
        return OriginalKey.of(owner, note.substring(prefix().length()).split("-", -1)[part]);
    }

    private List<String> list() throws IOException {
        return originals.listObjects(prefix()).stream()
                .map(StoredObject::key)
                .filter(key -> key.substring(prefix().length()).matches("[0-9a-f]{64}-[0-9a-f]{64}"))
                .toList();
    }
}
