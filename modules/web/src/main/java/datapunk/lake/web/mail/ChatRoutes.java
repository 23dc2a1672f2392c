package datapunk.lake.web.mail;

import static datapunk.lake.web.mail.MailRoutes.owner;
import static datapunk.lake.web.mail.MailRoutes.send;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.mail.ChatApi;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.PersonId;
import datapunk.lake.web.request.Params;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Routes for conversations and their messages. */
public final class ChatRoutes {
    private static final int PAGE = 100;
    private static final int LARGEST_PAGE = 500;
    private static final List<String> ANCHORS = List.of("before", "after", "around", "date");

    private ChatRoutes() {}

    /** Adds the routes, which need sign-in. */
    public static void add(Router router, Bus bus) {
        router.get("/api/chats")
                .handler(ctx -> MailRoutes.resolvePerson(ctx, bus)
                        .map(person -> conversations(ctx, person))
                        .onComplete(request -> send(ctx, bus, ChatApi.CONVERSATIONS, request), ctx::fail));
        router.get("/api/chats/messages/:id").handler(ctx -> {
            var request = new ChatApi.LocateMessage(owner(ctx), message("id", Params.path(ctx, "id")));
            send(ctx, bus, ChatApi.LOCATE, request);
        });
        router.get("/api/chats/:id").handler(ctx -> {
            ZoneId zone = ZoneId.of(new Params(ctx.queryParams()).zone());
            send(ctx, bus, ChatApi.CONVERSATION, new ChatApi.ReadConversation(owner(ctx), conversation(ctx), zone));
        });
        router.get("/api/chats/:id/messages").handler(ctx -> {
            var params = new Params(ctx.queryParams());
            int limit = params.integer("limit", PAGE, 1, LARGEST_PAGE);
            send(
                    ctx,
                    bus,
                    ChatApi.MESSAGES,
                    new ChatApi.ListMessages(owner(ctx), conversation(ctx), anchor(params), limit));
        });
    }

    private static ChatApi.ListConversations conversations(RoutingContext ctx, Optional<List<PersonId>> person) {
        var params = new Params(ctx.queryParams());
        var filter = new ChatApi.Filter(params.text("q").orElse(""), params.text("service"), person);
        return new ChatApi.ListConversations(owner(ctx), filter, MailRoutes.offset(params), MailRoutes.limit(params));
    }

    private static ChatApi.Anchor anchor(Params params) {
        List<String> given =
                ANCHORS.stream().filter(name -> params.text(name).isPresent()).toList();
        if (given.isEmpty()) {
            return new ChatApi.Latest();
        }
        String name = given.getFirst();
        if (given.size() > 1) {
            throw Params.malformed(name, "cannot be combined with \"" + given.getLast() + "\".");
        }
        String text = params.text(name).orElseThrow();
        return switch (name) {
            case "before" -> new ChatApi.Before(message(name, text));
            case "after" -> new ChatApi.After(message(name, text));
            case "around" -> new ChatApi.Around(message(name, text));
            default -> new ChatApi.OnDate(date(text), ZoneId.of(params.zone()));
        };
    }

    private static LocalDate date(String text) {
        try {
            if (text.length() == "YYYY-MM-DD".length()) {
                return LocalDate.parse(text);
            }
        } catch (DateTimeParseException _) {
            // Refused below.
        }
        throw invalid("date", "a date such as 2019-04-02", text);
    }

    private static UUID conversation(RoutingContext ctx) {
        String text = Params.path(ctx, "id");
        if (!text.matches("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}")) {
            throw invalid("id", "the ID of a conversation", text);
        }
        return UUID.fromString(text);
    }

    private static ItemId message(String name, String text) {
        return ItemId.parse(text).orElseThrow(() -> invalid(name, "the ID of a message", text));
    }

    private static RuntimeException invalid(String name, String expected, String text) {
        return Params.malformed(name, "must be " + expected + ", not \"" + Params.brief(text) + "\".");
    }
}
