package datapunk.lake.ingest.transform;

/** Recognises international numbers of bank accounts (IBAN), whose groups look like the number of a card. */
final class BankAccount {
    private static final int SHORTEST = 15;
    private static final int LONGEST = 34;

    private BankAccount() {}

    /** The end of an account's number that begins with this word, or the begin. */
    static int end(String in, int from, int end) {
        if (end - from < SHORTEST
                || !isUpper(in, from)
                || !isUpper(in, from + 1)
                || !isDigit(in, from + 2)
                || !isDigit(in, from + 3)) {
            return from;
        }
        int country = (in.charAt(from) - 'A' + 10) * 100 + in.charAt(from + 1) - 'A' + 10;
        int check = (in.charAt(from + 2) - '0') * 10 + in.charAt(from + 3) - '0';
        int rest = 0;
        int count = 4;
        int account = from;
        for (int i = from + 4; i < end && count < LONGEST; i++) {
            if (isDigit(in, i)) {
                rest = (rest * 10 + in.charAt(i) - '0') % 97;
            } else if (isUpper(in, i)) {
                rest = (rest * 100 + in.charAt(i) - 'A' + 10) % 97;
            } else if (in.charAt(i) == ' ' && count % 4 == 0) {
                continue;
            } else {
                break;
            }
            count++;
            if (count >= SHORTEST && ((rest * 10_000 + country) * 100 + check) % 97 == 1) {
                account = i + 1;
            }
        }
        return account;
    }

    private static boolean isUpper(String in, int at) {
        return in.charAt(at) >= 'A' && in.charAt(at) <= 'Z';
    }

    private static boolean isDigit(String in, int at) {
        return in.charAt(at) >= '0' && in.charAt(at) <= '9';
    }
}
