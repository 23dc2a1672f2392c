package datapunk.lake.search.answer;

import datapunk.lake.geo.Gazetteer;
import datapunk.lake.model.Locality;
import datapunk.lake.search.index.AreaNames;
import datapunk.lake.search.index.DerivedRecords.Derived;
import datapunk.lake.search.index.Documents;
import datapunk.lake.search.index.PlaceCategories;
import datapunk.lake.search.index.PlaceDirectory;
import datapunk.lake.search.subject.CallerData;
import datapunk.lake.search.subject.PlaceCondition;
import datapunk.lake.search.subject.Site;
import datapunk.lake.search.text.Tokens;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.time.LocalDate;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.lucene.index.Term;
import org.apache.lucene.search.TermQuery;
import org.jspecify.annotations.Nullable;

/** Finds the countries, regions, towns and places that a name can mean. For one request that may read places. */
final class PlaceNames {
    private static final String ABROAD = "abroad";

    private final CallerData data;
    private final Map<Locality, Set<String>> areaNames = new HashMap<>();
    private final Map<String, Set<Locality>> areas;
    private final Map<String, List<Derived>> places;
    private @Nullable PlaceKinds kinds;
    private @Nullable List<Locality> homeLocalities;

    /** One meaning of a name. It is exact if the whole name was given. */
    record PlaceMatch(String name, String id, String detail, boolean isExact, PlaceCondition condition) {}

    PlaceNames(CallerData data) throws IOException {
        this.data = data;
        PlaceDirectory directory = data.openIndex().snapshot().directory();
        places = directory.places();
        areas = new HashMap<>(directory.areas());
    }

    /** Adds an area that is known only from the positions of photos. */
    private void addPhotoArea(String name) throws IOException {
        data.openIndex()
                .forEach(
                        new TermQuery(new Term(Documents.AREAS, name)),
                        photo -> areas.computeIfAbsent(name, _ -> new LinkedHashSet<>())
                                .add(Gazetteer.load().localityOfCell(photo.cell())));
    }

    /** Adds an area that is known only from a home that the user has set. */
    private void addHomeArea(String name) {
        if (homeLocalities == null) {
            homeLocalities = CallerData.listObjects(data.readOverview(), "homes").stream()
                    .map(Site::locate)
                    .toList();
        }
        homeLocalities.stream()
                .filter(locality -> listNames(locality).contains(name))
                .forEach(locality ->
                        areas.computeIfAbsent(name, _ -> new LinkedHashSet<>()).add(locality));
    }

    private static Site locate(Derived place) {
        return new Site(place.placeId(), place.item().texts().title(), Site.locate(place.lon(), place.lat()));
    }

    private Set<String> listNames(Locality locality) {
        return areaNames.computeIfAbsent(locality, AreaNames::of);
    }

    List<PlaceMatch> findById(String id) {
        if (id.equals(ABROAD)) {
            return matchAbroad();
        }
        if (AreaNames.findCountry(id).equals(Optional.of(id))) {
            return List.of(matchCountry(id));
        }
        return places.values().stream()
                .flatMap(List::stream)
                .filter(site -> site.placeId().equals(id))
                .limit(1)
                .map(PlaceNames::locate)
                .map(site -> matchPlaces(List.of(site), "", true))
                .toList();
    }

    /** Returns the value of the condition {@code kind} for a word such as "museums", if the caller has such a place. */
    Optional<String> findKind(String word) {
        return nameKind(word).filter(kind -> !listPlacesOfKind(kind).isEmpty());
    }

    /** Finds the places of a kind as one match, or nothing if the caller has none. */
    List<PlaceMatch> findByKind(String word) {
        String kind = nameKind(word).orElse("");
        Set<String> ids = kind.isEmpty() ? Set.of() : listPlacesOfKind(kind);
        var condition = new PlaceCondition(false, (site, _) -> ids.contains(site.placeId()));
        return ids.isEmpty() ? List.of() : List.of(new PlaceMatch(kind, "", "", true, condition));
    }

    private Optional<String> nameKind(String word) {
        if (kinds == null) {
            kinds = new PlaceKinds(places.values().stream()
                    .flatMap(List::stream)
                    .map(Derived::category)
                    .collect(Collectors.toSet()));
        }
        return kinds.findKind(Tokens.normalise(word));
    }

    /** Lists the IDs of the places that have a kind as their category, or one of its words in their name. */
    private Set<String> listPlacesOfKind(String kind) {
        List<String> words = Stream.concat(Stream.of(kind), PlaceKinds.listSynonyms(kind).stream())
                .distinct()
                .toList();
        Map<String, Boolean> categories = new HashMap<>();
        return Stream.concat(
                        places.values().stream()
                                .flatMap(List::stream)
                                .filter(place -> categories.computeIfAbsent(
                                        place.category(),
                                        category -> !Collections.disjoint(PlaceCategories.listWords(category), words))),
                        listContaining(words).flatMap(name -> places.getOrDefault(name, List.of()).stream()))
                .map(Derived::placeId)
                .collect(Collectors.toSet());
    }

