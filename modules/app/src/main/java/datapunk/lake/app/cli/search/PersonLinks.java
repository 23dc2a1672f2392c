package datapunk.lake.app.cli.search;

import datapunk.lake.app.cli.options.CommandException;
import datapunk.lake.app.cli.options.UsageException;
import datapunk.lake.app.client.EditClient;
import datapunk.lake.app.client.LakeClientException;
import datapunk.lake.app.client.SearchClient;
import datapunk.lake.bus.store.PersonId;
import datapunk.lake.model.program.CommandName;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Turns typed names into edits of one person. The API stores any well-formed ID, so typos are caught here. */
final class PersonLinks {
    private final SearchClient client;
    private final JsonObject person;

    /** Some edits, and the sentence to print once they are stored. */
    record Plan(List<JsonObject> edits, String summary) {}

    PersonLinks(SearchClient client, String name) {
        this.client = client;
        this.person = resolve(name);
    }

    /** Refuses the texts that cannot be a segment of a URL's path. */
    static String requireName(String text) {
        if (text.strip().matches("\\.{0,2}")) {
            throw new UsageException("Specify a person by name, email address, phone number or ID.");
        }
        return text;
    }

    Plan link(List<String> others) {
        List<String> ids = others.stream()
                .map(other -> findListed(other).orElseGet(() -> findElsewhere(other)))
                .distinct()
                .toList();
        return plan("link-person", ids, "Linked " + String.join(", ", ids) + " to ");
    }

    Plan unlink(String other) {
        String id = findListed(other)
                .orElseThrow(() -> new CommandException(
                        "\"" + other + "\" is not linked to " + PeopleText.formatName(person) + ". See: "
                                + CommandName.with("people show " + CommandName.quoted(person.getString("id")))));
        return plan("unlink-person", List.of(id), "Unlinked " + id + " from ");
    }

    Plan merge(String name) {
        JsonObject other = resolve(name);
        return plan("link-person", List.of(other.getString("id")), "Merged " + PeopleText.formatName(other) + " with ");
    }

    private Plan plan(String kind, List<String> others, String done) {
        String id = person.getString("id");
        if (others.contains(id)) {
            throw new CommandException(
                    "Both arguments mean " + PeopleText.formatName(person) + ". Nothing was changed.");
        }
        if (others.contains(PersonId.ME.text())) {
            throw new CommandException(
                    "The second person is you. Use: " + CommandName.with("people me " + CommandName.quoted(id)));
        }
        return new Plan(
                others.stream()
                        .map(other -> JsonObject.of("kind", kind, "person", id, "other", other))
                        .toList(),
                done + PeopleText.formatName(person) + ".");
    }

    /** Finds one of the person's contacts, aliases or suggestions by its ID or name. */
    private Optional<String> findListed(String text) {
        String wanted = PersonId.parse(text)
                .map(PersonId::text)
                .orElse(requireName(text).strip());
        List<String> ids = Stream.of("contacts", "aliases", "suggestions")
                .flatMap(list -> EditClient.objects(person.getJsonArray(list)))
                .filter(alias ->
                        wanted.equals(alias.getString("id")) || wanted.equalsIgnoreCase(alias.getString("name")))
                .map(alias -> alias.getString("id"))
                .filter(id -> id.equals(wanted) || !id.equals(person.getString("id")))
                .toList();
        if (ids.size() > 1 && !ids.contains(wanted)) {
            throw new CommandException("\"" + text + "\" is ambiguous. Use one of: " + String.join(", ", ids) + ".");
        }
        return ids.contains(wanted) ? Optional.of(wanted) : ids.stream().findFirst();
    }

    /** An alias stands for itself, and not for the person who has it now. It must be spelled as in the records. */
    private String findElsewhere(String text) {
        JsonObject holder = resolve(text);
        String id = PersonId.parse(text)
                .filter(PersonId::isAlias)
                .map(PersonId::text)
                .orElse(holder.getString("id"));
        List<String> known = EditClient.objects(holder.getJsonArray("aliases"))
                .map(alias -> alias.getString("id"))
                .toList();
        if (!id.equals(holder.getString("id")) && !known.contains(id)) {
            throw new CommandException("No record has \"" + id + "\"."
                    + (known.isEmpty() ? "" : " Did you mean " + String.join(" or ", known) + "?"));
        }
        return id;
    }

    private JsonObject resolve(String name) {
        try {
            return client.resolvePerson(requireName(name));
        } catch (LakeClientException e) {
            throw e.refused() ? new CommandException("\"" + name + "\": " + e.getMessage()) : e;
        }
    }
}
