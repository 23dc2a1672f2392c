package datapunk.lake.formats.media;

import com.drew.lang.GeoLocation;
import com.drew.lang.RandomAccessReader;
import com.drew.lang.Rational;
import com.drew.metadata.Directory;
import com.drew.metadata.Metadata;
import com.drew.metadata.exif.ExifDirectoryBase;
import com.drew.metadata.exif.ExifIFD0Directory;
import com.drew.metadata.exif.GpsDirectory;
import datapunk.lake.formats.media.CaptureTime.Source;
import datapunk.lake.model.media.Exposure;
import java.util.OptionalLong;

/** Reads a block of Exif, which is a small TIFF file, and the XMP and IPTC that a TIFF file may contain. */
final class Exif {
    private final Metadata metadata;

    private Exif(Metadata metadata) {
        this.metadata = metadata;
    }

    /** Adds what is in the block, as far as it is whole. */
    static void read(RandomAccessReader block, MediaFacts facts) {
        read(block, false, facts);
    }

    /** Adds a block whose first directory has the GPS tags, as in raw files of Canon. */
    static void readGps(RandomAccessReader block, MediaFacts facts) {
        read(block, true, facts);
    }

    private static void read(RandomAccessReader block, boolean isGps, MediaFacts facts) {
        new Exif(ExifParser.parse(block, isGps, facts)).addTo(facts);
    }

    private void addTo(MediaFacts facts) {
        for (Directory directory : metadata.getDirectoriesOfType(ExifDirectoryBase.class)) {
            facts.size(
                    number(directory, ExifDirectoryBase.TAG_EXIF_IMAGE_WIDTH),
                    number(directory, ExifDirectoryBase.TAG_EXIF_IMAGE_HEIGHT));
            facts.size(
                    number(directory, ExifDirectoryBase.TAG_IMAGE_WIDTH),
                    number(directory, ExifDirectoryBase.TAG_IMAGE_HEIGHT));
        }
        ExifIFD0Directory main = metadata.getFirstDirectoryOfType(ExifIFD0Directory.class);
        if (main != null) {
            facts.orientation(number(main, ExifDirectoryBase.TAG_ORIENTATION));
        }
        facts.maker(text(ExifDirectoryBase.TAG_MAKE));
        facts.model(text(ExifDirectoryBase.TAG_MODEL));
        facts.text(text(ExifDirectoryBase.TAG_IMAGE_DESCRIPTION));
        facts.exposure(new Exposure(
                text(ExifDirectoryBase.TAG_LENS_MODEL),
                setting(ExifDirectoryBase.TAG_EXPOSURE_TIME),
                setting(ExifDirectoryBase.TAG_FNUMBER),
                setting(ExifDirectoryBase.TAG_ISO_EQUIVALENT),
                setting(ExifDirectoryBase.TAG_FOCAL_LENGTH)));
        GpsDirectory gps = metadata.getFirstDirectoryOfType(GpsDirectory.class);
        GeoLocation place = gps == null ? null : gps.getGeoLocation();
        if (gps != null && place != null) {
            facts.position(place.getLongitude(), place.getLatitude(), altitude(gps));
        }
        if (gps != null) {
            satelliteTime(gps).ifPresent(instant -> facts.times().add(Source.GPS, instant));
        }
        addTime(
                facts,
                Source.EXIF_ORIGINAL,
                ExifDirectoryBase.TAG_DATETIME_ORIGINAL,
                ExifDirectoryBase.TAG_SUBSECOND_TIME_ORIGINAL,
                ExifDirectoryBase.TAG_TIME_ZONE_ORIGINAL);
        addTime(
                facts,
                Source.EXIF_DIGITIZED,
                ExifDirectoryBase.TAG_DATETIME_DIGITIZED,
                ExifDirectoryBase.TAG_SUBSECOND_TIME_DIGITIZED,
                ExifDirectoryBase.TAG_TIME_ZONE_DIGITIZED);
        addTime(
                facts,
                Source.MODIFIED,
                ExifDirectoryBase.TAG_DATETIME,
                ExifDirectoryBase.TAG_SUBSECOND_TIME,
                ExifDirectoryBase.TAG_TIME_ZONE);
        Iptc.add(metadata, facts);
    }

    private static long number(Directory directory, int tag) {
        Long number = directory.getLongObject(tag);
        return number == null ? 0 : number;
    }

    /** The first positive number with this tag; 0 if there is none. */
    private double setting(int tag) {
        for (Directory directory : metadata.getDirectoriesOfType(ExifDirectoryBase.class)) {
            Double value = directory.getDoubleObject(tag);
            if (value != null && value > 0 && Double.isFinite(value)) {
                return value;
            }
        }
        return 0;
    }

    /** The first text with this tag; empty if there is none. */
    private String text(int tag) {
        for (Directory directory : metadata.getDirectoriesOfType(ExifDirectoryBase.class)) {
            String text = directory.getString(tag);
            if (text != null && !text.isBlank()) {
                return text.replace('\0', ' ').strip();
            }
        }
        return "";
    }

    private static double altitude(GpsDirectory gps) {
        Rational metres = gps.getRational(GpsDirectory.TAG_ALTITUDE);
        Integer below = gps.getInteger(GpsDirectory.TAG_ALTITUDE_REF);
        return metres == null ? 0 : below != null && below == 1 ? -metres.doubleValue() : metres.doubleValue();
    }

    /**
     * Adds a time with its fraction and offset. The offset of the last change stands in for a missing one only if the
     * file has no other time for it, because editors write their own zone there.
     */
    private void addTime(MediaFacts facts, Source source, int timeTag, int fractionTag, int offsetTag) {
        String time = text(timeTag);
        String fraction = text(fractionTag);
        String offset = text(offsetTag);
        if (offset.isEmpty() && text(ExifDirectoryBase.TAG_DATETIME).isEmpty()) {
            offset = text(ExifDirectoryBase.TAG_TIME_ZONE);
        }
        boolean precise = !fraction.isEmpty() && fraction.chars().allMatch(c -> c >= '0' && c <= '9');
        String exact = precise && CaptureTime.millis(time + "." + fraction).isPresent() ? time + "." + fraction : time;
        facts.times().add(source, CaptureTime.millis(exact + offset).isPresent() ? exact + offset : exact);
    }

    private static OptionalLong satelliteTime(GpsDirectory gps) {
        String date = gps.getString(GpsDirectory.TAG_DATE_STAMP);
        Rational[] clock = gps.getRationalArray(GpsDirectory.TAG_TIME_STAMP);
        if (date == null || clock == null || clock.length != 3) {
            return OptionalLong.empty();
        }
        OptionalLong day = CaptureTime.millis(date);
        double seconds = clock[0].doubleValue() * 3600 + clock[1].doubleValue() * 60 + clock[2].doubleValue();
        return day.isPresent() ? OptionalLong.of(day.getAsLong() + (long) (seconds * 1000)) : OptionalLong.empty();
    }
}
