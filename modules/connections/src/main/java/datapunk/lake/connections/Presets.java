package datapunk.lake.connections;

import datapunk.lake.bus.connections.ConnectionSettings.Kind;
import datapunk.lake.bus.connections.ConnectionsApi.Preset;
import java.util.List;

/** The servers of providers that offer app passwords. */
final class Presets {
    private static final String APPLE = "https://support.apple.com/102654";
    private static final String FASTMAIL = "https://www.fastmail.help/hc/en-us/articles/360058752854";
    private static final String MAILBOX = "https://kb.mailbox.org/";

    static final List<Preset> ALL = List.of(
            new Preset("gmail", "Gmail", Kind.IMAP, "imap.gmail.com", "https://myaccount.google.com/apppasswords"),
            new Preset("icloud", "iCloud", Kind.IMAP, "imap.mail.me.com", APPLE),
            new Preset("icloud", "iCloud", Kind.CALDAV, "caldav.icloud.com", APPLE),
            new Preset("icloud", "iCloud", Kind.CARDDAV, "contacts.icloud.com", APPLE),
            new Preset("fastmail", "Fastmail", Kind.IMAP, "imap.fastmail.com", FASTMAIL),
            new Preset("fastmail", "Fastmail", Kind.CALDAV, "caldav.fastmail.com", FASTMAIL),
            new Preset("fastmail", "Fastmail", Kind.CARDDAV, "carddav.fastmail.com", FASTMAIL),
            new Preset("mailbox", "mailbox.org", Kind.IMAP, "imap.mailbox.org", MAILBOX),
            new Preset("mailbox", "mailbox.org", Kind.CALDAV, "dav.mailbox.org", MAILBOX),
            new Preset("mailbox", "mailbox.org", Kind.CARDDAV, "dav.mailbox.org", MAILBOX),
            // The usual server shows only the newest 10,000 emails of a folder.
            new Preset(
                    "yahoo",
                    "Yahoo",
                    Kind.IMAP,
                    "export.imap.mail.yahoo.com",
                    "https://help.yahoo.com/kb/SLN15241.html"),
            new Preset("gmx", "GMX", Kind.IMAP, "imap.gmx.net", "https://hilfe.gmx.net/pop-imap/"),
            new Preset("webde", "WEB.DE", Kind.IMAP, "imap.web.de", "https://hilfe.web.de/pop-imap/"));

    private Presets() {}
}
