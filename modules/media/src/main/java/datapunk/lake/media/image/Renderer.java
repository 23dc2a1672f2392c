package datapunk.lake.media.image;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.formats.media.HeifOrientation;
import datapunk.lake.media.catalogue.MediaFaults;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/** Turns photos and videos into upright JPEGs without metadata. All methods block. Thread-safe. */
public final class Renderer {
    /** The largest phone cameras have 200 megapixels. */
    static final long MAX_PIXELS = 268_000_000;

    private static final int BACKGROUND_PATIENCE = 4;
    private static final String BMP = "image/bmp";

    /** Otherwise glibc returns the buffers of each photo to the kernel, and the next one faults them in again. */
    private static final String KEEP_MEMORY = "MALLOC_TOP_PAD_=" + (16 << 20);

    /** JPEG, PNG and WebP are built into libvips. It loads all other decoders at each start, if its home has them. */
    private static final String NO_MODULES = "VIPSHOME=/dev/null";

    /** A file whose name has only letters and digits. Its JPEG is written beside it. */
    public record Input(Path file, String type) {
        /** Where its JPEG is. */
        public Path output() {
            return file.resolveSibling(name() + ".jpg");
        }

        String name() {
            return file.getFileName().toString();
        }

        Path folder() {
            return Objects.requireNonNull(file.getParent());
        }
    }

    /** The longest side, the JPEG quality, and whether nobody waits for it. */
    public record Target(int pixels, int quality, boolean background) {
        /** Just below the preview that HEIC files embed, which is ten times faster to decode than the photo. */
        private static final int SMALL = 316;

        /** For one of the sizes of the API. */
        public static Target of(int size, boolean background) {
            return size < SMALL ? new Target(SMALL, 75, background) : new Target(size, 82, background);
        }
    }

    /** libvips 8.14 shifts the colours of a picture that it converts without a profile, and refuses to assume one for grey. */
    private record Photo(Input input, String name, int orientation, boolean convert) {}

    private final Tools tools;

    /** Renders with these programs. */
    public Renderer(Tools tools) {
        this.tools = tools;
    }

    /** The programs. */
    public Tools tools() {
        return tools;
    }

    /** Whether all that can be rendered of a file is a thumbnail, as in a raw file without a large preview. */
    public static boolean hasOnlyThumbnail(Input input) throws IOException {
        return RawPreviews.hasOnlyThumbnail(input.file(), input.type());
    }

    /** Renders one file, or throws the fault that says why it cannot be. */
    public Path render(Input input, Target target) throws IOException {
        Fault fault = render(List.of(input), target).get(input);
        if (fault != null) {
            throw fault.exception();
        }
        return input.output();
    }

    /** Renders files of one folder, the photos in one process. Returns the faults of those that have no output. */
    public Map<Input, Fault> render(List<Input> inputs, Target target) throws IOException {
        Map<Input, Fault> faults = new HashMap<>();
        List<Photo> photos = new ArrayList<>();
        for (Input input : inputs) {
            try {
                if (input.type().equals(BMP)) {
                    var bitmap = new Photo(input, input.name(), 1, false);
                    check(input, run(javaThumbnails(List.of(bitmap), target), input, target, 1));
                } else if (input.type().startsWith("image/") && !FfmpegInput.reads(input.type())) {
                    photos.add(checked(input));
                } else {
                    check(input, run(frame(input, target), input, target, 1));
                }
            } catch (FaultException e) {
                faults.put(input, e.fault());
            }
        }
        for (List<Photo> batch : photos.stream()
                .collect(Collectors.partitioningBy(Photo::convert))
                .values()) {
            if (batch.size() > 1) {
                run(thumbnails(batch, target), batch.getFirst().input(), target, 2);
            }
        }
        // A failure in a batch does not say which file caused it.
        for (Photo photo : photos) {
            try {
                if (!isRendered(photo.input())) {
                    renderAlone(photo, target);
                }
                if (isHeif(photo.input()) && photo.orientation() != 1) {
                    turn(photo, target);
                }
            } catch (FaultException e) {
                faults.put(photo.input(), e.fault());
            }
        }
        return faults;
    }

    private void renderAlone(Photo photo, Target target) throws IOException {
        Decoder.Exit exit = run(thumbnails(List.of(photo), target), photo.input(), target, 1);
        if (photo.convert() && exit.errors().contains("icc_") && !isRendered(photo.input())) {
            renderAlone(new Photo(photo.input(), photo.name(), photo.orientation(), false), target);
        } else {
            check(photo.input(), exit);
        }
    }

    /** Applies an orientation that libvips ignores, because the standard puts it in the container and not in Exif. */
    private void turn(Photo photo, Target target) throws IOException {
        Input input = photo.input();
        String sideways = input.name() + ".sideways";
        Files.move(input.output(), input.folder().resolve(sideways), StandardCopyOption.REPLACE_EXISTING);
        var turned = new Photo(input, sideways, photo.orientation(), false);
        check(input, run(javaThumbnails(List.of(turned), target), input, target, 1));
    }

    private static boolean isHeif(Input input) {
        return input.type().startsWith("image/hei") || input.type().equals("image/avif");
    }

