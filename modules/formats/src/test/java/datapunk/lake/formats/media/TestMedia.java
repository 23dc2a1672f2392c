package datapunk.lake.formats.media;

import datapunk.lake.formats.TestArchives;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Media files made in memory for tests. They have metadata and no pictures. */
final class TestMedia {
    private static final int TEXT = 2;
    private static final int LONG = 4;
    private static final int RATIONAL = 5;

    private TestMedia() {}

    private record Tag(int id, int type, int count, byte[] value) {}

    /** A block of Exif. */
    static final class ExifBlock {
        private final List<Tag> image = new ArrayList<>();
        private final List<Tag> photo = new ArrayList<>();
        private final List<Tag> satellites = new ArrayList<>();

        private static byte[] latin(String text) {
            return (text + "\0").getBytes(StandardCharsets.ISO_8859_1);
        }

        ExifBlock image(int tag, String text) {
            image.add(new Tag(tag, TEXT, text.length() + 1, latin(text)));
            return this;
        }

        ExifBlock photo(int tag, String text) {
            photo.add(new Tag(tag, TEXT, text.length() + 1, latin(text)));
            return this;
        }

        ExifBlock satellites(int tag, String text) {
            satellites.add(new Tag(tag, TEXT, text.length() + 1, latin(text)));
            return this;
        }

        ExifBlock satellites(int tag, int... fractions) {
            ByteBuffer value = ByteBuffer.allocate(4 * fractions.length);
            for (int number : fractions) {
                value.putInt(number);
            }
            satellites.add(new Tag(tag, RATIONAL, fractions.length / 2, value.array()));
            return this;
        }

        /** 54.7937 north, 9.447 east, 3.5 m. */
        ExifBlock somewhere() {
            return satellites(1, "N")
                    .satellites(2, 54, 1, 47, 1, 3732, 100)
                    .satellites(3, "E")
                    .satellites(4, 9, 1, 26, 1, 4920, 100)
                    .satellites(6, 35, 10);
        }

        /** The block as a TIFF file. */
        byte[] tiff() {
            var whole = new ArrayList<>(image);
            int after = 8 + length(image) + 24;
            whole.add(new Tag(0x8769, LONG, 1, number(after)));
            whole.add(new Tag(0x8825, LONG, 1, number(after + length(photo))));
            ByteBuffer out = ByteBuffer.allocate(after + length(photo) + length(satellites));
            out.put(new byte[] {'M', 'M', 0, 42}).putInt(8);
            directory(whole, out);
            directory(photo, out);
            directory(satellites, out);
            return out.array();
        }

        private static byte[] number(int value) {
            return ByteBuffer.allocate(4).putInt(value).array();
        }

        private static int length(List<Tag> tags) {
            return 6
                    + tags.stream()
                            .mapToInt(t -> 12 + (t.value.length > 4 ? t.value.length : 0))
                            .sum();
        }

        private static void directory(List<Tag> tags, ByteBuffer out) {
            int values = out.position() + 6 + 12 * tags.size();
            out.putShort((short) tags.size());
            for (Tag tag : tags) {
                out.putShort((short) tag.id).putShort((short) tag.type).putInt(tag.count);
                if (tag.value.length > 4) {
                    out.putInt(values).put(values, tag.value);
                    values += tag.value.length;
                } else {
                    out.put(tag.value).put(new byte[4 - tag.value.length]);
                }
            }
            out.putInt(0).position(values);
        }
    }

    static byte[] join(Object... parts) {
        var out = new ByteArrayOutputStream();
        for (Object part : parts) {
            switch (part) {
                case byte[] bytes -> out.writeBytes(bytes);
                case String text -> out.writeBytes(text.getBytes(StandardCharsets.ISO_8859_1));
                case Short number ->
                    out.writeBytes(ByteBuffer.allocate(2).putShort(number).array());
                case Integer number ->
                    out.writeBytes(ByteBuffer.allocate(4).putInt(number).array());
                default -> throw new IllegalArgumentException(part.toString());
            }
        }
        return out.toByteArray();
    }

