package datapunk.lake.timeline.entry;

import datapunk.lake.model.media.TakeoutName;
import datapunk.lake.timeline.entry.MediaItem.Location;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Groups a photo with its sidecar, its edited copy and the video of a live photo. Names decide within a folder, whatever
 * the times are, because the owner may have corrected the date. Across folders the times must agree too. The order of
 * the items does not matter.
 */
public final class PhotoMatcher {
    private static final long QUARTER_HOUR = 900_000;
    /** The largest difference between two clocks on earth. */
    private static final long ZONES_APART = 26 * 4 * QUARTER_HOUR;
    /** Two programs record the time of one photo this closely; a live photo's video starts a little earlier. */
    private static final long TOLERANCE = 3_000;

    private static final Comparator<MediaItem> ORDER = Comparator.comparingLong(
                    (MediaItem item) -> item.time().orElse(Long.MAX_VALUE))
            .thenComparing(MediaItem::id)
            .thenComparing(item -> item.locations().getFirst().name());

    /** Why a file belongs to another item, the strongest reason first. */
    private enum Reason {
        SAME_NAME,
        SHORTENED_NAME,
        EDITED_COPY,
        COMPANION,
        UNKNOWN_SUFFIX,
        OTHER_FOLDER
    }

    private record Key(String folder, String stem, String number) {
        Key(String folder, TakeoutName name) {
            this(folder, name.stem(), name.number());
        }
    }

    /** One location of the item with this index. */
    private record Place(int item, String fileName, TakeoutName name) {}

    private record Match(int item, Reason reason) {}

    private final List<MediaItem> items;
    private final Map<Key, List<Place>> places = new HashMap<>();
    /** The files, by the names that they had before a clash made them longer. */
    private final Map<Key, List<Place>> namesakes = new HashMap<>();

    private final Map<String, NavigableMap<Long, List<Integer>>> sidecarsByTitle = new HashMap<>();
    /** A union-find forest. */
    private final int[] parents;

    private PhotoMatcher(List<MediaItem> unordered) {
        items = unordered.stream().sorted(ORDER).toList();
        parents = IntStream.range(0, items.size()).toArray();
        for (int i = 0; i < items.size(); i++) {
            MediaItem item = items.get(i);
            for (Location location : item.locations()) {
                TakeoutName name = TakeoutName.of(location.name());
                places.computeIfAbsent(new Key(location.folder(), name), _ -> new ArrayList<>(2))
                        .add(new Place(i, location.name(), name));
                if (!item.isSidecar()) {
                    namesakes
                            .computeIfAbsent(formerKey(location), _ -> new ArrayList<>(2))
                            .add(new Place(i, location.name(), name));
                }
            }
            if (item.isSidecar() && item.time().isPresent()) {
                sidecarsByTitle
                        .computeIfAbsent(looseName(item.title()), _ -> new TreeMap<>())
                        .computeIfAbsent(item.time().getAsLong(), _ -> new ArrayList<>(1))
                        .add(i);
            }
        }
    }

    /** The groups. In each, the item whose time counts is first: the sidecar, else the original, else a copy. */
    public static List<List<MediaItem>> match(List<MediaItem> items) {
        var matcher = new PhotoMatcher(items);
        matcher.joinAll();
        Map<Integer, List<MediaItem>> groups = new LinkedHashMap<>();
        for (int i = 0; i < matcher.items.size(); i++) {
            groups.computeIfAbsent(matcher.root(i), _ -> new ArrayList<>(2)).add(matcher.items.get(i));
        }
        return groups.values().stream().map(PhotoMatcher::ranked).toList();
    }

    /** The stems under which the relatives of a file can be found in its folder. */
    public static Stream<String> stems(String fileName) {
        return Stream.of(TakeoutName.of(fileName), TakeoutName.withAnySuffix(fileName), formerName(fileName))
                .distinct()
                .flatMap(TakeoutName::beginnings)
                .distinct();
    }

    private static TakeoutName formerName(String fileName) {
        return TakeoutName.of(TakeoutName.beforeRenaming(fileName));
    }

    private static Key formerKey(Location location) {
        return new Key(location.folder(), formerName(location.name()));
    }

    private void joinAll() {
        Map<UUID, Integer> byId = new HashMap<>();
        Set<Integer> described = new HashSet<>();
        for (int i = 0; i < items.size(); i++) {
            if (!items.get(i).isSidecar()) {
                // The same file with two times was read by two versions.
                join(byId.merge(items.get(i).id(), i, Math::min), i);
                for (Match match : bestMatches(i)) {
                    join(match.item(), i);
                    described.add(match.item());
                }
            }
        }
        joinSidecars(described);
    }

