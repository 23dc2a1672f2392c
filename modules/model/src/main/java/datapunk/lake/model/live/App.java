package datapunk.lake.model.live;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** The programs that send to the lake. Codes are stored, so they never change. */
public enum App {
    OWNTRACKS,
    OVERLAND,
    GPSLOGGER,
    TRACCAR_CLIENT,
    OSMAND,
    TRACCAR_SERVER,
    HOME_ASSISTANT,
    PHONETRACK,
    ULOGGER,
    COLOTA,
    DAWARICH,
    HEALTH_AUTO_EXPORT,
    HEALTH_CONNECT_WEBHOOK,
    /** Any scrobbler that speaks the protocol of ListenBrainz. */
    LISTENBRAINZ,
    /** A program that uses {@code POST /api/observations}. */
    API,
    /** Anything whose JSON a mapping explains. */
    WEBHOOK,
    OTHER;

    /** The app with this code, if there is one. */
    public static Optional<App> of(String code) {
        return Arrays.stream(values()).filter(app -> app.code().equals(code)).findAny();
    }

    /** The name in SQL and the API, such as {@code traccar-client}. */
    public String code() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
