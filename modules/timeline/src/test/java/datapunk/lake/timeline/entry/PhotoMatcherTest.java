package datapunk.lake.timeline.entry;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.model.media.TakeoutName;
import datapunk.lake.timeline.entry.MediaItem.Location;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class PhotoMatcherTest {
    private static final String TAKEN = "2019-06-02T10:00:07";
    private static final String CAMERA = "2019-06-02T12:00:07";
    private static final String LATER = "2019-06-02T17:33:27";
    private static final String WRONG = "2007-01-03T02:11:09";

    /** An item at these paths of a folder and a name. An empty time is none. */
    private static MediaItem item(boolean isSidecar, String time, String... paths) {
        List<Location> locations = Stream.of(paths)
                .map(path -> new Location(path.substring(0, 1), path.substring(2)))
                .toList();
        return new MediaItem(
                UUID.nameUUIDFromBytes((isSidecar + time + paths[0]).getBytes(StandardCharsets.UTF_8)),
                isSidecar,
                time.isEmpty()
                        ? OptionalLong.empty()
                        : OptionalLong.of(Instant.parse(time + "Z").toEpochMilli()),
                locations.getFirst().name(),
                locations,
                List.of());
    }

    private static MediaItem file(String time, String... paths) {
        return item(false, time, paths);
    }

    private static MediaItem sidecar(String time, String... paths) {
        return item(true, time, paths);
    }

    /** In any order, the items form exactly these groups, each led by its first item. */
    private static void assertGroups(List<List<MediaItem>> expected) {
        List<MediaItem> all =
                new ArrayList<>(expected.stream().flatMap(List::stream).toList());
        for (int seed = 0; seed < 5; seed++) {
            Collections.shuffle(all, new Random(seed));
            List<List<MediaItem>> groups = PhotoMatcher.match(all);
            assertEquals(expected.size(), groups.size(), groups::toString);
            assertEquals(
                    List.of(),
                    expected.stream().filter(group -> !groups.contains(group)).toList(),
                    groups::toString);
        }
    }

    private static void assertOne(MediaItem... items) {
        assertGroups(List.of(List.of(items)));
    }

    private static void assertApart(MediaItem... items) {
        assertGroups(Stream.of(items).map(List::of).toList());
    }

    @Test
    void theVersionsThatIcloudpdSavesAreOnePhoto() {
        assertOne(file(TAKEN, "y/IMG_1234.JPG"), file(TAKEN, "y/IMG_1234-adjusted.JPG"));
        assertOne(file(TAKEN, "y/Lake-original.JPG"), file("", "y/Lake-adjusted.JPG"));
        assertOne(file(TAKEN, "y/IMG_1234.HEIC"), file("", "y/IMG_1234-medium.JPG"));
        assertOne(file(TAKEN, "y/IMG_1234-medium.JPG"), file("", "y/IMG_1234_HEVC-medium.MOV"));
        assertOne(file(TAKEN, "y/IMG_1234_QAZXSW.HEIC"), file(TAKEN, "y/IMG_1234_QAZXSW_HEVC.MOV"));
        assertApart(file(TAKEN, "y/IMG_1234.JPG"), file(WRONG, "y/IMG_1234-adjusted.JPG"));
        assertApart(file(TAKEN, "y/steak.jpg"), file(LATER, "y/steak-medium.jpg"));
    }

    @Test
    void timesMatchTheFilesThatWereRenamedBecauseOfAClash() {
        assertGroups(List.of(
                List.of(file(TAKEN, "y/FullSizeRender.JPG"), file(TAKEN, "y/FullSizeRender_HEVC.MOV")),
                List.of(
                        file(LATER, "y/FullSizeRender-2369297.JPG"),
                        file(LATER, "y/FullSizeRender_HEVC-4559381.MOV"))));
        assertGroups(List.of(
                List.of(file(TAKEN, "y/IMG_0001.HEIC")),
                List.of(file(LATER, "y/IMG_0001-2369297.HEIC"), file(LATER, "y/IMG_0001_HEVC.MOV"))));
        assertGroups(List.of(
                List.of(file(TAKEN, "y/IMG_0001.JPG")),
                List.of(file(LATER, "y/IMG_0001-2369297.JPG"), file(LATER, "y/IMG_0001-adjusted-1369297.JPG"))));
        assertGroups(List.of(
                List.of(file(WRONG, "y/IMG_0861.MOV")),
                List.of(file(TAKEN, "y/IMG_0861.HEIC"), file(TAKEN, "y/IMG_0861-1.MOV"))));
        assertApart(file(TAKEN, "y/IMG_0001.JPG"), file(TAKEN, "y/IMG_0001-2369297.JPG"));
        assertApart(file(TAKEN, "y/20190602-100007.jpg"), file(CAMERA, "y/20190602-120007.mov"));
    }

    @Test
    void theSidecarLeadsWhateverTheCameraSays() {
        assertOne(sidecar(TAKEN, "y/a.jpg"), file(CAMERA, "y/a.jpg"));
        assertOne(sidecar(TAKEN, "y/a.jpg"), file(WRONG, "y/a.jpg"), file("", "y/a-edited.jpg"));
        assertOne(file(CAMERA, "y/a.jpg"), sidecar("", "y/a.jpg"));
    }

    @Test
    void editedCopiesBelongToTheOriginalInEveryLanguage() {
        for (String suffix : TakeoutName.EDITED) {
            String name = Normalizer.normalize("y/a" + suffix + ".jpg", Normalizer.Form.NFD);
            assertOne(sidecar(TAKEN, "y/a.HEIC"), file(CAMERA, "y/a.HEIC"), file(WRONG, name));
            assertOne(file(CAMERA, "y/a.jpg"), file(WRONG, name));
        }
        assertOne(sidecar(TAKEN, "y/a.jpg"), file(CAMERA, "y/a-επεξεργασμένη.jpg"));
    }

    @Test
    void otherSuffixesAndCopiesWithTheirOwnSidecarAreOtherPhotos() {
        assertApart(
                sidecar(TAKEN, "y/a.jpg"),
                file(LATER, "y/a-beach.jpg"),
                file(CAMERA, "y/a-EFFECTS.jpg"),
                file(CAMERA, "y/a-2.jpg"));
        assertGroups(List.of(
                List.of(sidecar(TAKEN, "y/a.jpg"), file(CAMERA, "y/a.jpg")),
                List.of(sidecar(TAKEN, "y/a-edited.jpg"), file(CAMERA, "y/a-edited.jpg"))));
    }

    @Test
    void aNumberMarksAnotherPhoto() {
        assertGroups(List.of(
                List.of(sidecar(TAKEN, "y/a.jpg"), file(CAMERA, "y/a.jpg"), file(CAMERA, "y/a-edited.jpg")),
                List.of(
                        sidecar(TAKEN, "y/a(1).jpg"),
                        file(CAMERA, "y/a(1).jpg"),
                        file(CAMERA, "y/a-edited(1).jpg"),
                        file("", "y/a(1)-edited.jpg"))));
        assertApart(sidecar(TAKEN, "y/a.jpg"), file(CAMERA, "y/a(1).jpg"));
    }

    @Test
    void namesMayBeCutOrLackTheirExtension() {
        String name = "y/A very long name of a photo that somebody has written in full";
        assertOne(
                sidecar(TAKEN, name.substring(0, 49) + ".jpg"),
                file(WRONG, name + ".jpg"),
                file("", name + "-edited.jpg"));
        assertOne(sidecar(TAKEN, name.substring(0, 44) + ".jpg"), file("", name.substring(0, 44) + "-edit.jpg"));
        assertOne(sidecar(TAKEN, "y/scan(1)"), file(WRONG, "y/scan(1).png"));
    }

    @Test
    void acrossFoldersTheTimesMustAgree() {
        assertOne(sidecar(TAKEN, "y/IMG_1.jpg"), file("2019-06-02T12:00:08", "d/IMG_1.JPG"));
        assertApart(sidecar(TAKEN, "y/IMG_1.jpg"), file("2019-06-02T12:07:00", "d/IMG_1.JPG"));
        assertOne(sidecar(TAKEN, "y/a(1).jpg", "b/a.jpg"), file(WRONG, "b/a.jpg"), file("", "y/a-edited(1).jpg"));
    }

    @Test
    void theVideoOfALivePhotoBelongsToIt() {
        assertOne(sidecar(TAKEN, "y/a.HEIC"), file(CAMERA, "y/a.HEIC"), file("2019-06-02T10:00:05", "y/a.MP4"));
        assertApart(sidecar(TAKEN, "y/a.HEIC"), file(LATER, "y/a.MP4"));
    }

    @Test
    void aLivePhotoNeedsNoSidecar() {
        assertOne(file(CAMERA, "y/a.HEIC"), file("2019-06-02T10:00:05", "y/a.MOV"));
        assertApart(file(CAMERA, "y/a.HEIC"), file(LATER, "y/a.MOV"));
    }

    @Test
    void aVideoThatIsMarkedAsMotionNeedsNoTime() {
        for (String names : List.of(
                "a.MP.jpg a.MP",
                "a.MP.jpg a.MP.mp4",
                "a.MP(1).jpg a(1).MP",
                "a.MP~2.jpg a.MP~2",
                "a.MP-edited.jpg a.MP",
                "a.HEIC a_HEVC.MOV",
                "a.JPG a.JPG.mov")) {
            String[] pair = names.split(" ", -1);
            for (String time : List.of("", TAKEN, LATER)) {
                if (!names.contains("edited") || time.isEmpty()) {
                    assertGroups(List.of(List.of(file(CAMERA, "y/" + pair[0]), file(time, "y/" + pair[1]))));
                }
            }
            assertApart(file(CAMERA, "y/" + pair[0]), file(WRONG, "y/" + pair[1]));
            assertTrue(PhotoMatcher.stems(pair[0]).anyMatch(stem -> pair[1].matches(stem + "[.(].*")), names);
            assertTrue(PhotoMatcher.stems(pair[1]).anyMatch(stem -> pair[0].matches(stem + "[.(].*")), names);
        }
        assertApart(file(CAMERA, "y/a.jpg"), file("", "y/a.mp4"));
    }

    @Test
    void applesEditedCopyBelongsToTheOriginalOfItsTime() {
        assertGroups(List.of(List.of(file(CAMERA, "y/IMG_4120.HEIC"), file(CAMERA, "y/IMG_E4120.JPG"))));
        assertApart(file(CAMERA, "y/IMG_4120.JPG"), file(WRONG, "y/IMG_E4120.JPG"));
    }

    @Test
    void aSharedAddressDoesNotJoinDifferentFiles() {
        for (String time : List.of(TAKEN, LATER)) {
            for (String name : List.of("b.jpg", "a(1).jpg")) {
                MediaItem one = sidecar(TAKEN, "y/a.jpg");
                MediaItem two = sidecar(time, "y/" + name);
                String title = name.startsWith("a") ? one.title() : name;
                var shared = new MediaItem(one.id(), true, two.time(), title, two.locations(), List.of());
                assertGroups(List.of(List.of(one, file("", "y/a.jpg")), List.of(shared, file("", "y/" + name))));
            }
        }
    }

    @Test
    void twoExportsMayUseOneNameForTwoPhotos() {
        assertGroups(
                List.of(List.of(sidecar(TAKEN, "y/a.jpg"), file(CAMERA, "y/a.jpg")), List.of(file(LATER, "y/a.jpg"))));
    }

    @Test
    void aCorrectionInALaterExportWins() {
        MediaItem before = sidecar(WRONG, "w/a.jpg");
        MediaItem moved = sidecar(TAKEN, "y/a.jpg");
        var after = new MediaItem(before.id(), true, moved.time(), moved.title(), moved.locations(), List.of());
        List<List<MediaItem>> groups = PhotoMatcher.match(List.of(before, after, file(WRONG, "w/a.jpg", "y/a.jpg")));
        assertEquals(List.of(after), groups.stream().map(List::getFirst).toList());
    }
}
