package datapunk.lake.formats.media;

import com.drew.lang.ByteArrayReader;
import datapunk.lake.formats.media.CaptureTime.Source;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * Reads files that are made of boxes within boxes: MP4, QuickTime, 3GP, HEIC, AVIF and CR3 (ISO 14496-12). Only boxes that
 * may say something are looked into; films, samples and pictures are skipped.
 */
final class BoxFile {
    /** From 1904, where these files begin to count, to 1970, in seconds. */
    private static final long EPOCH = 2_082_844_800L;

    private static final int DEEPEST = 6;
    private static final int CANON = 0x85c0b687;

    private final MediaBytes bytes;
    private final MediaFacts facts;
    private final boolean isPhoto;
    private final PassedData passed = new PassedData();
    private long created;
    private boolean done;

    private BoxFile(MediaBytes bytes, boolean isPhoto, MediaFacts facts) {
        this.isPhoto = isPhoto;
        this.bytes = bytes;
        this.facts = facts;
    }

    /** Adds what the file says. @throws EOFException when it ends before its metadata does */
    static void read(MediaBytes bytes, boolean isPhoto, MediaFacts facts) throws IOException {
        var file = new BoxFile(bytes, isPhoto, facts);
        try {
            file.boxes(Long.MAX_VALUE, 0);
        } finally {
            if (file.created > EPOCH) {
                facts.times().add(Source.VIDEO_HEADER, (file.created - EPOCH) * 1000);
            }
        }
    }

    private void boxes(long end, int depth) throws IOException {
        while (!done && bytes.position() <= end - 8) {
            long start = bytes.position();
            ByteBuffer begin = bytes.take(8);
            long length = begin.getInt() & 0xffffffffL;
            int type = begin.getInt();
            if (length == 1) {
                length = bytes.take(8).getLong();
            }
            boolean toTheEnd = length == 0 || length > end - start;
            if (!toTheEnd && length < bytes.position() - start) {
                return;
            }
            long boxEnd = toTheEnd ? end : start + length;
            box(name(type), boxEnd, depth);
            if (boxEnd == Long.MAX_VALUE) {
                return;
            }
            if (!done) {
                bytes.skipTo(boxEnd);
            }
        }
    }

    static String name(int type) {
        return new String(ByteBuffer.allocate(4).putInt(type).array(), StandardCharsets.ISO_8859_1);
    }

    private void box(String name, long end, int depth) throws IOException {
        long length = end - bytes.position();
        switch (name) {
            case "moov" -> {
                boxes(end, depth + 1);
                done = true;
            }
            case "trak", "udta" -> {
                if (depth < DEEPEST) {
                    boxes(end, depth + 1);
                }
            }
            case "uuid" -> {
                if (depth == 1 && length > 16 && bytes.take(16).getInt() == CANON) {
                    boxes(end, depth + 1);
                }
            }
            case "mdat" -> {
                if (isPhoto && depth == 0 && end != Long.MAX_VALUE) {
                    passed.read(bytes, end);
                }
            }
            case "loci" -> location(bytes.take(length));
            case "XMP_" -> {
                if (length <= MediaBytes.MOST) {
                    facts.xmp(bytes.take(length).array());
                }
            }
            case "CMT4" -> Exif.readGps(new ByteArrayReader(bytes.take(length).array()), facts);
            case "mvhd" -> film(bytes.take(length));
            case "tkhd" -> track(bytes.take(length));
            case "\u00a9xyz", "\u00a9day" -> note(name, text(bytes.take(length)));
            case "\u00a9mak" -> facts.maker(text(bytes.take(length)));
            case "\u00a9mod" -> facts.model(text(bytes.take(length)));
            case "CMT1", "CMT2" -> PhotoFile.exif(bytes.take(length).array(), 0, facts);
            case "meta" -> {
                if (depth == 0 && isPhoto) {
                    picture(bytes.take(length));
                } else if (length <= MediaBytes.MOST) {
                    FilmNotes.read(bytes.take(length), this::note);
                }
            }
            default -> {}
        }
    }

