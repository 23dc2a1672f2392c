package datapunk.lake.bus.store.gallery;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.Question;
import datapunk.lake.bus.store.Scope;
import datapunk.lake.bus.store.TimelineScope;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Owner;
import java.util.Set;

/** Queries about photos and videos. Each appears once, however many sidecars and copies it has. */
public final class GalleryQuestions {
    /** No photo has an ID. */
    public static final Fault PHOTO_UNKNOWN =
            Fault.missing("photo-unknown", "Photo not found. List photos with GET /api/photos.");

    /** A change of the timeline that moves a photo is published as a change of media too. */
    private static final Scope PHOTOS = Scope.of(Period.ALWAYS, Set.of(ObservationKind.MEDIA));

    private static final Scope WITH_PLACES =
            Scope.of(Period.ALWAYS, Set.of(ObservationKind.MEDIA, ObservationKind.STAY));

    private GalleryQuestions() {}

    /** A query about the photos that pass a filter. */
    public interface Filtered extends Question {
        /** Which photos are wanted. */
        PhotoFilter filter();

        @Override
        default Scope scope() {
            return filter().place().isPresent() ? WITH_PLACES : PHOTOS;
        }

        /** A filter by place reads the list of places. */
        @Override
        default TimelineScope timelineScope() {
            return TimelineScope.TOTALS;
        }
    }

    /** A page of photos, by day and time; undated ones by name. */
    public record Page(Owner owner, PhotoFilter filter, boolean newestFirst, int skip, int limit) implements Filtered {
        @Override
        public String words() {
            return "page of photos";
        }
    }

    /** The number of photos on each day. */
    public record Days(Owner owner, PhotoFilter filter) implements Filtered {
        @Override
        public String words() {
            return "days with photos";
        }
    }

    /** The albums that have such photos, and the user's other albums. */
    public record Albums(Owner owner, PhotoFilter filter) implements Filtered {
        @Override
        public String words() {
            return "photo albums";
        }
    }

    /** At most {@code limit} photos, spread evenly over all. */
    public record Sample(Owner owner, PhotoFilter filter, int limit) implements Filtered {
        @Override
        public String words() {
            return "sample of photos";
        }
    }

    /** The photos grouped by position, for a map at this zoom. */
    public record Clusters(Owner owner, PhotoFilter filter, int zoom) implements Filtered {
        @Override
        public String words() {
            return "photo clusters, zoom " + zoom;
        }
    }

    /** The photo that an entry, a search result or a file belongs to. */
    public record Single(Owner owner, String id, String zone) implements Question {
        @Override
        public Scope scope() {
            return PHOTOS;
        }

        @Override
        public String words() {
            return "photo " + id;
        }
    }
}