    /**
     * Joins the sidecars with one address: those in albums, and those exported before and after a correction. The
     * address alone does not join two that each have a file.
     */
    private void joinSidecars(Set<Integer> withFile) {
        Map<List<?>, Integer> first = new HashMap<>();
        List<Integer> sidecars = IntStream.range(0, items.size())
                .boxed()
                .filter(i -> items.get(i).isSidecar())
                .sorted(Comparator.comparing(i -> !withFile.contains(i)))
                .toList();
        for (int i : sidecars) {
            MediaItem item = items.get(i);
            int sameName =
                    first.merge(List.of(item.id(), item.locations().getFirst().name(), 0), i, (a, _) -> a);
            int sameTitleAndTime = first.merge(List.of(item.id(), item.title(), item.time()), i, (a, _) -> a);
            int sameTitle = first.merge(List.of(item.id(), item.title()), i, (a, _) -> a);
            int sameTime = first.merge(List.of(item.id(), item.time()), i, (a, _) -> a);
            boolean isCopy = !withFile.contains(i) || !shareFolder(item, items.get(sameTitleAndTime));
            Stream<Integer> same = Stream.of(sameName, isCopy ? sameTitleAndTime : i);
            Stream.concat(same, withFile.contains(i) ? Stream.of() : Stream.of(sameTitle, sameTime))
                    .filter(other -> other != i)
                    .findFirst()
                    .ifPresent(other -> join(other, i));
        }
    }

    private static boolean shareFolder(MediaItem a, MediaItem b) {
        return a.locations().stream()
                .anyMatch(here ->
                        b.locations().stream().anyMatch(there -> there.folder().equals(here.folder())));
    }

    /** The item that a file belongs to, and the sidecars that its copies in other folders have for the same time. */
    private List<Match> bestMatches(int index) {
        MediaItem file = items.get(index);
        List<Match> matches = new ArrayList<>();
        for (Location location : file.locations()) {
            addNeighbours(index, location, matches);
            addNamesakes(file, location, matches);
            addFromOtherFolders(file, location, matches);
        }
        Optional<Match> best = matches.stream()
                .min(Comparator.comparing(
                                (Match match) -> !items.get(match.item()).isSidecar())
                        .thenComparing(Match::reason)
                        .thenComparing(match -> !agree(file, items.get(match.item())))
                        .thenComparingLong(match -> distance(file, items.get(match.item())))
                        .thenComparingInt(Match::item));
        return best.stream()
                .flatMap(chosen -> matches.stream()
                        .filter(other -> other.equals(chosen)
                                || (other.reason() == Reason.SAME_NAME
                                        && distance(items.get(other.item()), items.get(chosen.item())) == 0)))
                .toList();
    }

    private void addNeighbours(int index, Location location, List<Match> matches) {
        MediaItem file = items.get(index);
        var own = new Place(index, location.name(), TakeoutName.of(location.name()));
        List<Place> neighbours = places.getOrDefault(new Key(location.folder(), own.name()), List.of());
        for (Place other : neighbours) {
            reason(own, other, neighbours).ifPresent(reason -> matches.add(new Match(other.item(), reason)));
        }
        TakeoutName base = TakeoutName.withAnySuffix(location.name());
        if (base.isEdited() && !own.name().isEdited()) {
            List<Place> originals = places.getOrDefault(new Key(location.folder(), base), List.of());
            boolean isDescribed =
                    originals.stream().anyMatch(other -> items.get(other.item()).isSidecar());
            originals.stream()
                    .filter(other -> isDescribed && !other.name().isEdited())
                    .filter(other -> file.time().isEmpty() || agree(file, items.get(other.item())))
                    .forEach(other -> matches.add(new Match(other.item(), Reason.UNKNOWN_SUFFIX)));
        }
    }

    /**
     * Each file of a photo is renamed on its own, so only the time tells that {@code IMG_0001_HEVC-4559381.MOV} belongs
     * to {@code IMG_0001-2369297.HEIC}, and not to {@code IMG_0001.HEIC}.
     */
    private void addNamesakes(MediaItem file, Location location, List<Match> matches) {
        TakeoutName own = TakeoutName.of(location.name());
        for (Place other : namesakes.getOrDefault(formerKey(location), List.of())) {
            if (other.name().stem().equals(own.stem()) || !agree(file, items.get(other.item()))) {
                continue;
            }
            if (own.isVideo() && !other.name().isVideo()) {
                matches.add(new Match(other.item(), Reason.COMPANION));
            } else if (own.isVideo() == other.name().isVideo()
                    && own.isEdited()
                    && !other.name().isEdited()) {
                matches.add(new Match(other.item(), Reason.EDITED_COPY));
            }
        }
    }

