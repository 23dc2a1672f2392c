package datapunk.lake.bus.store.audit;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.model.Owner;
import java.util.Optional;

/**
 * Something that happened, for the audit log of one account.
 *
 * @param log the account whose log gets the entry
 * @param subject a short name, never a secret or deleted content; empty if there is none
 * @param member in the administrator's log, the member who was affected
 */
public record AuditEvent(Owner log, AuditAction action, Origin origin, String subject, Optional<Owner> member)
        implements BusMessage {
    private static final int MAX_LENGTH = 100;

    public AuditEvent {
        subject = clean(subject);
    }

    /** An event without a subject. */
    public AuditEvent(Owner log, AuditAction action, Origin origin) {
        this(log, action, origin, "", Optional.empty());
    }

    /** Who acted. */
    public enum Actor implements AuditCode {
        MEMBER,
        ADMINISTRATOR,
        COMMAND_LINE,
        /** Somebody who failed to sign in. */
        UNKNOWN
    }

    /** Who acted, and from where. The address and the browser are empty if they are not known. */
    public record Origin(Actor actor, String address, String browser) {
        /** A command on the server. */
        public static final Origin COMMAND_LINE = new Origin(Actor.COMMAND_LINE, "", "");

        /** The administrator, as a member's log shows it. */
        public static final Origin ADMINISTRATOR = new Origin(Actor.ADMINISTRATOR, "", "");

        public Origin {
            address = clean(address);
            browser = clean(browser);
        }
    }

    /** The same event as the administrator's log shows it. The subject is the member's, and goes with the account. */
    public AuditEvent forAdministrator() {
        return new AuditEvent(Owner.ADMINISTRATOR, action, origin, "", Optional.of(log));
    }

    /** Shortens a text, and replaces what PostgreSQL refuses or a terminal would interpret. */
    private static String clean(String text) {
        int length = Math.min(MAX_LENGTH, text.codePointCount(0, text.length()));
        return text.substring(0, text.offsetByCodePoints(0, length))
                .replaceAll("[\\p{Cc}\\p{Cs}\\p{Zl}\\p{Zp}]", " ")
                .strip();
    }
}
