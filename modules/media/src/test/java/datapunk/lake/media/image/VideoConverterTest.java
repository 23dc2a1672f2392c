package datapunk.lake.media.image;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.media.MediaApi.MediaFile;
import datapunk.lake.bus.media.MediaApi.VideoFormat;
import datapunk.lake.media.catalogue.MediaFaults;
import datapunk.lake.testkit.OtherPrograms;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VideoConverterTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    @TempDir
    Path folder;

    private Path convert(VideoConverter converter, boolean abandoned) throws Exception {
        OtherPrograms.run(folder, "ffmpeg", "-y", "-f", "lavfi", "-i", "testsrc=d=3:s=160x120", "a.avi");
        Path file = folder.resolve("a.avi");
        var video = new MediaFile(file, 0, Files.size(file), "video/x-msvideo", "a.avi");
        return converter.convert(video, VideoFormat.MP4, Files.createTempDirectory(folder, "work"), () -> abandoned);
    }

    @Test
    void aResultAtTheSizeLimitIsRefusedInsteadOfTruncated() throws Exception {
        Path whole = convert(new VideoConverter(Tools.installed()), false);
        assertEquals(3, VideoConverter.readProgress(whole.getParent()), 0.2);
        var small = new VideoConverter(Tools.installed(), MINUTE, Files.size(whole) / 2);
        assertEquals(
                MediaFaults.TOO_LONG,
                assertThrows(FaultException.class, () -> convert(small, false)).fault());
    }

    @Test
    void aConversionThatNeverEndsIsStoppedByTheTimeLimitOrWhenItIsAbandoned() throws Exception {
        Path program = Files.writeString(folder.resolve("ffmpeg"), "#!/bin/sh\nmkfifo never; read line <never\n");
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
        var tools = new Tools(Optional.empty(), Optional.of(program), MINUTE);
        var hasty = new VideoConverter(tools, Duration.ofMillis(100), 1 << 20);
        assertEquals(
                MediaFaults.TOO_LONG,
                assertThrows(FaultException.class, () -> convert(hasty, false)).fault());
        assertThrows(FaultException.class, () -> convert(new VideoConverter(tools), true));
    }
}
