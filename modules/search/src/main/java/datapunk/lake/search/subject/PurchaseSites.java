package datapunk.lake.search.subject;

import datapunk.lake.model.Locality;
import datapunk.lake.model.kind.KindGroup;
import datapunk.lake.search.index.AreaNames;
import datapunk.lake.search.index.PlaceDirectory;
import datapunk.lake.search.receipt.Purchase;
import datapunk.lake.search.text.Tokens;
import java.io.IOException;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds where a booking lies: in the town of its address, or else in that of the stay with its name. A town that the
 * user has not been to is known only by its name, and by its country if the booking states one.
 */
final class PurchaseSites {
    private final FactScan scan;
    private final PlaceDirectory directory;

    PurchaseSites(FactScan scan) throws IOException {
        this.scan = scan;
        directory = scan.data.allows(KindGroup.PLACES)
                ? scan.data.openIndex().snapshot().directory()
                : new PlaceDirectory(Map.of(), Map.of());
    }

    Site locate(Purchase.Part part, LocalDate day) {
        Optional<Site> venue = findVenue(part.venue(), day);
        Optional<Locality> town = part.towns().stream()
                .flatMap(name -> findTown(name, part.country()).stream())
                .findFirst();
        if (venue.isPresent()
                && town.map(one ->
                                one.countryCode().equals(venue.get().locality().countryCode()))
                        .orElse(true)) {
            boolean isElsewhere = town.isPresent()
                    && !town.get().region().equals(venue.get().locality().region());
            return isElsewhere
                    ? new Site(town.get())
                    : new Site(
                            venue.get().placeId(),
                            venue.get().name(),
                            town.orElse(venue.get().locality()));
        }
        return town.map(Site::new).orElseGet(() -> describeUnvisited(part));
    }

    /** Of several places with the name, it is the one where the user was on the first day or the next. */
    private Optional<Site> findVenue(String name, LocalDate day) {
        List<Site> named = directory.places().getOrDefault(Tokens.normalise(name), List.of()).stream()
                .filter(_ -> !name.isEmpty())
                .map(place -> new Site(place.placeId(), name, Site.locate(place.lon(), place.lat())))
                .toList();
        if (named.size() < 2 || day.equals(Fact.UNDATED)) {
            return named.stream().filter(_ -> named.size() == 1).findFirst();
        }
        return Stream.of(day, day.plusDays(1))
                .flatMap(one -> scan.timeline.listStays(one).stream())
                .flatMap(stay -> named.stream()
                        .filter(site -> site.placeId().equals(stay.site().placeId())))
                .findFirst();
    }

    /** A station or airport begins with its town, as "Hamburg Hbf" does. The town of a name wins over its region. */
    private Optional<Locality> findTown(String written, String country) {
        List<String> words = Tokens.sequence(written);
        for (int length = words.size(); length > 0; length--) {
            String name = String.join(" ", words.subList(0, length));
            Optional<Locality> town = directory.areas().getOrDefault(name, Set.of()).stream()
                    .filter(one -> country.isEmpty()
                            || findCountry(country)
                                    .map(one.countryCode()::equals)
                                    .orElse(true))
                    .min(Comparator.comparing((Locality one) ->
                                    !Tokens.normalise(one.town()).equals(name))
                            .thenComparing(Locality::town));
            if (town.isPresent()) {
                return town;
            }
        }
        return Optional.empty();
    }

    private Site describeUnvisited(Purchase.Part part) {
        String code = findCountry(part.country()).orElse("");
        String zone = scan.data.asker().zone().getId();
        return part.towns().isEmpty() && code.isEmpty()
                ? Site.UNKNOWN
                : new Site(new Locality(
                        code,
                        Locale.of("", code).getDisplayCountry(Locale.ENGLISH),
                        "",
                        "",
                        zone,
                        part.towns().stream().findFirst().orElse("")));
    }

    private static Optional<String> findCountry(String written) {
        return AreaNames.findCountry(written).or(() -> AreaNames.findCountry(Tokens.normalise(written)));
    }
}
