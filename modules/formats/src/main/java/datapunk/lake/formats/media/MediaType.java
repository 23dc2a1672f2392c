package datapunk.lake.formats.media;

import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatReader;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** What a media file is, by its first bytes. */
enum MediaType {
    JPEG(Kind.PHOTO, "image/jpeg", 0, "\u00ff\u00d8\u00ff"),
    PNG(Kind.PHOTO, "image/png", 0, "\u0089PNG\r\n"),
    WEBP(Kind.PHOTO, "image/webp", 8, "WEBP"),
    GIF(Kind.PHOTO, "image/gif", 0, "GIF8"),
    BMP(Kind.PHOTO, "image/bmp", 0, "BM"),
    JPEG_XL(Kind.PHOTO, "image/jxl", 0, "\0\0\0\fJXL \r\n"),
    JPEG_XL_BARE(Kind.PHOTO, "image/jxl", 0, "\u00ff\n"),
    FUJIFILM(Kind.PHOTO, "image/x-fuji-raf", 0, "FUJIFILMCCD-RAW"),
    TIFF(Kind.PHOTO, "image/tiff", 0, "II*\0"),
    TIFF_MOTOROLA(Kind.PHOTO, "image/tiff", 0, "MM\0*"),
    OLYMPUS(Kind.PHOTO, "image/x-olympus-orf", 0, "IIR"),
    PANASONIC(Kind.PHOTO, "image/x-panasonic-rw2", 0, "IIU\0"),
    HEIC(Kind.PHOTO, "image/heic", 4, "ftyphei"),
    HEIC_SEQUENCE(Kind.PHOTO, "image/heic", 4, "ftyphev"),
    HEIF(Kind.PHOTO, "image/heif", 4, "ftypmif1"),
    HEIF_SEQUENCE(Kind.PHOTO, "image/heif", 4, "ftypmsf1"),
    AVIF(Kind.PHOTO, "image/avif", 4, "ftypavi"),
    CANON(Kind.PHOTO, "image/x-canon-cr3", 4, "ftypcrx"),
    M4A(Kind.SOUND, "audio/mp4", 4, "ftypM4A"),
    M4B(Kind.SOUND, "audio/mp4", 4, "ftypM4B"),
    QUICKTIME(Kind.VIDEO, "video/quicktime", 4, "ftypqt"),
    THREE_GP(Kind.VIDEO, "video/3gpp", 4, "ftyp3g"),
    MP4(Kind.VIDEO, "video/mp4", 4, "ftyp"),
    OLD_QUICKTIME(Kind.VIDEO, "video/quicktime", 4, "moov"),
    OLD_QUICKTIME_DATA(Kind.VIDEO, "video/quicktime", 4, "mdat"),
    OLD_QUICKTIME_SPACE(Kind.VIDEO, "video/quicktime", 4, "wide"),
    OLD_QUICKTIME_FREE(Kind.VIDEO, "video/quicktime", 4, "free"),
    OLD_QUICKTIME_SKIP(Kind.VIDEO, "video/quicktime", 4, "skip"),
    OLD_QUICKTIME_PREVIEW(Kind.VIDEO, "video/quicktime", 4, "pnot"),
    AVCHD(Kind.VIDEO, "video/mp2t", 4, "G"),
    MATROSKA(Kind.VIDEO, "video/x-matroska", 0, "\u001aE\u00df\u00a3"),
    AVI(Kind.VIDEO, "video/x-msvideo", 8, "AVI "),
    MPEG(Kind.VIDEO, "video/mpeg", 0, "\0\0\u0001\u00ba"),
    FLASH(Kind.VIDEO, "video/x-flv", 0, "FLV\u0001"),
    WINDOWS_MEDIA(Kind.VIDEO, "video/x-ms-wmv", 0, "0&\u00b2u\u008ef\u00cf\u0011"),
    WAVE(Kind.SOUND, "audio/wav", 8, "WAVE"),
    MP3(Kind.SOUND, "audio/mpeg", 0, "ID3"),
    MP3_BARE(Kind.SOUND, "audio/mpeg", 0, "\u00ff\u00fb"),
    AAC(Kind.SOUND, "audio/aac", 0, "\u00ff\u00f1"),
    FLAC(Kind.SOUND, "audio/flac", 0, "fLaC"),
    OGG(Kind.SOUND, "audio/ogg", 0, "OggS"),
    AMR(Kind.SOUND, "audio/amr", 0, "#!AMR");

    /** The formats that the lake tells apart. */
    enum Kind {
        PHOTO,
        VIDEO,
        SOUND
    }

    private static final MediaType[] ALL = values();
    private static final Set<Integer> BMP_HEADERS = Set.of(12, 40, 52, 56, 64, 108, 124);

    private final Kind kind;
    private final String mime;
    private final int offset;
    private final String magic;

    MediaType(Kind kind, String mime, int offset, String magic) {
        this.kind = kind;
        this.mime = mime;
        this.offset = offset;
        this.magic = magic;
    }

    /** The type of the content that begins like this, if it is one of these. */
    static Optional<MediaType> of(ContentHead head) {
        for (MediaType type : ALL) {
            if (type.matches(head)) {
                return Optional.of(type);
            }
        }
        return Optional.empty();
    }

    private boolean matches(ContentHead head) {
        for (int i = 0; i < magic.length(); i++) {
            if (head.byteAt(offset + i) != magic.charAt(i)) {
                return false;
            }
        }
        return isPlausible(head);
    }

    /** A text can begin with the same letters, as in "BMW" or "The freedom". */
    private boolean isPlausible(ContentHead head) {
        return switch (this) {
            case BMP -> BMP_HEADERS.contains(head.byteAt(14)) && head.byteAt(15) == 0 && head.byteAt(17) == 0;
            case OLD_QUICKTIME, OLD_QUICKTIME_SPACE, OLD_QUICKTIME_FREE, OLD_QUICKTIME_SKIP, OLD_QUICKTIME_PREVIEW ->
                head.byteAt(0) < '\t';
            // Its packets have 192 bytes, and the first one is the program table.
            case AVCHD -> head.byteAt(6) == 0 && IntStream.of(196, 388, 580).allMatch(at -> head.byteAt(at) == 'G');
            default -> true;
        };
    }

    Kind kind() {
        return kind;
    }

    /** How certain it is that a content with these first bytes is of this type. */
    int certainty() {
        return magic.length() > 2 || this == BMP || this == AVCHD ? FormatReader.CERTAIN : 50;
    }

    /** Whether the whole file has the structure of an Exif block. */
    boolean isTiff() {
        return this == TIFF || this == TIFF_MOTOROLA || this == OLYMPUS || this == PANASONIC;
    }

    /** Whether {@link BoxFile} reads it. */
    boolean isMadeOfBoxes() {
        return offset == 4 && this != AVCHD;
    }

    /** Whether earlier releases stored such a file as a document. */
    boolean wasDocument() {
        return switch (this) {
            case BMP, JPEG_XL, JPEG_XL_BARE, OLD_QUICKTIME_FREE, OLD_QUICKTIME_SKIP, OLD_QUICKTIME_PREVIEW, AVCHD ->
                true;
            default -> false;
        };
    }

    /** The MIME type. */
    String mime() {
        return mime;
    }
}