    /** Finds a name, or a name within the area that follows it after a comma. */
    List<PlaceMatch> find(String text) throws IOException {
        List<PlaceMatch> whole = findAnySpelling(text, _ -> true, "");
        int comma = text.lastIndexOf(',');
        if (!whole.isEmpty() || comma < 0) {
            return whole.isEmpty() ? findById(text) : whole;
        }
        String area = Tokens.normalise(text.substring(comma + 1));
        return findAnySpelling(
                text.substring(0, comma), locality -> listNames(locality).contains(area), text.substring(comma));
    }

    /** "Sensoji" is tried as "senso ji" if nothing has the name as it was typed. */
    private List<PlaceMatch> findAnySpelling(String text, Predicate<Locality> within, String suffix)
            throws IOException {
        List<PlaceMatch> found = find(Tokens.normalise(text), within, suffix);
        if (found.isEmpty()) {
            for (List<String> words : data.openIndex().snapshot().getSpellings().listOthers(Tokens.sequence(text))) {
                found = found.isEmpty() ? find(String.join(" ", words), within, suffix) : found;
            }
        }
        return found;
    }

    /** The first rule that finds anything decides: an area, a category, a whole name, part of a name, and then a synonym. */
    private List<PlaceMatch> find(String name, Predicate<Locality> within, String suffix) throws IOException {
        if (!areas.containsKey(name)) {
            addPhotoArea(name);
            addHomeArea(name);
        }
        List<String> synonyms = PlaceKinds.listSynonyms(name);
        boolean isRole = PlaceKinds.isRole(synonyms);
        return Stream.<Supplier<List<PlaceMatch>>>of(
                        () -> synonyms.contains("home") && suffix.isEmpty() ? matchHomes(synonyms) : List.of(),
                        () -> matchAreas(name, within, true),
                        () -> matchCategory(name, within, suffix),
                        () -> selectPlaces(Stream.of(name), within, suffix, true),
                        () ->
                                AreaNames.findCountry(name)
                                        .filter(_ -> suffix.isEmpty())
                                        .map(PlaceNames::matchCountry)
                                        .stream()
                                        .toList(),
                        () -> selectPlaces(synonyms.stream(), within, suffix, true),
                        () -> areas.keySet().stream()
                                .filter(area -> synonyms.isEmpty() && area.startsWith(name + " "))
                                .sorted()
                                .flatMap(area -> matchAreas(area, within, false).stream())
                                .toList(),
                        () -> selectPlaces(listContaining(isRole ? List.of() : List.of(name)), within, suffix, false),
                        () -> selectPlaces(listContaining(isRole ? List.of() : synonyms), within, suffix, false))
                .map(Supplier::get)
                .filter(found -> !name.isEmpty() && !found.isEmpty())
                .findFirst()
                .orElse(List.of());
    }

    /** "The gym" is every place of that category, and every place with that word in its name. */
    private List<PlaceMatch> matchCategory(String word, Predicate<Locality> within, String suffix) {
        List<Derived> found = places.values().stream()
                .flatMap(List::stream)
                .filter(place -> PlaceCategories.listWords(place.category()).contains(word))
                .filter(place -> within.test(locate(place).locality()))
                .toList();
        if (found.isEmpty()) {
            return List.of();
        }
        PlaceMatch all = matchPlaces(
                Stream.concat(
                                found.stream(),
                                listContaining(List.of(word))
                                        .flatMap(name -> places.getOrDefault(name, List.of()).stream()))
                        .map(PlaceNames::locate)
                        .filter(site -> within.test(site.locality()))
                        .toList(),
                suffix,
                true);
        return List.of(all.id().isEmpty() ? new PlaceMatch(word + suffix, "", "", true, all.condition()) : all);
    }

    /** A place that is labelled "Church Street" is no church. */
    private Stream<String> listContaining(List<String> parts) {
        return parts.stream()
                .flatMap(part -> places.entrySet().stream()
                        .filter(named -> hasWords(named.getKey(), part)
                                && named.getValue().stream()
                                        .anyMatch(place -> place.streetLabel().isEmpty()))
                        .map(Map.Entry::getKey));
    }

    /** The label of an unnamed place is no name: one such place is not the whole district. */
    private static boolean hasWords(String name, String words) {
        return name.contains(words)
                && !name.matches("place( \\d+)? (in|at) .*")
                && (" " + name + " ").contains(" " + words + " ");
    }

