package datapunk.lake.web.receive;

import datapunk.lake.model.live.App;
import datapunk.lake.model.live.Form;
import io.vertx.core.http.HttpMethod;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * An address at which messages are received. The router of Vert.x is not asked, because it refuses queries that apps
 * would then send again for ever.
 *
 * @param template as in the OpenAPI document; whatever follows a key is allowed too
 * @param app the protocol for which it is meant
 * @param status of success; 0 for that of the protocol
 */
public record ReceiverPath(String template, Set<HttpMethod> methods, App app, int status) {
    private static final Set<HttpMethod> POST = Set.of(HttpMethod.POST);
    private static final Set<HttpMethod> GET_POST = Set.of(HttpMethod.GET, HttpMethod.POST);
    private static final Set<HttpMethod> ANY = Set.of(HttpMethod.GET, HttpMethod.POST, HttpMethod.PUT);

    static final ReceiverPath IN = new ReceiverPath("/in", ANY, App.OTHER, 0);
    static final ReceiverPath PUSH = new ReceiverPath("/api/observations", POST, App.API, 0);
    static final ReceiverPath HEALTH =
            new ReceiverPath("/api/v1/health", Set.of(HttpMethod.GET, HttpMethod.HEAD), App.DAWARICH, 0);
    static final ReceiverPath STATS = new ReceiverPath("/api/v1/stats", Set.of(HttpMethod.GET), App.DAWARICH, 0);
    static final ReceiverPath USER = new ReceiverPath("/api/v1/users/me", Set.of(HttpMethod.GET), App.DAWARICH, 0);
    static final ReceiverPath TOKEN =
            new ReceiverPath("/1/validate-token", Set.of(HttpMethod.GET), App.LISTENBRAINZ, 0);
    static final ReceiverPath LISTENS =
            new ReceiverPath("/1/user/{name}/listens", Set.of(HttpMethod.GET), App.LISTENBRAINZ, 0);
    static final ReceiverPath REITTI_FILE = new ReceiverPath("/api/v2/gpslogger/file", POST, App.GPSLOGGER, 0);
    static final ReceiverPath DAWARICH_OWNTRACKS = new ReceiverPath("/api/v1/owntracks/points", POST, App.OWNTRACKS, 0);

    /** The lake's own, and those of Dawarich, Reitti, ListenBrainz, the OwnTracks Recorder, Home Assistant and PhoneTrack. */
    public static final List<ReceiverPath> ALL = List.of(
            IN,
            new ReceiverPath("/in/{key}", ANY, App.OTHER, 0),
            PUSH,
            HEALTH,
            STATS,
            USER,
            DAWARICH_OWNTRACKS,
            new ReceiverPath("/api/v1/overland/batches", POST, App.OVERLAND, 201),
            new ReceiverPath("/api/v1/traccar/points", POST, App.TRACCAR_CLIENT, 0),
            new ReceiverPath("/api/v1/points", POST, App.DAWARICH, 0),
            new ReceiverPath("/api/v1/ingest/owntracks", POST, App.OWNTRACKS, 0),
            new ReceiverPath("/api/v1/ingest/overland", POST, App.OVERLAND, 0),
            // Colota and GPSLogger both send OwnTracks' messages here, with speeds in m/s.
            new ReceiverPath("/api/v1/ingest/gpslogger", POST, App.COLOTA, 0),
            REITTI_FILE,
            TOKEN,
            LISTENS,
            new ReceiverPath("/1/submit-listens", POST, App.LISTENBRAINZ, 0),
            new ReceiverPath("/pub", POST, App.OWNTRACKS, 0),
            new ReceiverPath("/api/webhook/{key}", POST, App.HOME_ASSISTANT, 0),
            new ReceiverPath("/logGet/{key}/{device}", Set.of(HttpMethod.GET), App.PHONETRACK, 0),
            new ReceiverPath("/logPost/{key}/{device}", POST, App.PHONETRACK, 0),
            new ReceiverPath("/logPostMultiple/{key}/{device}", POST, App.PHONETRACK, 0),
            new ReceiverPath("/log/{app}/{key}/{device}", GET_POST, App.PHONETRACK, 0));

    private static final String NEXTCLOUD = "/apps/phonetrack/";
    private static final Pattern POSITION = Pattern.compile("(^|&)(lat|latitude|location|gprmc)=");

    /** A request for one of them. @param parts of its path, by their names in the template */
    record Match(ReceiverPath path, Map<String, String> parts) {
        App app() {
            String named = parts.get("app");
            return named == null
                    ? path.app
                    : App.of(named.equals("traccar") ? "traccar-client" : named).orElse(path.app);
        }
    }

    /**
     * A position that is sent to {@code /} counts too: the page would answer it with 200, and it would be lost. So does
     * any POST there, because the default URL of Traccar Client has no path.
     */
    static Optional<Match> of(HttpMethod method, String path, String query) {
        if (path.equals("/")
                && (method.equals(HttpMethod.POST) || POSITION.matcher(query).find())) {
            return Optional.of(new Match(IN, Map.of()));
        }
        int nextcloud = path.indexOf(NEXTCLOUD);
        String own = (nextcloud < 0 ? path : path.substring(nextcloud + NEXTCLOUD.length() - 1)).replace("//", "/");
        String plain = own.endsWith("/") ? own.substring(0, own.length() - 1) : own;
        for (ReceiverPath known : ALL) {
            int fixed = known.template.indexOf('{');
            if (fixed < 0 && plain.equals(known.template)) {
                return Optional.of(new Match(known, Map.of()));
            }
            String end = known.template.substring(known.template.lastIndexOf('}') + 1);
            if (fixed > 0 && plain.regionMatches(0, known.template, 0, fixed) && plain.endsWith(end)) {
                return Optional.of(new Match(known, parts(known.template.substring(fixed), plain.substring(fixed))));
            }
        }
        return Optional.empty();
    }

    private static Map<String, String> parts(String template, String path) {
        String[] names = template.split("/", -1);
        String[] values = path.split("/", names.length + 1);
        Map<String, String> parts = new HashMap<>();
        for (int i = 0; i < Math.min(names.length, values.length); i++) {
            if (names[i].startsWith("{")) {
                parts.put(names[i].substring(1, names[i].length() - 1), Form.decode(values[i]));
            }
        }
        return parts;
    }
}
