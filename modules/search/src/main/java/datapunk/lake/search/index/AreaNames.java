package datapunk.lake.search.index;

import datapunk.lake.geo.GermanTowns;
import datapunk.lake.model.Locality;
import datapunk.lake.search.text.Tokens;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The names by which a search finds an area. */
public final class AreaNames {
    private static final Map<String, List<String>> ALIASES = Map.of(
            "US", List.of("USA", "US", "America", "Amerika", "Vereinigten Staaten"),
            "GB", List.of("UK", "Britain", "Great Britain", "Großbritannien", "Vereinigten Königreich"),
            "NL", List.of("Holland", "Niederlanden"),
            "CZ", List.of("Czech Republic", "Tschechischen Republik"),
            "TR", List.of("Turkey"),
            "KR", List.of("Korea"));

    /** The codes of all countries, by their codes and normalised names. */
    private static final Map<String, String> COUNTRIES = new HashMap<>();

    static {
        for (String code : Locale.getISOCountries()) {
            of(new Locality(code, "", "", "", "", "")).forEach(name -> COUNTRIES.put(name, code));
        }
    }

    private AreaNames() {}

    /** Finds the ISO code of a country by that code or by a normalised name. */
    public static Optional<String> findCountry(String name) {
        return Optional.ofNullable(COUNTRIES.get(name));
    }

    /** The normalised names of a town, its region and its country, and the country's code in capitals. */
    public static Set<String> of(Locality at) {
        Stream<String> names = Stream.of(
                        Stream.of(
                                at.town(),
                                GermanTowns.translate(at.countryCode(), at.town()),
                                at.region(),
                                at.country()),
                        DerivedRecords.countryNames(at.countryCode()),
                        ALIASES.getOrDefault(at.countryCode(), List.of()).stream())
                .flatMap(some -> some.map(Tokens::normalise));
        return Stream.concat(names, Stream.of(at.countryCode()))
                .filter(name -> !name.isEmpty())
                .collect(Collectors.toSet());
    }

    /** The same names, and each also in its {@link Tokens#compact} form. */
    public static Set<String> listWithCompact(Locality at) {
        return of(at).stream()
                .flatMap(name -> Stream.of(name, Tokens.join(name)))
                .collect(Collectors.toSet());
    }
}
