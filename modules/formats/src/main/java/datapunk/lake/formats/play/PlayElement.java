package datapunk.lake.formats.play;

import datapunk.lake.formats.Sink;
import datapunk.lake.formats.bank.StatedPrice;
import datapunk.lake.formats.json.JsonElement;
import datapunk.lake.formats.json.JsonElementReader;
import datapunk.lake.formats.json.JsonOutline;
import datapunk.lake.formats.json.JsonTree;
import datapunk.lake.formats.json.JsonTreeWriter;
import datapunk.lake.formats.json.ParsedTimestamp;
import datapunk.lake.model.Feed;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.ObservationKind;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/** What the files of the Play Store list. Each is an array of objects that have one member, whose name tells the kind. */
enum PlayElement {
    INSTALL("install", "installs", "firstInstallationTime", ObservationKind.INSTALL),
    LIBRARY("libraryDoc", "libraryDocs", "acquisitionTime", ObservationKind.APP_USE),
    PURCHASE("purchaseHistory", "purchases", "purchaseTime", ObservationKind.PURCHASE),
    ORDER("orderHistory", "orders", "creationTime", ObservationKind.PURCHASE),
    REDEMPTION("redemptionHistory", "redemptions", "redemptionTime", ObservationKind.PURCHASE),
    /** Its time is the next renewal, which changes. */
    SUBSCRIPTION("subscription", "subscriptions", "", ObservationKind.PURCHASE),
    REVIEW("review", "reviews", "creationTime", ObservationKind.APP_USE),
    DEVICE("device", "devices", "deviceRegistrationTime", ObservationKind.DEVICE_STATE);

    private static final Feed FEED = Feed.measured("google.play");

    private final String member;
    private final String count;
    private final String time;
    private final ObservationKind kind;

    PlayElement(String member, String count, String time, ObservationKind kind) {
        this.member = member;
        this.count = count;
        this.time = time;
        this.kind = kind;
    }

    /** What the elements of a content are, if it is a file of the Play Store. */
    static Optional<PlayElement> of(JsonOutline outline) {
        return outline.root() == JsonOutline.Root.ARRAY && outline.names().size() == 1
                ? Arrays.stream(values())
                        .filter(element -> outline.hasAny(element.member))
                        .findFirst()
                : Optional.empty();
    }

    /** Reads to the end. */
    static void read(InputStream in, Sink sink) throws IOException {
        var elements = new JsonElementReader(in, Set.of(""), Set.of());
        for (Optional<JsonElement> next = elements.next(); next.isPresent(); next = elements.next()) {
            JsonElement element = next.get();
            Optional<PlayElement> kind = Arrays.stream(values())
                    .filter(candidate -> element.tree().get(candidate.member).isPresent())
                    .findFirst();
            if (kind.isEmpty()) {
                sink.reject(element.rejectReason().orElse("kind-unknown"), "", element.position(), element.fragment());
            } else {
                sink.count(kind.get().count);
                sink.record(kind.get().item(element.tree().get(kind.get().member), element.position(), sink));
            }
        }
        elements.damage().ifPresent(sink::partial);
    }

    private ItemRecord item(JsonTree stated, long position, Sink sink) {
        String title = title(stated);
        return ItemRecord.of(FEED, kind, position)
                .at(time(stated))
                .key(key(stated, title))
                .title(title)
                .body(this == REVIEW ? review(stated) : "")
                .attributes(JsonTreeWriter.toText(addPrice(stated, sink)))
                .build();
    }

    /** Adds the attributes that all purchases have. */
    private JsonTree addPrice(JsonTree stated, Sink sink) {
        if (kind != ObservationKind.PURCHASE) {
            return stated;
        }
        Map<String, String> fields = new LinkedHashMap<>();
        stated.firstOf("totalPrice", "invoicePrice")
                .text()
                .flatMap(text -> StatedPrice.parse(text, "", sink))
                .ifPresent(price -> {
                    fields.put("amount", price.amount());
                    fields.put("currency", price.currency());
                });
        stated.get("orderId").text().ifPresent(id -> fields.put("reference", id));
        JsonTree tree = stated;
        for (var field : fields.entrySet()) {
            if (tree instanceof JsonTree.ObjectNode object && !field.getValue().isEmpty()) {
                tree = object.with(field.getKey(), new JsonTree.TextNode(field.getValue()));
            }
        }
        return tree;
    }

    /** An app that came with a device may have been installed in 1970, which means that nobody knows. */
    private OptionalLong time(JsonTree stated) {
        return ParsedTimestamp.of(stated.get(time))
                .filter(parsed -> parsed.millis() > 0)
                .map(parsed -> OptionalLong.of(parsed.millis()))
                .orElse(OptionalLong.empty());
    }

    private Object[] key(JsonTree stated, String title) {
        return switch (this) {
            case INSTALL ->
                new Object[] {
                    title, stated.at("deviceAttribute", "model").text().orElse("")
                };
            case ORDER -> new Object[] {stated.get("orderId").text().orElse(title)};
            case PURCHASE ->
                new Object[] {title, stated.get("invoicePrice").text().orElse("")};
            case DEVICE -> new Object[] {title, stated.get(time).text().orElse("")};
            case LIBRARY, REDEMPTION, SUBSCRIPTION, REVIEW -> new Object[] {name(), title};
        };
    }

    private String title(JsonTree stated) {
        if (this == DEVICE) {
            JsonTree device = stated.get("mostRecentData");
            String maker = device.get("manufacturer").text().orElse("");
            return (maker + " " + device.get("modelName").text().orElse("")).strip();
        }
        if (this == ORDER) {
            List<String> titles = new ArrayList<>();
            stated.get("lineItem")
                    .items()
                    .forEach(item -> item.at("doc", "title").text().ifPresent(titles::add));
            return String.join(", ", titles);
        }
        return stated.firstOf("doc", "document").get("title").text().orElse("");
    }

    private static String review(JsonTree stated) {
        String headline = stated.get("title").text().orElse("");
        String comment = stated.get("comment").text().orElse("");
        return (headline + "\n" + comment).strip();
    }
}
