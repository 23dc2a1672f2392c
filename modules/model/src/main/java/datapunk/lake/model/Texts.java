package datapunk.lake.model;

import java.util.List;

/**
 * What a record says in words, as its source stated it. Empty where it says nothing.
 *
 * @param title name, headline or subject
 * @param body plain text
 * @param people names or addresses of the people who take part
 * @param links web addresses
 * @param media paths of the pictures, sounds and films that belong to it, relative to its own file
 */
public record Texts(String title, String body, List<String> people, List<String> links, List<String> media) {
    /** Nothing is said. */
    public static final Texts NONE = new Texts("", "", List.of(), List.of(), List.of());

    public Texts {
        people = List.copyOf(people);
        links = List.copyOf(links);
        media = List.copyOf(media);
    }

    /** A title and perhaps a text. */
    public static Texts of(String title, String body) {
        return new Texts(title, body, List.of(), List.of(), List.of());
    }

    /** The same with another text. */
    public Texts withBody(String other) {
        return new Texts(title, other, people, links, media);
    }

    /** Number of characters in all. */
    public int length() {
        return title.length() + body.length() + length(people) + length(links) + length(media);
    }

    private static int length(List<String> texts) {
        int length = 0;
        for (int i = 0; i < texts.size(); i++) {
            length += texts.get(i).length();
        }
        return length;
    }
}