    /** The time and length of a film. The time is in UTC; zero stands for none. */
    private void film(ByteBuffer box) {
        if (box.remaining() < 32) {
            return;
        }
        boolean wide = box.get(0) == 1;
        created = wide ? box.getLong(4) : box.getInt(4) & 0xffffffffL;
        created = created > 4 * EPOCH ? 0 : created;
        long unit = box.getInt(wide ? 20 : 12) & 0xffffffffL;
        long length = wide ? box.getLong(24) : box.getInt(16) & 0xffffffffL;
        if (unit > 0 && length > 0 && length / unit < EPOCH) {
            facts.duration(Math.round(1000.0 * length / unit) / 1000.0);
        }
    }

    /** The size of a track's picture as it is shown: a phone that is held upright turns it. */
    private void track(ByteBuffer box) {
        int end = box.limit();
        if (end >= 84) {
            int width = box.getChar(end - 8);
            int height = box.getChar(end - 4);
            boolean turned = box.getInt(end - 44) == 0;
            facts.size(turned ? height : width, turned ? width : height);
        }
    }

    /** The position of 3GPP: after language, name and role come longitude, latitude and altitude in 1/65536. */
    private void location(ByteBuffer box) {
        int at = 6;
        while (at < box.limit() && box.get(at) != 0) {
            at++;
        }
        if (at + 14 <= box.limit()) {
            facts.position(box.getInt(at + 2) / 65536.0, box.getInt(at + 6) / 65536.0, box.getInt(at + 10) / 65536.0);
        }
    }

    /** A text behind its length and language. */
    private static String text(ByteBuffer box) {
        int length = box.remaining() < 4 ? 0 : Math.min(box.getChar(0), box.remaining() - 4);
        return new String(box.array(), 4 * Math.min(length, 1), length, StandardCharsets.UTF_8);
    }

    private void note(String name, String value) {
        switch (name) {
            case "\u00a9xyz", "com.apple.quicktime.location.ISO6709" -> position(value);
            case "com.apple.quicktime.creationdate" -> facts.times().add(Source.VIDEO_CREATED, value);
            // Also used for the release date of music and movies, which has no time of day.
            case "\u00a9day" -> facts.times().add(Source.VIDEO_CREATED, value.contains("T") ? value : "");
            case "com.apple.quicktime.make", "com.android.manufacturer" -> facts.maker(value);
            case "com.apple.quicktime.model", "com.android.model" -> facts.model(value);
            case "com.apple.quicktime.description" -> facts.text(value);
            default -> {}
        }
    }

    /** A position such as {@code +54.7937+009.4470+003.500/}: latitude, longitude, metres above the sea (ISO 6709). */
    private void position(String text) {
        var numbers = new double[3];
        int from = 0;
        for (int i = 0; i < numbers.length && from < text.length(); i++) {
            int to = from + 1;
            while (to < text.length() && (Character.isDigit(text.charAt(to)) || text.charAt(to) == '.')) {
                to++;
            }
            try {
                numbers[i] = Double.parseDouble(text.substring(from, to));
            } catch (NumberFormatException e) {
                break;
            }
            from = to;
        }
        facts.position(numbers[1], numbers[0], numbers[2]);
    }

    private void picture(ByteBuffer meta) throws IOException {
        done = true;
        for (PictureItems.Item item : new PictureItems(meta, facts).metadata()) {
            var whole = new ByteArrayOutputStream();
            for (PictureItems.Extent extent : item.extents()) {
                if (whole.size() <= MediaBytes.MOST) {
                    whole.writeBytes(bytesOf(extent));
                }
            }
            byte[] block = whole.toByteArray();
            if (!item.isExif()) {
                facts.xmp(block);
            } else {
                PhotoFile.exifAfterOffset(block, facts);
            }
        }
    }

    private byte[] bytesOf(PictureItems.Extent extent) throws IOException {
        if (extent.inline().isPresent()) {
            ByteBuffer data = Boxes.after(
                    Math.clamp(extent.offset(), 0, MediaBytes.MOST),
                    extent.inline().get());
            var part = new byte[Math.clamp(extent.length(), 0, data.remaining())];
            data.get(part);
            return part;
        }
        if (extent.offset() < bytes.position()) {
            return passed.get(extent.offset(), extent.length());
        }
        bytes.skipTo(extent.offset());
        return bytes.take(extent.length()).array();
    }
}
