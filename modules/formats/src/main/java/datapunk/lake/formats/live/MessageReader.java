package datapunk.lake.formats.live;

import datapunk.lake.formats.Sink;
import datapunk.lake.formats.json.JsonTree;
import datapunk.lake.model.live.App;
import datapunk.lake.model.live.Form;
import datapunk.lake.model.live.Message;
import datapunk.lake.model.live.MessageSettings;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;

/** Reads a message of any protocol, which it knows by the content. */
public final class MessageReader {
    /**
     * Emits what a message states; whatever cannot be understood is rejected. The position of a record or reject is the
     * index of its element in the message, from 0.
     *
     * @param senders gives the sink for the device that an element names, or for the empty name if it names none
     */
    public Understood read(Message message, MessageSettings settings, Function<String, Sink> senders) {
        var elements = new Elements(message, settings, senders);
        byte[] body = message.body();
        int first = JsonBody.firstByte(body);
        if (first < 0) {
            form(Map.of(), elements);
        } else if (Form.isForm(body)) {
            form(Form.fields(new String(body, StandardCharsets.UTF_8)), elements);
        } else if (first == '-') {
            Multipart.of(body)
                    .ifPresentOrElse(
                            parts -> {
                                parts.files().forEach(file -> content(file, elements));
                                if (parts.files().isEmpty() || parts.fields().containsKey("lat")) {
                                    form(parts.fields(), elements);
                                }
                            },
                            () -> elements.rejectUnknown(body));
        } else {
            content(body, elements);
        }
        return elements.understood();
    }

    private static void content(byte[] bytes, Elements elements) {
        if (JsonBody.firstByte(bytes) == '<') {
            GpxUpload.read(bytes, elements);
        } else {
            JsonBody.read(bytes, elements, new JsonProtocols(elements)::read);
        }
    }

    private static void form(Map<String, String> ofBody, Elements elements) {
        Map<String, String> all = new HashMap<>(elements.message().parameters());
        all.putAll(ofBody);
        if (Elements.NAMING.containsAll(all.keySet())) {
            elements.speaks(elements.appOr(App.OWNTRACKS));
        } else if (elements.isMapped()) {
            new Mapping(elements.settings().mapping()).read(JsonTree.ofTexts(all), elements);
        } else {
            FlatProtocols.form(new Fields(JsonTree.ofTexts(all)), elements);
        }
    }
}
