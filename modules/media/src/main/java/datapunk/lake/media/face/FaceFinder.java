package datapunk.lake.media.face;

import datapunk.lake.bus.immich.ImmichApi;
import datapunk.lake.bus.media.FaceApi.PhotoFaces;
import datapunk.lake.bus.media.MediaApi.Item;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.feed.FeedApi;
import datapunk.lake.bus.store.feed.FeedItem;
import datapunk.lake.media.work.Workspace;
import datapunk.lake.model.Owner;
import datapunk.lake.model.media.Face;
import datapunk.lake.model.media.FaceRegions;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the faces of a photo. Its names are those that search has. Each gets its rectangles from the first source that
 * has any for it: the XMP sidecars from the newest on, the file that is shown, and Immich. All methods block.
 */
record FaceFinder(Workspace workspace) {
    /** The faces in a photo's file, and how many pixels that has. Without a file, there are only names. */
    record MarkedPhoto(PhotoFaces tags, Optional<Item> file, double pixels) {}

    private record Part(ItemId id, String feed, boolean isShown, JsonObject attributes) {
        double readNumber(String name) {
            return attributes.getValue(name) instanceof Number number ? number.doubleValue() : 0;
        }

        /** 0 for a file that is stored sideways in an unknown direction, because an older reader has read it. */
        int readOrientation() {
            int known = (int) readNumber("orientation");
            return known > 0 || attributes.containsKey("rotated") ? known : 1;
        }

        double countPixels() {
            return readNumber("width") * readNumber("height");
        }

        List<Face> place(FaceRegions regions) {
            return regions.place((long) readNumber("width"), (long) readNumber("height"), readOrientation());
        }
    }

    /** Finds the photo that has an item. Empty if it is hidden, trashed or unknown. */
    Optional<MarkedPhoto> find(Item item, boolean asksImmich) {
        Owner owner = item.owner();
        var key = new FeedApi.ItemKey(
                FeedApi.PHOTOS,
                0,
                item.id().hasTime() ? item.id().time() : FeedItem.NO_TIME,
                item.id().item());
        return workspace.ask(FeedApi.ITEMS, new FeedApi.ReadItems(owner, List.of(key), false)).items().stream()
                .findFirst()
                .map(photo -> mark(owner, photo, asksImmich));
    }

    private MarkedPhoto mark(Owner owner, FeedItem photo, boolean asksImmich) {
        List<String> names = photo.texts().people();
        List<Part> parts = names.isEmpty() ? List.of() : readParts(owner, photo.key());
        Optional<Part> shown = parts.stream().filter(Part::isShown).findFirst();
        if (shown.isEmpty()
                || !String.valueOf(shown.get().attributes().getValue("type")).startsWith("image/")) {
            return new MarkedPhoto(new PhotoFaces(names, List.of(), false), Optional.empty(), 0);
        }
        Part file = shown.get();
        Set<String> unmarked = new HashSet<>(names);
        List<Face> faces = new ArrayList<>();
        boolean isIncomplete = false;
        for (Part part : parts) {
            List<Face> found = switch (part.feed()) {
                case "xmp" -> readSidecar(part, file);
                case "immich" -> {
                    Optional<List<Face>> remote =
                            asksImmich && !unmarked.isEmpty() ? askImmich(owner, part, file) : Optional.of(List.of());
                    isIncomplete |= remote.isEmpty();
                    yield remote.orElse(List.of());
                }
                default -> part.isShown() ? readFaces(part) : List.of();
            };
            found.stream().filter(face -> unmarked.contains(face.name())).forEach(faces::add);
            found.forEach(face -> unmarked.remove(face.name()));
        }
        return new MarkedPhoto(
                new PhotoFaces(names, faces, isIncomplete),
                Optional.of(new Item(owner, file.id())),
                file.countPixels());
    }

    private List<Part> readParts(Owner owner, FeedApi.ItemKey photo) {
        return workspace
                .catalogue()
                .read(
                        "faces_parts",
                        row -> new Part(
                                new ItemId(row.getLong(0), row.getUUID(1)),
                                row.getString(2),
                                row.getBoolean(3),
                                Objects.requireNonNullElseGet(row.getJsonObject(4), JsonObject::new)),
                        owner.shard(),
                        photo.start() == FeedItem.NO_TIME ? ItemId.NO_TIME : photo.start(),
                        photo.id());
    }

    private static List<Face> readSidecar(Part sidecar, Part file) {
        boolean isUpright = !sidecar.attributes().containsKey("facesUnturned");
        return isUpright || file.readOrientation() > 0
                ? file.place(new FaceRegions(readFaces(sidecar), sidecar.readNumber("facesRatio"), isUpright))
                : List.of();
    }

    /** Immich's rectangles fit its own preview, and an imported copy unless the photo was cropped or turned there. Empty if it fails. */
    private Optional<List<Face>> askImmich(Owner owner, Part part, Part file) {
        return workspace
                .ask(ImmichApi.FIND, new ImmichApi.FindAsset(owner, part.id()))
                .asset()
                .map(asset -> workspace
                        .ask(ImmichApi.FACES, new ImmichApi.ReadFaces(asset))
                        .regions()
                        .map(regions -> part.isShown() ? regions.faces() : file.place(regions)))
                .orElse(Optional.of(List.of()));
    }

    /** Attributes can also come from an export that somebody has edited. */
    private static List<Face> readFaces(Part part) {
        List<Face> faces = new ArrayList<>();
        for (Object value : part.attributes().getValue("faces") instanceof JsonArray list ? list : new JsonArray()) {
            if (value instanceof JsonObject face
                    && face.getValue("name") instanceof String name
                    && face.getValue("left") instanceof Number left
                    && face.getValue("top") instanceof Number top
                    && face.getValue("width") instanceof Number width
                    && face.getValue("height") instanceof Number height) {
                Face.clip(name, left.doubleValue(), top.doubleValue(), width.doubleValue(), height.doubleValue())
                        .ifPresent(faces::add);
            }
        }
        return faces;
    }
}