    /** libvips would fill the missing part of a truncated file with grey, and work through a bomb until its time is up. */
    private Photo checked(Input input) throws IOException {
        if (tools.vips().isEmpty() && !List.of("image/jpeg", "image/png").contains(input.type())) {
            throw MediaFaults.VIPS_MISSING.exception();
        }
        // libvips drops the extension, so the output has the same name either way.
        String preview = input.name() + ".preview";
        if (RawPreviews.extract(input.file(), input.type(), input.folder().resolve(preview))) {
            return new Photo(input, preview, 1, false);
        }
        if (isHeif(input)) {
            try (InputStream in = Files.newInputStream(input.file())) {
                return new Photo(input, input.name(), HeifOrientation.read(in), true);
            }
        }
        if (!ImageFile.knows(input.type())) {
            return new Photo(input, input.name(), 1, false);
        }
        ImageFile image = input.type().equals("image/jpeg") && endsWith(input.file(), EmbeddedJpeg.END)
                ? JpegFilter.header(input.file())
                : ImageFile.filter(input.file(), input.type(), OutputStream.nullOutputStream());
        if (image.pixels() > MAX_PIXELS || image.pixels() < 0) {
            throw MediaFaults.TOO_LARGE.exception();
        }
        // Samsung's panoramas have a trailer in place of the end marker.
        if (!image.complete() && !endsWith(input.file(), "SEFT")) {
            throw MediaFaults.DAMAGED.exception();
        }
        return new Photo(input, input.name(), image.orientation(), image.hasProfile());
    }

    private Decoder.Exit run(List<String> command, Input input, Target target, int limits) throws IOException {
        Duration limit =
                tools.timeLimit().multipliedBy((long) limits * (target.background() ? BACKGROUND_PATIENCE : 1));
        return Decoder.run(command, input.folder(), limit, target.background());
    }

    private static void check(Input input, Decoder.Exit exit) throws IOException {
        if (!isRendered(input)) {
            throw exit.fault().exception();
        }
    }

    private static boolean isRendered(Input input) throws IOException {
        return Files.exists(input.output()) && endsWith(input.output(), EmbeddedJpeg.END);
    }

    /** Whether a file ends with these characters of ISO 8859-1. */
    public static boolean endsWith(Path file, String end) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            in.skipNBytes(Math.max(0, Files.size(file) - end.length()));
            return new String(in.readNBytes(end.length()), StandardCharsets.ISO_8859_1).equals(end);
        }
    }

    private List<String> thumbnails(List<Photo> photos, Target target) {
        List<String> command = new ArrayList<>();
        if (tools.vips().isPresent()) {
            command.add(KEEP_MEMORY);
            if (photos.stream().allMatch(photo -> ImageFile.knows(photo.input().type()))) {
                command.add(NO_MODULES);
            }
            command.addAll(List.of(
                    tools.vips().get().toString(),
                    "--size=" + target.pixels() + "x" + target.pixels() + ">",
                    "--vips-cache-max=0",
                    "--output=%s.jpg[Q=" + target.quality() + ",strip,optimize_coding,background=255]"));
            if (photos.getFirst().convert()) {
                command.addAll(List.of("--import-profile=srgb", "--export-profile=srgb"));
            }
            photos.forEach(photo -> command.add("./" + photo.name()));
            return command;
        }
        return javaThumbnails(photos, target);
    }

    private static List<String> javaThumbnails(List<Photo> photos, Target target) {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx512m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:-UsePerfData",
                "-Djava.awt.headless=true",
                "-cp",
                classPath(),
                JavaThumbnailer.class.getName(),
                Integer.toString(target.pixels())));
        for (Photo photo : photos) {
            command.addAll(List.of(
                    photo.name(),
                    Integer.toString(photo.orientation()),
                    photo.input().name() + ".jpg"));
        }
        return command;
    }

    private static String classPath() {
        URL location =
                JavaThumbnailer.class.getProtectionDomain().getCodeSource().getLocation();
        return Path.of(URI.create(location.toString())).toString();
    }

    private List<String> frame(Input input, Target target) throws IOException {
        List<String> command = ffmpeg(input);
        // The first step gives square pixels.
        String scale = String.format(
                Locale.ROOT,
                "scale=iw*sar:ih,scale='min(%1$d,iw)':'min(%1$d,ih)':force_original_aspect_ratio=decrease,setsar=1",
                target.pixels());
        String filters = scale;
        if (input.type().startsWith("video/")) {
            String description = VideoFilters.describe(
                    command, input.folder(), probe -> run(probe, input, target, 1), MediaFaults.TIMEOUT);
            filters = VideoFilters.build(description, scale) + VideoFilters.TO_JPEG;
        }
        command.addAll(List.of("-map", "0:v:0", "-frames:v", "1", "-q:v", "4", "-map_metadata", "-1", "-vf"));
        command.addAll(List.of(filters, "-f", "mjpeg", input.name() + ".jpg"));
        return command;
    }

    /** Writes the pictures and sound of a video to a new file in the same folder. Returns whether that worked. */
    boolean remux(Input input, Path output, Duration limit) throws IOException {
        List<String> command = ffmpeg(input);
        command.addAll(
                List.of("-map", "0:v", "-map", "0:a?", "-map_metadata", "-1", "-map_chapters", "-1", "-c", "copy"));
        command.addAll(List.of(
                "-f", FfmpegInput.format(input.type()), output.getFileName().toString()));
        return Decoder.run(command, input.folder(), limit, false).succeeded();
    }

    private List<String> ffmpeg(Input input) {
        return FfmpegInput.command(tools, input.type(), input.name(), 1);
    }
}
