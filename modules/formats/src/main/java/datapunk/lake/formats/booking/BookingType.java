package datapunk.lake.formats.booking;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What was booked. */
enum BookingType {
    FLIGHT("flight"),
    TRAIN("train"),
    BUS("bus"),
    LODGING("lodging|hotel|hostel|motel|resort|bedandbreakfast"),
    EVENT(".*event|festival"),
    RESTAURANT("foodestablishment|restaurant"),
    CAR("rentalcar|carrental|car$"),
    OTHER("");

    @SuppressWarnings("ImmutableEnumChecker") // A pattern is immutable.
    private final Pattern names;

    BookingType(String names) {
        this.names = Pattern.compile(names);
    }

    /** Finds the type that the first known one of some schema.org types in lower case stands for. */
    static BookingType find(List<String> types) {
        return types.stream()
                .flatMap(name -> Stream.of(values())
                        .filter(type ->
                                type != OTHER && type.names.matcher(name).lookingAt()))
                .findFirst()
                .orElse(OTHER);
    }

    String code() {
        return name().toLowerCase(Locale.ROOT);
    }
}
