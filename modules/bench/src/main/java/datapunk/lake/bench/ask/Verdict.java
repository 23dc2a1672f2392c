package datapunk.lake.bench.ask;

import java.util.Locale;
import java.util.regex.Pattern;

/** The grade of a reply. To an unanswerable question, {@link #DECLINED} is the right one. */
public enum Verdict {
    RIGHT,
    WRONG,
    DECLINED,
    /** There was no reply to grade. */
    ERROR;

    private static final Pattern REFUSAL =
            Pattern.compile("(?iU)\\b(no (\\w+ )?(records?|information|data|mention|answer)"
                    + "|(not|cannot|(un|not )able to) (find|know|contain|mention)|not (be )?found|found no(thing)?"
                    + "|keine (Informationen?|Daten|Angaben?|Einträge|Hinweise?)|nichts? (gefunden|finden)|weiß (es )?nicht)\\b"
                    + "|n['’]t (find|know|contain|mention)\\b");
    private static final Pattern GUESS =
            Pattern.compile("(?iU)\\b(probably|likely|guess|perhaps|maybe|vermutlich|wahrscheinlich|vielleicht)\\b");

    /** Grades prose. Saying that nothing was found counts as declining, unless a guess comes with it. */
    static Verdict grade(KnownQuestion question, String prose) {
        String text = prose.replaceAll("\\h", " ");
        if (question.expected().filter(answer -> answer.isStatedIn(text)).isPresent()) {
            return RIGHT;
        }
        return REFUSAL.matcher(text).find() && !GUESS.matcher(text).find() ? DECLINED : WRONG;
    }

    /** Returns its name in the output. */
    public String code() {
        return name().toLowerCase(Locale.ROOT);
    }
}