    private Optional<Reason> reason(Place own, Place other, List<Place> neighbours) {
        MediaItem file = items.get(own.item());
        MediaItem target = items.get(other.item());
        boolean sameMedium = own.name().isVideo() == other.name().isVideo();
        boolean isFar = distance(file, target) > ZONES_APART && distance(file, target) < Long.MAX_VALUE;
        if (target.isSidecar() && isSameFile(own, other)) {
            // Two exports can use one name for two photos.
            boolean isTaken = file.time().isPresent()
                    && !agree(file, target)
                    && neighbours.stream()
                            .filter(rival -> !items.get(rival.item()).isSidecar() && isSameFile(rival, other))
                            .anyMatch(rival -> !items.get(rival.item()).id().equals(file.id())
                                    && agree(items.get(rival.item()), target));
            return isTaken
                    ? Optional.empty()
                    : Optional.of(own.fileName().equals(other.fileName()) ? Reason.SAME_NAME : Reason.SHORTENED_NAME);
        }
        if (own.name().isEdited() && !other.name().isEdited() && sameMedium) {
            // Apple's edited copies keep their time, and its numbers repeat.
            boolean isApple =
                    own.fileName().startsWith("IMG_E") || own.fileName().contains("-adjusted");
            return isFar && isApple ? Optional.empty() : Optional.of(Reason.EDITED_COPY);
        }
        boolean isLiveVideo = !sameMedium
                && own.name().isVideo()
                && (agree(file, target) || (own.name().isMotion() && !isFar));
        boolean isCompanion = isLiveVideo
                || (target.isSidecar() && (target.companions().contains(own.fileName()) || agree(file, target)));
        return isCompanion ? Optional.of(Reason.COMPANION) : Optional.empty();
    }

    /** A sidecar's name may have lost the extension of its photo. */
    private static boolean isSameFile(Place file, Place sidecar) {
        String extension = sidecar.name().extension();
        return file.name().isEdited() == sidecar.name().isEdited()
                && (extension.isEmpty() || extension.equals(file.name().extension()));
    }

    private void addFromOtherFolders(MediaItem file, Location location, List<Match> matches) {
        NavigableMap<Long, List<Integer>> sidecars = sidecarsByTitle.get(looseName(location.name()));
        if (sidecars == null || file.time().isEmpty()) {
            return;
        }
        long time = file.time().getAsLong();
        sidecars.subMap(time - ZONES_APART, time + ZONES_APART).values().stream()
                .flatMap(List::stream)
                .filter(other -> agree(file, items.get(other)))
                .filter(other -> items.get(other).locations().stream()
                        .noneMatch(there -> there.folder().equals(location.folder())
                                && !TakeoutName.of(there.name())
                                        .number()
                                        .equals(TakeoutName.of(location.name()).number())))
                .forEach(other -> matches.add(new Match(other, Reason.OTHER_FOLDER)));
    }

    private static String looseName(String name) {
        return TakeoutName.of(name).stem().toLowerCase(Locale.ROOT);
    }

    /** Whether two times can be the same instant: a camera's clock may be whole quarters of an hour from UTC. */
    private static boolean agree(MediaItem a, MediaItem b) {
        long apart = distance(a, b);
        long rest = apart % QUARTER_HOUR;
        return apart <= ZONES_APART && Math.min(rest, QUARTER_HOUR - rest) <= TOLERANCE;
    }

    private static long distance(MediaItem a, MediaItem b) {
        return a.time().isPresent() && b.time().isPresent()
                ? Math.abs(a.time().getAsLong() - b.time().getAsLong())
                : Long.MAX_VALUE;
    }

    /** Of two versions of a sidecar, the one that differs from the camera has the owner's correction. */
    private static List<MediaItem> ranked(List<MediaItem> group) {
        if (group.size() == 1) {
            return group;
        }
        return group.stream()
                .sorted(Comparator.comparing((MediaItem item) -> item.time().isEmpty())
                        .thenComparing(item -> !item.isSidecar())
                        .thenComparing(item -> item.isSidecar()
                                ? group.stream().anyMatch(file -> !file.isSidecar() && agree(file, item))
                                : item.locations().stream()
                                        .allMatch(
                                                at -> TakeoutName.of(at.name()).isEdited()))
                        .thenComparing(item -> !item.isSidecar() && isVideo(item))
                        .thenComparing(ORDER))
                .toList();
    }

    private static boolean isVideo(MediaItem item) {
        return item.locations().stream()
                .anyMatch(at -> TakeoutName.of(at.name()).isVideo());
    }

    private void join(int a, int b) {
        parents[root(b)] = root(a);
    }

    private int root(int item) {
        int at = item;
        while (parents[at] != at) {
            parents[at] = parents[parents[at]];
            at = parents[at];
        }
        return at;
    }
}