    /** Places of the same name count together. */
    private List<PlaceMatch> selectPlaces(
            Stream<String> names, Predicate<Locality> within, String suffix, boolean isExact) {
        return names.distinct()
                .sorted()
                .map(name -> places.getOrDefault(name, List.of()).stream()
                        .map(PlaceNames::locate)
                        .filter(site -> within.test(site.locality()))
                        .toList())
                .filter(sites -> !sites.isEmpty())
                .map(sites -> matchPlaces(sites, suffix, isExact))
                .toList();
    }

    private static PlaceMatch matchPlaces(List<Site> sites, String suffix, boolean isExact) {
        Set<String> ids = sites.stream().map(Site::placeId).collect(Collectors.toSet());
        // The shortest name has no number, so it stands for all places in a street.
        Site first = Collections.min(
                sites, Comparator.comparingInt(site -> site.name().length()));
        return new PlaceMatch(
                first.name() + (ids.size() == 1 ? "" : suffix),
                ids.size() == 1 ? first.placeId() : "",
                first.locality().town(),
                isExact,
                new PlaceCondition(false, (site, _) -> ids.contains(site.placeId())));
    }

    /** A town and a region of the same name in one country count together, as in a search. */
    private List<PlaceMatch> matchAreas(String name, Predicate<Locality> within, boolean isExact) {
        Map<String, Locality> byCountry = new TreeMap<>();
        areas.getOrDefault(name, Set.of()).forEach(locality -> byCountry.putIfAbsent(locality.countryCode(), locality));
        return byCountry.values().stream()
                .filter(within)
                .map(at -> {
                    String code = at.countryCode();
                    if (AreaNames.findCountry(name).equals(Optional.of(code))
                            || Tokens.normalise(at.country()).equals(name)) {
                        return matchCountry(code);
                    }
                    String full = Tokens.normalise(at.region()).equals(name) ? at.region() : at.town();
                    String key = Tokens.normalise(full);
                    return new PlaceMatch(
                            byCountry.size() == 1 ? full : full + ", " + at.country(),
                            "",
                            "",
                            isExact,
                            new PlaceCondition(
                                    true,
                                    (site, _) -> site.locality().countryCode().equals(code)
                                            && listNames(site.locality()).contains(key)));
                })
                .toList();
    }

    private static PlaceMatch matchCountry(String code) {
        return new PlaceMatch(
                Locale.of("", code).getDisplayCountry(Locale.ENGLISH),
                code,
                "",
                true,
                new PlaceCondition(
                        true, (site, _) -> site.locality().countryCode().equals(code)));
    }

    /** Home is a place of that name, and the home of the time whatever the user has called it. */
    private List<PlaceMatch> matchHomes(List<String> names) {
        Set<String> named = names.stream()
                .flatMap(name -> places.getOrDefault(name, List.of()).stream())
                .map(Derived::placeId)
                .collect(Collectors.toSet());
        NavigableMap<LocalDate, String> homes = listHomes(data.readOverview(), home -> home.getString("place"));
        var atHome = new PlaceCondition(
                false,
                (site, day) -> named.contains(site.placeId())
                        || findHome(homes, day).filter(site.placeId()::equals).isPresent());
        return homes.isEmpty() ? List.of() : List.of(new PlaceMatch("Home", "", "", true, atHome));
    }

    /** Returns a value for each home by its first day. A period without a home has an empty one. */
    private static NavigableMap<LocalDate, String> listHomes(JsonObject life, Function<JsonObject, String> value) {
        NavigableMap<LocalDate, String> homes = new TreeMap<>();
        for (JsonObject home : CallerData.listObjects(life, "homes")) {
            if (home.getInteger("town") >= 0) {
                homes.put(LocalDate.parse(home.getString("from")), value.apply(home));
                homes.put(LocalDate.parse(home.getString("to")).plusDays(1), "");
            }
        }
        return homes;
    }

    private static Optional<String> findHome(NavigableMap<LocalDate, String> homes, LocalDate day) {
        return Optional.ofNullable(homes.floorEntry(day))
                .map(Map.Entry::getValue)
                .filter(home -> !home.isEmpty());
    }

    private List<PlaceMatch> matchAbroad() {
        JsonObject life = data.readOverview();
        List<JsonObject> towns = CallerData.listObjects(life, "towns");
        NavigableMap<LocalDate, String> homes =
                listHomes(life, home -> towns.get(home.getInteger("town")).getString("country"));
        var outside = new PlaceCondition(
                true,
                (site, day) -> findHome(homes, day)
                        .filter(home ->
                                !List.of("", home).contains(site.locality().countryCode()))
                        .isPresent());
        return homes.isEmpty() ? List.of() : List.of(new PlaceMatch(ABROAD, ABROAD, "", true, outside));
    }
}
