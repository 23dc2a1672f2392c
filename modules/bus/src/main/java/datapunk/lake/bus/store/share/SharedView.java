package datapunk.lake.bus.store.share;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.store.Area;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.geo.privacy.RoutePoint;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * What a link shows, with the privacy zones removed. Times are UTC milliseconds, positions are degrees, and a zone is
 * a time zone.
 *
 * @param days only those with something to show
 * @param bounds of what is shown
 * @param withheld for the owner alone
 * @param choices for the owner alone, and empty except in a preview
 */
public record SharedView(
        List<SharedDay> days,
        Optional<SharedPosition> position,
        Optional<SharedAlbum> album,
        Optional<Area.Box> bounds,
        Withheld withheld,
        Choices choices)
        implements BusMessage {
    public SharedView {
        days = List.copyOf(days);
    }

    /** The photos of all days, in order. */
    public Stream<SharedPhoto> photos() {
        return days.stream().flatMap(day -> day.photos().stream());
    }

    /** One local day. */
    public record SharedDay(
            LocalDate date, List<SharedStay> stays, List<SharedRoute> routes, List<SharedPhoto> photos) {
        public SharedDay {
            stays = List.copyOf(stays);
            routes = List.copyOf(routes);
            photos = List.copyOf(photos);
        }
    }

    /** The part of a stay on one day. */
    public record SharedStay(
            long start, long end, String zone, double lon, double lat, String name, String town, String country) {}

    /** A visible part of a move on one day. It has at least two points. */
    public record SharedRoute(String zone, String mode, long metres, List<RoutePoint> path) {
        public SharedRoute {
            path = List.copyOf(path);
        }
    }

    /**
     * A photo, with its upright size in pixels.
     *
     * @param items those that it consists of
     */
    public record SharedPhoto(
            ItemId id, ItemId file, List<UUID> items, String zone, double lon, double lat, int width, int height) {
        public SharedPhoto {
            items = List.copyOf(items);
        }
    }

    /** The live position, with its accuracy in metres. */
    public record SharedPosition(double lon, double lat, long time, Optional<Double> accuracy) {}

    /**
     * What the owner decides one by one.
     *
     * @param places those outside the privacy zones, in the order of their first stay
     * @param chatPhotos the pictures of chats that were chosen, or that a request for all photos has left out
     */
    public record Choices(List<PlaceChoice> places, List<SharedPhoto> chatPhotos) {
        /** Nothing to decide. */
        public static final Choices NONE = new Choices(List.of(), List.of());

        public Choices {
            places = List.copyOf(places);
            chatPhotos = List.copyOf(chatPhotos);
        }
    }

    /**
     * A place of the shared days.
     *
     * @param isHidden whether the link hides it, which may be because of a place nearby
     */
    public record PlaceChoice(String id, String name, String town, boolean isOftenSleptAt, boolean isHidden) {}

    /** How many stays and photos were left out, and how many moves were shortened or left out. */
    public record Withheld(int stays, int routes, int photos) {}
}
