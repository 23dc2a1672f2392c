package datapunk.lake.model.kind;

import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.PlayKind;
import datapunk.lake.model.PurchaseKind;
import datapunk.lake.model.SelectableKind;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Translates the names of what users leave out or remove. These are the {@link KindGroup}s, and three parts of them that
 * API keys do not tell apart: {@code music} and {@code films} of {@code web}, and {@code notes} of {@code documents}.
 */
public final class KindSelection {
    /** All names, for help texts. */
    public static final String HELP = KindGroup.HELP + ", music and films (parts of web), notes (part of documents)";

    private static final List<SelectableKind> PARTS = List.of(PlayKind.MUSIC, PlayKind.FILMS, ObservationKind.NOTE);

    /** All names, in the order in which they are listed. */
    public static final List<String> NAMES = Stream.concat(
                    Stream.of(KindGroup.values()).map(KindGroup::code),
                    PARTS.stream().map(KindSelection::namePart))
            .toList();

    private KindSelection() {}

    /** The kinds that some of the {@link #NAMES} stand for. */
    public static Set<SelectableKind> parse(Collection<String> names) {
        Set<SelectableKind> kinds = new HashSet<>(KindGroup.kinds(
                names.stream().flatMap(name -> KindGroup.of(name).stream()).toList()));
        PARTS.stream().filter(part -> names.contains(namePart(part))).forEach(kinds::add);
        return kinds;
    }

    /** The names of some kinds. A part is named only if its group is not. */
    public static List<String> listNames(Set<SelectableKind> kinds) {
        Set<KindGroup> groups = KindGroup.of(kinds.stream()
                .filter(kind -> !PARTS.contains(kind) && kind != PurchaseKind.GOOGLE)
                .map(SelectableKind::storedKind)
                .toList());
        Stream<String> parts = PARTS.stream()
                .filter(part -> kinds.contains(part) && !groups.contains(KindGroup.of(part.storedKind())))
                .map(KindSelection::namePart);
        return Stream.concat(groups.stream().map(KindGroup::code), parts).toList();
    }

    /** The kinds with these codes. One that only a newer version knows is left out. */
    public static Set<SelectableKind> decode(Collection<String> codes) {
        return Stream.<SelectableKind[]>of(ObservationKind.values(), PlayKind.values(), PurchaseKind.values())
                .flatMap(Stream::of)
                .filter(kind -> codes.contains(kind.code()))
                .collect(Collectors.toSet());
    }

    /** Those of the kinds that include all records of their streams. */
    public static Set<ObservationKind> selectWhole(Set<SelectableKind> kinds) {
        return kinds.stream()
                .map(SelectableKind::storedKind)
                .filter(kinds::contains)
                .collect(Collectors.toSet());
    }

    /** What remains of some kinds without others. For example, all plays without music are the films. */
    public static Set<SelectableKind> subtract(Set<SelectableKind> kinds, Set<SelectableKind> others) {
        Set<SelectableKind> left = new HashSet<>(kinds);
        if (others.stream().anyMatch(PlayKind.class::isInstance) && left.remove(ObservationKind.WATCH)) {
            left.addAll(List.of(PlayKind.values()));
        }
        left.removeIf(kind -> others.contains(kind) || others.contains(kind.storedKind()));
        if (others.contains(ObservationKind.APP_USE)) {
            left.remove(PurchaseKind.GOOGLE); // They were left out as a part of web.
        }
        return left;
    }

    private static String namePart(SelectableKind part) {
        return part == ObservationKind.NOTE ? "notes" : part.code();
    }
}
