package datapunk.lake.bus.store.audit;

/** How somebody signed in, or tried to. Its code is the subject of the entry. */
public enum SignInMethod implements AuditCode {
    TOKEN,
    LINK,
    INVITATION,
    PASSWORD,
    OPENID_CONNECT,
    SECOND_FACTOR
}
