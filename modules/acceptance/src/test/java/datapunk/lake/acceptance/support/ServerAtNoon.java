package datapunk.lake.acceptance.support;

import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.TimeZone;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Runs a class in a time zone where it is about noon, so that all its live points fall into one daily log. */
public final class ServerAtNoon implements BeforeAllCallback, AfterAllCallback {
    private final TimeZone before = TimeZone.getDefault();

    @Override
    public void beforeAll(ExtensionContext context) {
        int hoursWest = LocalTime.now(ZoneOffset.UTC).getHour() - 12;
        TimeZone.setDefault(TimeZone.getTimeZone(ZoneId.of("Etc/GMT%+d".formatted(hoursWest))));
    }

    @Override
    public void afterAll(ExtensionContext context) {
        TimeZone.setDefault(before);
    }
}
