package datapunk.lake.search;

import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.imageio.ImageIO;

/** Writes small exports in which people occur. The user is Jan Jansen. */
record PeopleExports(Exports exports) {
    static final String FROM_USER = "From: Jan Jansen <jan@example.org>\nX-Gmail-Labels: Sent\n";

    /** One card for each text, which is a name and further lines. */
    Path writeCards(String... cards) throws IOException {
        return exports.write(
                "contacts.vcf",
                Stream.of(cards)
                        .map(card -> "BEGIN:VCARD\nVERSION:3.0\nFN:" + card + "\nEND:VCARD\n")
                        .collect(Collectors.joining()));
    }

    /** One email of 2015 for each text, which has its headers. */
    Path writeEmails(String... headers) throws IOException {
        return exports.write(
                "mail.mbox",
                Stream.of(headers)
                        .map(header -> "From a@example.org Thu Jan  1 01:00:00 2015\n" + header
                                + "\nDate: 1 Jun 2015 10:00:00 +0000\nMessage-ID: <" + UUID.randomUUID()
                                + "@example.org>\nSubject: Hi\n\nHi\n\n")
                        .collect(Collectors.joining()));
    }

    Path writeAppointment(int year, String lines) throws IOException {
        return exports.calendar("in" + year, ":" + year + "0601T100000Z\n" + lines, "Lunch");
    }

    /** One text message of 2017. */
    Path writeText(String number, boolean isSent) throws IOException {
        return exports.write("sms.xml", """
                <?xml version='1.0' encoding='UTF-8'?>
                <smses count="1"><sms protocol="0" address="%s" date="1496311200000" type="%d" body="To %1$s"/></smses>
                """.formatted(number, isSent ? 2 : 1));
    }

    /** One message of 2018 from each sender. */
    Path writeWhatsApp(String title, String... senders) throws IOException {
        return exports.write(
                "WhatsApp Chat with " + title + ".txt",
                Stream.of(senders)
                        .map(sender -> "21/06/2018, 10:00 - " + sender + ": Hello\n")
                        .collect(Collectors.joining()));
    }

    /** One incoming message of 2020. */
    Path writeMessenger(String name) throws IOException {
        return exports.write("message_1.json", """
                {"participants": [{"name": "%s"}, {"name": "Jan Jansen"}], "title": "%1$s", "thread_path": "inbox/a_123456",
                 "messages": [{"sender_name": "%1$s", "timestamp_ms": 1591005600000, "content": "Hello"}]}
                """.formatted(name));
    }

    /** A photo without a position, of 5 April 2019. */
    Path writePhoto(String tag) throws IOException {
        Path sidecar = exports.write("IMG_1.jpg.json", """
                {"title": "IMG_1.jpg", "creationTime": {"timestamp": "1554433200"},
                 "photoTakenTime": {"timestamp": "1554433200"}, "people": [{"name": "%s"}]}
                """.formatted(tag));
        ImageIO.write(
                new BufferedImage(8, 8, BufferedImage.TYPE_INT_RGB),
                "jpg",
                sidecar.resolveSibling("IMG_1.jpg").toFile());
        return sidecar.getParent();
    }
}
