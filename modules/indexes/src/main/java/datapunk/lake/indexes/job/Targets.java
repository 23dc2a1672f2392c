package datapunk.lake.indexes.job;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.indexes.IndexInfo.Role;
import datapunk.lake.bus.indexes.IndexInfo.Status;
import datapunk.lake.bus.indexes.IndexJob.Action;
import datapunk.lake.bus.indexes.IndexesApi.StartJob;
import datapunk.lake.indexes.catalogue.Entry;
import datapunk.lake.indexes.catalogue.Expected;
import datapunk.lake.indexes.derived.Structure;
import datapunk.lake.model.program.CommandName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The indexes that a job works on. PostgreSQL's come first, because the lake's own depend on them. */
record Targets(List<Entry> entries, List<Structure> structures) {

    /** Resolves the names of a request, or refuses all of it. */
    static Targets of(StartJob request, List<Entry> all) {
        Action action = request.action();
        if (request.indexes().isEmpty()) {
            return everything(action, all);
        }
        if (action == Action.ADVISE) {
            throw refused("Advice covers all indexes. Leave out their names.");
        }
        List<Entry> entries = new ArrayList<>();
        List<Structure> structures = new ArrayList<>();
        for (String name : request.indexes()) {
            Optional<Entry> entry =
                    all.stream().filter(one -> one.name().equals(name)).findFirst();
            if (entry.isPresent()) {
                require(action, entry.get());
                entries.add(entry.get());
            } else {
                Structure structure = Structure.named(name).orElseThrow(() -> unknown(name));
                require(action, structure);
                structures.add(structure);
            }
        }
        return new Targets(entries, structures);
    }

    private static Targets everything(Action action, List<Entry> all) {
        return switch (action) {
            case CHECK -> new Targets(those(all, Set.of(Status.AVAILABLE)), List.of(Structure.values()));
            case ADVISE -> new Targets(all, List.of());
            case REBUILD ->
                new Targets(
                        those(all, Set.of(Status.AVAILABLE, Status.LEFTOVER, Status.BUILDING)),
                        Stream.of(Structure.values())
                                .filter(Structure::canBeRebuilt)
                                .toList());
            case ADD -> throw refused("Name the index to add. " + optionalIndexes());
            case DROP -> throw refused("Name the index to drop.");
        };
    }

    private static List<Entry> those(List<Entry> all, Set<Status> except) {
        return all.stream().filter(entry -> !except.contains(entry.status())).toList();
    }

    private static void require(Action action, Entry entry) {
        String name = entry.name();
        if (action == Action.DROP && entry.role() == Role.REQUIRED) {
            throw required(name);
        }
        if (action == Action.ADD && entry.role() != Role.OPTIONAL && entry.status() != Status.MISSING) {
            throw notOptional(name);
        }
        if ((action == Action.CHECK || action == Action.REBUILD) && entry.status() == Status.AVAILABLE) {
            throw refused("The optional index \"" + name + "\" has not been added. Add it first.");
        }
        if (action == Action.REBUILD && entry.status() == Status.LEFTOVER) {
            throw refused("\"" + name + "\" is a copy that an interrupted build left behind. Drop it instead.");
        }
    }

    private static void require(Action action, Structure structure) {
        if (action == Action.DROP) {
            throw required(structure.indexName());
        }
        if (action == Action.ADD) {
            throw notOptional(structure.indexName());
        }
        if (action == Action.REBUILD && !structure.canBeRebuilt()) {
            throw refused("The index \"" + structure.indexName()
                    + "\" is not derived from other data and cannot be rebuilt. If it is damaged, restore a backup.");
        }
    }

    int size() {
        return entries.size() + structures.size();
    }

    private static String optionalIndexes() {
        return Expected.all().values().stream()
                .filter(index -> index.kind() == Expected.Kind.OPTIONAL)
                .map(Expected::name)
                .sorted()
                .collect(Collectors.joining(", ", "The optional indexes are: ", "."));
    }

    private static FaultException unknown(String name) {
        String shown = name.length() > 80 ? name.substring(0, 80) + "…" : name;
        return Fault.missing(
                        "index-unknown",
                        "Unknown index \"" + shown + "\". List indexes with: " + CommandName.with("index list"))
                .exception();
    }

    private static FaultException required(String name) {
        return Fault.user("index-required", "The lake needs the index \"" + name + "\", so it cannot be dropped.")
                .exception();
    }

    private static FaultException notOptional(String name) {
        return refused("The index \"" + name + "\" already exists. " + optionalIndexes());
    }

    private static FaultException refused(String message) {
        return Fault.user("index-action", message).exception();
    }
}