    /** A JPEG of 4000 × 3000 pixels. */
    static byte[] jpeg(byte[] exif) {
        return join(
                "\u00ff\u00d8\u00ff\u00e1",
                (short) (exif.length + 8),
                "Exif\0\0",
                exif,
                "\u00ff\u00ff\u00fe",
                (short) 4,
                "hi\u00ff\u00c0",
                (short) 11,
                "\u0008",
                (short) 3000,
                (short) 4000,
                "\1\1\u0011\0\u00ff\u00da\0\2picture\u00ff\u00d9");
    }

    static byte[] png(byte[] exif) {
        return join(
                "\u0089PNG\r\n\u001a\n",
                13,
                "IHDR",
                640,
                480,
                "\u0008\2\0\0\0crc.",
                exif.length,
                "eXIf",
                exif,
                "crc.",
                7,
                "IDATpicturecrc.",
                0,
                "IENDcrc.");
    }

    static byte[] webp(byte[] exif) {
        byte[] sizes = ByteBuffer.allocate(18)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putInt(10)
                .putInt(8)
                .put(new byte[] {(byte) (639 & 0xff), (byte) (639 >> 8), 0, (byte) (479 & 0xff), (byte) (479 >> 8), 0})
                .array();
        byte[] length = ByteBuffer.allocate(4)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putInt(exif.length)
                .array();
        return join("RIFF....WEBPVP8X", java.util.Arrays.copyOf(sizes, 14), "VP8 \7\0\0\0picture\0EXIF", length, exif);
    }

    static byte[] box(String type, Object... content) {
        byte[] inside = join(content);
        return join(inside.length + 8, type, inside);
    }

    static byte[] heic(byte[] exif) {
        byte[] meta = heicMeta(0, exif.length + 10);
        int offset = 20 + meta.length + 8;
        return join(
                box("ftyp", "heic\0\0\0\0mif1"),
                heicMeta(offset, exif.length + 10),
                box("mdat", 6, "Exif\0\0", exif, "picture"));
    }

    static byte[] heicMeta(int offset, int length) {
        byte[] items = box(
                "iinf",
                0,
                (short) 2,
                box("infe", 0x02000000, (short) 1, (short) 0, "hvc1\0"),
                box("infe", 0x02000000, (short) 2, (short) 0, "Exif\0"));
        byte[] places = box("iloc", 0, (short) 0x4400, (short) 1, (short) 2, (short) 0, (short) 1, offset, length);
        byte[] sizes = box("iprp", box("ipco", box("ispe", 0, 512, 512), box("ispe", 0, 4032, 3024)));
        return box("meta", 0, places, items, sizes);
    }

    /** A film of 90 s that was made at this second, with the picture before what is said of it. */
    static byte[] mp4(String brand, long second, byte[]... more) {
        byte[] header = box("mvhd", 0, (int) (second + 2_082_844_800L), 0, 1000, 90_000, new byte[80]);
        byte[] upright = join(new byte[40], 0, 65536, 0, -65536, 0, 0, 0, 0, 1 << 30);
        byte[] track = box("trak", box("tkhd", upright, 1920 << 16, 1080 << 16), box("mdia", "samples"));
        return join(box("ftyp", brand, 0, "isom"), box("mdat", "picture"), box("moov", header, track, join((Object[])
                more)));
    }

    /** The notes that an iPhone writes into a film. */
    static byte[] notes(String... namesAndValues) {
        byte[] names = {};
        byte[] values = {};
        for (int i = 0; i < namesAndValues.length; i += 2) {
            names = join(names, box("mdta", namesAndValues[i]));
            byte[] value = box("data", 1, 0, namesAndValues[i + 1]);
            values = join(values, value.length + 8, i / 2 + 1, value);
        }
        return box(
                "meta",
                box("hdlr", new byte[24]),
                box("keys", 0, namesAndValues.length / 2, names),
                box("ilst", values));
    }

    static byte[] zipped(String name, byte[] content) {
        return TestArchives.zip(name, content);
    }
}
