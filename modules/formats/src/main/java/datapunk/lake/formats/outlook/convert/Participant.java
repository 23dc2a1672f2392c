package datapunk.lake.formats.outlook.convert;

import datapunk.lake.formats.outlook.mapi.MapiProperties;
import datapunk.lake.formats.outlook.mapi.MapiProperty;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The sender or a recipient of an item.
 *
 * @param address empty if Outlook has only its address within an Exchange server, such as {@code /O=ACME/CN=ANN}
 */
record Participant(String name, String address) {
    static final int TO = 1;
    static final int CC = 2;
    static final int BCC = 3;

    private static final Pattern ADDRESS =
            Pattern.compile("[^\\s\\p{Cntrl}<>\",;:/@][^\\s\\p{Cntrl}<>\",;:@]*+@[^\\s\\p{Cntrl}<>\",;:/@]++");
    private static final int TYPE_BITS = 3;

    /** Reads in whose name an item was sent, or else who sent it. */
    static Optional<Participant> readAuthor(MapiProperties item) throws IOException {
        Optional<Participant> author =
                read(item, MapiProperty.AUTHOR_NAME, MapiProperty.AUTHOR_SMTP_ADDRESS, MapiProperty.AUTHOR_ADDRESS);
        Optional<Participant> sender =
                read(item, MapiProperty.SENDER_NAME, MapiProperty.SENDER_SMTP_ADDRESS, MapiProperty.SENDER_ADDRESS);
        boolean isSenderEnough = author.isEmpty()
                || (author.get().address().isEmpty()
                        && sender.isPresent()
                        && sender.get().name().equals(author.get().name()));
        return isSenderEnough ? sender : author;
    }

    /** Reads the recipients of one type. Without a table of them, the names that Outlook shows are all there is. */
    static List<Participant> readRecipients(MapiProperties item, int type) throws IOException {
        List<MapiProperties> rows = item.listRecipients();
        if (rows.isEmpty()) {
            String shown = item.readText(
                    type == TO
                            ? MapiProperty.DISPLAY_TO
                            : type == CC ? MapiProperty.DISPLAY_CC : MapiProperty.DISPLAY_BCC);
            item.getBudget().spendOnParts(shown, ';');
            return Stream.of(shown.split(";", -1))
                    .flatMap(name -> create(name.strip(), List.of()).stream())
                    .toList();
        }
        Set<Participant> recipients = new LinkedHashSet<>();
        for (MapiProperties row : rows) {
            if ((row.readNumber(MapiProperty.RECIPIENT_TYPE) & TYPE_BITS) == type) {
                read(
                                row,
                                MapiProperty.DISPLAY_NAME,
                                MapiProperty.RECIPIENT_SMTP_ADDRESS,
                                MapiProperty.RECIPIENT_ADDRESS)
                        .ifPresent(recipients::add);
            }
        }
        return List.copyOf(recipients);
    }

    static boolean isAddress(String text) {
        return ADDRESS.matcher(text).matches();
    }

    private static Optional<Participant> read(
            MapiProperties holder, MapiProperty name, MapiProperty smtpAddress, MapiProperty address)
            throws IOException {
        return create(holder.readText(name, address), List.of(holder.readText(smtpAddress), holder.readText(address)));
    }

    private static Optional<Participant> create(String shownName, List<String> addresses) {
        // Outlook puts a name that it has taken from an email in apostrophes.
        String name = shownName.replaceFirst("^'(.*)'$", "$1");
        String address = Stream.concat(addresses.stream(), Stream.of(name))
                .filter(Participant::isAddress)
                .findFirst()
                .orElse("");
        return name.isEmpty() && address.isEmpty()
                ? Optional.empty()
                : Optional.of(new Participant(name.equalsIgnoreCase(address) ? "" : name, address));
    }
}
