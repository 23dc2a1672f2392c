package datapunk.lake.formats.media;

import datapunk.lake.formats.FormatDescription;

/** Reads sounds. */
public final class SoundReader extends MediaReader {
    /** A reader. */
    public SoundReader() {
        super(MediaType.Kind.SOUND);
    }

    @Override
    public String format() {
        return "sound";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "Audio",
                "any archive or folder with audio files",
                "file names, and the time of voice recordings",
                "the audio itself and music tags");
    }
}
