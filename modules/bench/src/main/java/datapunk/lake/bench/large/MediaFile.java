package datapunk.lake.bench.large;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;

/** A photo or a film of a phone: what it says of itself is true to the format, and noise stands for the pictures. */
public final class MediaFile {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy:MM:dd HH:mm:ss").withZone(ZoneOffset.UTC);
    /** From 1904, where films begin to count, to 1970, in seconds. */
    private static final long EPOCH = 2_082_844_800L;

    private static final int TEXT = 2;
    private static final int LONG = 4;
    private static final int RATIONAL = 5;
    private static final String MODEL = "Pixel 7\0";

    private final byte[] begin;
    private final byte[] end;
    private final long seed;
    private final long noise;

    private MediaFile(byte[] begin, byte[] end, long seed, long noise) {
        this.begin = begin;
        this.end = end;
        this.seed = seed;
        this.noise = noise;
    }

    /** A photo in JPEG. @param picture bytes of its picture */
    public static MediaFile photo(long second, int picture) {
        String taken = TIME.format(Instant.ofEpochSecond(second)) + "\0";
        int place = (int) (second % 10_000);
        ByteBuffer out = ByteBuffer.allocate(400);
        out.putInt(0xffd8ffe1).putShort((short) 0).put(ascii("Exif\0\0MM\0*")).putInt(8);
        out.putShort((short) 3);
        int values = 8 + 2 + 3 * 12 + 4;
        int photo = values + MODEL.length();
        int satellites = photo + 2 + 2 * 12 + 4 + taken.length() + 7;
        tag(out, 0x110, TEXT, MODEL.length(), values);
        tag(out, 0x8769, LONG, 1, photo);
        tag(out, 0x8825, LONG, 1, satellites);
        out.putInt(0).put(ascii(MODEL));
        out.putShort((short) 2);
        tag(out, 0x9003, TEXT, taken.length(), photo + 2 + 2 * 12 + 4);
        tag(out, 0x9011, TEXT, 7, photo + 2 + 2 * 12 + 4 + taken.length());
        out.putInt(0).put(ascii(taken + "+00:00\0"));
        out.putShort((short) 4);
        int degrees = satellites + 2 + 4 * 12 + 4;
        tag(out, 1, TEXT, 2, 'N' << 24);
        tag(out, 2, RATIONAL, 3, degrees);
        tag(out, 3, TEXT, 2, 'E' << 24);
        tag(out, 4, RATIONAL, 3, degrees + 24);
        out.putInt(0);
        for (int degree : new int[] {52, 5}) {
            out.putInt(degree)
                    .putInt(1)
                    .putInt(place % 60)
                    .putInt(1)
                    .putInt(place)
                    .putInt(1000);
        }
        out.putShort(4, (short) (out.position() - 4));
        out.put(new byte[] {-1, (byte) 0xc0, 0, 11, 8, 12, 0, 16, 0, 1, 1, 17, 0, -1, (byte) 0xda, 0, 2});
        return new MediaFile(filled(out), new byte[] {-1, (byte) 0xd9}, second, picture);
    }

    private static void tag(ByteBuffer out, int tag, int type, int count, int value) {
        out.putShort((short) tag).putShort((short) type).putInt(count).putInt(value);
    }

    /** A film in MP4, which says at its end when it was made. @param pictures bytes of its pictures */
    static MediaFile film(long second, int pictures) {
        ByteBuffer begin = ByteBuffer.allocate(32);
        begin.putInt(24).put(ascii("ftypmp42")).putInt(0).put(ascii("isommp42"));
        begin.putInt(pictures + 8).put(ascii("mdat"));
        ByteBuffer end = ByteBuffer.allocate(8 + 108);
        end.putInt(end.capacity()).put(ascii("moov")).putInt(108).put(ascii("mvhd"));
        end.putInt(0).putInt((int) (second + EPOCH)).putInt(0).putInt(1000).putInt(pictures / 2000);
        return new MediaFile(begin.array(), end.array(), second, pictures);
    }

    private static byte[] filled(ByteBuffer buffer) {
        return java.util.Arrays.copyOf(buffer.array(), buffer.position());
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    /** Number of bytes. */
    long size() {
        return begin.length + noise + end.length;
    }

    /** Writes the file. */
    public void write(OutputStream out) throws IOException {
        out.write(begin);
        Noise.write(seed, noise, out);
        out.write(end);
    }
}
