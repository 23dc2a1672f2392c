package datapunk.lake.sample.picture;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** What a picture shows, and the places of the life at which it does. */
public enum Scenery {
    TOWN("Vrijthof, Wyck, Martinitoren, Grote Markt, Zurenborg, Nyhavn, Superkilen, Christiania, Lilla Torg, Alfama,"
            + " Bairro Alto, LX Factory, Miradouro da Graça, Ribeira, Clérigos, Unterseen, Peace Palace"),
    SKYLINE("Erasmusbrug, Västra Hamnen, Brooklyn Bridge Park, High Line, Williamsburg, Harlem, Statue of Liberty,"
            + " Shibuya"),
    TEMPLE("Sensō-ji, Meiji Jingū, Great Buddha, Hase-dera, Fushimi Inari, Kiyomizu-dera, Philosopher's Path,"
            + " Tōdai-ji"),
    PARK("Noorderplantsoen, Botanical garden, Park café, Garden centre, Het Park, Kralingen, Assistens Cemetery,"
            + " Fælledparken, Parque Eduardo VII, Serralves, Central Park, Ueno Park, Shinjuku Gyoen, Arashiyama,"
            + " Deer park, Botanic Garden"),
    SEA("Scheveningen, Beach, Lighthouse, Naval museum, Islands Brygge, Belém, Foz do Douro, Viaduct Harbour,"
            + " Mission Bay, Oneroa Beach, ferry"),
    HILLS("Sint-Pietersberg, Dunes, Palace of Pena, Moorish castle, Mount Eden, Zealandia, Mount Victoria"),
    MOUNTAINS("Höhematte, Staubbach Falls, Trümmelbach Falls, hike"),
    LAKE("Lake of Thun, Lake shore"),
    MARKET("Fish market, Market, Markthal, Torvehallerne, Tsukiji, Nishiki Market"),
    GALLERY("Museum, Mauritshuis, Groninger Museum, MAS, Louisiana, Gulbenkian, Woodcarving museum,"
            + " Museum of Modern Art, Auckland Museum, Te Papa, Concert hall"),
    ROOM("Friends in Paddepoel, Friends on Korreweg, Friends in Oog in Al, Friends in Overvecht, Parents,"
            + " Restaurant by the canal, Bakery in Jægersborggade, Port cellars");

    private static final double MOUNTAINS_ABOVE_METRES = 400;

    private final String places;

    Scenery(String places) {
        this.places = places;
    }

    /** Returns the scenery that lists a place. */
    public static Optional<Scenery> findListed(String place) {
        return Arrays.stream(values())
                .filter(scenery -> List.of(scenery.places.split(", ", -1)).contains(place))
                .findFirst();
    }

    /** Returns the scenery of any place. One that is not listed is a room, and a ferry in the mountains is on a lake. */
    public static Scenery choose(String place, double altitude) {
        Scenery listed = findListed(place).orElse(ROOM);
        return listed == SEA && altitude > MOUNTAINS_ABOVE_METRES ? LAKE : listed;
    }
}
