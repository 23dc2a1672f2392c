package datapunk.lake.connections.imap;

import datapunk.lake.bus.FaultException;
import datapunk.lake.connections.source.AccessTokens;
import datapunk.lake.connections.source.RemoteAccount;
import datapunk.lake.connections.source.SyncFailure;
import java.io.EOFException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.eclipse.angus.mail.iap.ConnectionException;
import org.eclipse.angus.mail.iap.ProtocolException;
import org.eclipse.angus.mail.imap.protocol.IMAPProtocol;

/** Signs in, and explains a refusal. The server's own words are left out, because they could repeat the password. */
record ImapLogin(RemoteAccount account, boolean isMicrosoft) {
    /** The response codes of RFC 5530 that blame the password. */
    private static final Pattern WRONG_PASSWORD = Pattern.compile("(?i)\\[(AUTHENTICATIONFAILED|EXPIRED)]");

    /** The response codes of RFC 5530, and Gmail's words, that blame the server. */
    private static final Pattern BUSY =
            Pattern.compile("(?i)\\[(UNAVAILABLE|INUSE|SERVERBUG)]|simultaneous connections");

    private enum Method {
        LOGIN,
        PLAIN
    }

    /** Returns true once signed in, or false if the next attempt, counted from 0, may succeed. Otherwise it fails. */
    boolean attempt(IMAPProtocol protocol, int attempt) throws IOException {
        return account.tokens().isPresent()
                ? sendToken(protocol, account.tokens().get(), attempt)
                : sendPassword(protocol, attempt);
    }

    /** A token can be revoked before it expires, so a refused one is replaced once. */
    private boolean sendToken(IMAPProtocol protocol, AccessTokens tokens, int attempt) throws IOException {
        if (!protocol.hasCapability("AUTH=XOAUTH2")) {
            throw SyncFailure.SIGN_IN_FAILED.because("This server does not offer OAuth. Check its address.");
        }
        try {
            protocol.authoauth2(account.settings().user(), attempt == 0 ? tokens.findValid() : tokens.renew());
            return true;
        } catch (ProtocolException e) {
            checkServer(e);
            if (attempt > 0) {
                throw SyncFailure.SIGN_IN_FAILED.because(
                        "The server refused the sign-in with Microsoft. Check that the user name is the address of the account that signed in, and that IMAP is turned on in Outlook's settings.");
            }
            return false;
        }
    }

    private boolean sendPassword(IMAPProtocol protocol, int attempt) throws IOException {
        String user = account.settings().user();
        String password = account.settings().password();
        List<Method> methods = listMethods(protocol, user + password);
        if (attempt >= methods.size()) {
            throw explainRefusal(
                    SyncFailure.SIGN_IN_FAILED, "The server accepts no passwords here. It may require TLS.");
        }
        try {
            switch (methods.get(attempt)) {
                case LOGIN -> protocol.login(encodeUtf8(user), encodeUtf8(password));
                case PLAIN -> protocol.authplain(null, user, password);
            }
            return true;
        } catch (ProtocolException e) {
            if (WRONG_PASSWORD.matcher(String.valueOf(e.getMessage())).find()) {
                throw explainRefusal(
                        SyncFailure.SIGN_IN_REFUSED,
                        "The server refused the user name or password. Many providers need an app password, and IMAP turned on in their settings.");
            }
            checkServer(e);
            if (attempt == methods.size() - 1) {
                throw explainRefusal(
                        SyncFailure.SIGN_IN_FAILED,
                        "The server refused the sign-in without saying why. Check the user name and the password. Many providers need an app password, and IMAP turned on in their settings.");
            }
            return false;
        }
    }

    /** Microsoft's servers still offer passwords, but accept none. */
    private FaultException explainRefusal(SyncFailure failure, String usual) {
        return isMicrosoft
                ? SyncFailure.SIGN_IN_REFUSED.because(
                        "Outlook.com and Microsoft 365 accept no passwords, not even app passwords. Choose the provider Outlook, which signs in with OAuth.")
                : failure.because(usual);
    }

    /** Only PLAIN is defined for other characters than ASCII. Otherwise it comes second, because iCloud has refused it. */
    private static List<Method> listMethods(IMAPProtocol protocol, String credentials) {
        List<Method> methods = new ArrayList<>();
        if (!protocol.hasCapability("LOGINDISABLED")) {
            methods.add(Method.LOGIN);
        }
        if (protocol.hasCapability("AUTH=PLAIN")) {
            methods.add(Method.PLAIN);
        }
        return StandardCharsets.US_ASCII.newEncoder().canEncode(credentials) ? methods : methods.reversed();
    }

    /** Fails if a refusal has nothing to do with the credentials. */
    private static void checkServer(ProtocolException refusal) throws EOFException {
        String words = String.valueOf(refusal.getMessage());
        ServerLimits.check(words);
        if (BUSY.matcher(words).find()) {
            throw SyncFailure.SERVER_FAILED.because("The server is busy or cannot check passwords at the moment.");
        }
        if (refusal instanceof ConnectionException && refusal.getResponse().isSynthetic()) {
            throw new EOFException();
        }
    }

    /** For LOGIN, Angus sends the low byte of each character. */
    private static String encodeUtf8(String text) {
        return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    }
}
