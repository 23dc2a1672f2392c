package datapunk.lake.connections;

import datapunk.lake.bus.connections.ConnectionSettings.Kind;
import datapunk.lake.bus.connections.ConnectionsApi.Preset;
import java.util.List;

/** The servers of providers. */
final class Presets {
    private static final String APPLE = "https://support.apple.com/102654";
    private static final String FASTMAIL = "https://www.fastmail.help/hc/en-us/articles/360058752854";
    private static final String MAILBOX = "https://kb.mailbox.org/";

    static final List<Preset> ALL = List.of(
            describe("gmail", "Gmail", Kind.IMAP, "imap.gmail.com", "https://myaccount.google.com/apppasswords"),
            describe("icloud", "iCloud", Kind.IMAP, "imap.mail.me.com", APPLE),
            describe("icloud", "iCloud", Kind.CALDAV, "caldav.icloud.com", APPLE),
            describe("icloud", "iCloud", Kind.CARDDAV, "contacts.icloud.com", APPLE),
            describe("fastmail", "Fastmail", Kind.IMAP, "imap.fastmail.com", FASTMAIL),
            describe("fastmail", "Fastmail", Kind.CALDAV, "caldav.fastmail.com", FASTMAIL),
            describe("fastmail", "Fastmail", Kind.CARDDAV, "carddav.fastmail.com", FASTMAIL),
            describe("mailbox", "mailbox.org", Kind.IMAP, "imap.mailbox.org", MAILBOX),
            describe("mailbox", "mailbox.org", Kind.CALDAV, "dav.mailbox.org", MAILBOX),
            describe("mailbox", "mailbox.org", Kind.CARDDAV, "dav.mailbox.org", MAILBOX),
            // The usual server shows only the newest 10,000 emails of a folder.
            describe(
                    "yahoo",
                    "Yahoo",
                    Kind.IMAP,
                    "export.imap.mail.yahoo.com",
                    "https://help.yahoo.com/kb/SLN15241.html"),
            new Preset(
                    "outlook",
                    "Outlook.com and Microsoft 365",
                    Kind.IMAP,
                    "outlook.office365.com",
                    "https://learn.microsoft.com/entra/identity-platform/quickstart-register-app",
                    true),
            describe("gmx", "GMX", Kind.IMAP, "imap.gmx.net", "https://hilfe.gmx.net/pop-imap/"),
            describe("webde", "WEB.DE", Kind.IMAP, "imap.web.de", "https://hilfe.web.de/pop-imap/"));

    private Presets() {}

    /** Describes a server that takes app passwords. */
    private static Preset describe(String id, String name, Kind kind, String address, String help) {
        return new Preset(id, name, kind, address, help, false);
    }
}
