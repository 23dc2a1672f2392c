package datapunk.lake.embedding;

import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;

/** Makes text from files and libraries safe to show in an error message. */
final class Messages {
    private static final int MAX_LENGTH = 300;

    private Messages() {}

    static String quote(String value) {
        return '"' + printable(value) + '"';
    }

    /** The innermost cause's message, on one line and without a full stop. */
    static String reason(Throwable failure) {
        Throwable cause = failure.getCause();
        if (cause != null) {
            return reason(cause);
        }
        String message = failure.getMessage();
        return switch (failure) {
            case AccessDeniedException _ -> "permission denied";
            case NoSuchFileException _ -> "no such file or folder";
            default ->
                message == null
                        ? failure.getClass().getSimpleName()
                        : printable(message.strip().replaceAll("\\s+", " ").replaceFirst("\\.$", ""));
        };
    }

    private static String printable(String text) {
        String shortened = text.length() > MAX_LENGTH ? text.substring(0, MAX_LENGTH) + "…" : text;
        return shortened.replaceAll("[\\p{Cc}\\p{Cf}\\p{Cs}]", "\uFFFD");
    }
}
