package datapunk.lake.sample.everyday.files;

import datapunk.lake.sample.everyday.files.Thing.Appointment;
import datapunk.lake.sample.everyday.files.Thing.Mail;
import datapunk.lake.sample.everyday.files.Thing.Note;
import datapunk.lake.sample.everyday.files.Thing.PageVisit;
import datapunk.lake.sample.everyday.files.Thing.Photo;
import datapunk.lake.sample.everyday.files.Thing.Played;
import datapunk.lake.sample.everyday.files.Thing.Search;
import datapunk.lake.sample.everyday.files.Thing.Steps;
import datapunk.lake.sample.everyday.files.Thing.WholeDays;
import datapunk.lake.sample.everyday.files.Thing.Workout;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** Writes things into the files in which a Takeout or the export of a chat has them. */
public final class ThingFiles {
    private ThingFiles() {}

    /** Receives files. */
    @FunctionalInterface
    public interface Files {
        /** Stores a file. @param name with its folders */
        void put(String name, String text) throws IOException;
    }

    /** Receives pictures and other binary files. */
    @FunctionalInterface
    public interface Pictures {
        /** Stores a file under a name with its folders. */
        void put(String name, byte[] bytes) throws IOException;
    }

    /** A PDF in a mail. */
    public record Attachment(String name, String base64) {}

    /** Draws a picture for each photo. Like many in a real Takeout, it has its time and position only in its sidecar. */
    public static void writePictures(List<Thing> things, Pictures pictures) throws IOException {
        List<Photo> photos = only(Photo.class, things);
        List<byte[]> drawn = photos.parallelStream().map(Photo::draw).toList();
        for (int i = 0; i < photos.size(); i++) {
            pictures.put(JsonFiles.pictureName(photos.get(i)), drawn.get(i));
        }
        ChatFiles.writePictures(only(Thing.Chat.class, things), pictures);
    }

    /** Writes all things, which are in order of time, with the attachments of mails by their second. */
    public static void write(List<Thing> things, Map<Long, Attachment> attachments, Files files) throws IOException {
        for (Photo photo : only(Photo.class, things)) {
            files.put(JsonFiles.name(photo), JsonFiles.photo(photo, false));
        }
        for (Note note : only(Note.class, things)) {
            files.put(JsonFiles.name(note), JsonFiles.note(note));
        }
        for (Workout workout : only(Workout.class, things)) {
            files.put(WorkoutFile.name(workout), WorkoutFile.text(workout));
        }
        StepFiles.write(only(Steps.class, things), files);
        files.put(
                "Takeout/Mail/All mail Including Spam and Trash.mbox",
                Mailbox.text(only(Mail.class, things), attachments, only(Thing.Markup.class, things)));
        var contacts = AddressBook.of(only(Mail.class, things));
        if (!contacts.people().isEmpty()) {
            files.put("Takeout/Contacts/My Contacts/My Contacts.vcf", contacts.vcards());
        }
        files.put(
                "Takeout/Calendar/Robin.ics",
                CalendarFile.text(only(Appointment.class, things), only(WholeDays.class, things), contacts));
        files.put(
                "Takeout/YouTube and YouTube Music/history/watch-history.json",
                JsonFiles.played(only(Played.class, things)));
        files.put("Takeout/My Activity/Search/MyActivity.json", JsonFiles.searches(only(Search.class, things)));
        files.put("Takeout/Chrome/History.json", JsonFiles.visits(only(PageVisit.class, things)));
        ChatFiles.write(only(Thing.Chat.class, things), files);
    }

    static String escapeXml(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;");
    }

    static <T extends Thing> List<T> only(Class<T> kind, List<Thing> things) {
        return things.stream().filter(kind::isInstance).map(kind::cast).toList();
    }
}
