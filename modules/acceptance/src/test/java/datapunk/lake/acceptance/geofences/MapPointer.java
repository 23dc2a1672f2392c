package datapunk.lake.acceptance.geofences;

import com.microsoft.playwright.Mouse;
import com.microsoft.playwright.options.MouseButton;
import datapunk.lake.acceptance.support.BrowserSession;
import java.util.List;

/** The mouse on a WebGL map, aimed by longitude and latitude. */
record MapPointer(BrowserSession session) {
    private static final String PROJECT = """
            at => {
              const box = lakeMap.getCanvas().getBoundingClientRect(), point = lakeMap.project(at)
              return [box.x + point.x, box.y + point.y]
            }
            """;

    /** Waits for the drawing tools, and then shows this position. */
    void show(double lon, double lat, double zoom) {
        session.page.waitForSelector("[data-tools=ready]");
        session.page.evaluate(
                "([lon, lat, zoom]) => void lakeMap.jumpTo({center: [lon, lat], zoom})", List.of(lon, lat, zoom));
    }

    void click(double lon, double lat) {
        press(lon, lat, MouseButton.LEFT);
    }

    void press(double lon, double lat, MouseButton button) {
        moveTo(lon, lat, 1);
        session.page.mouse().down(new Mouse.DownOptions().setButton(button));
        session.page.mouse().up(new Mouse.UpOptions().setButton(button));
    }

    /** Drags in three steps, because the drawing library skips every fifth event of a drag. */
    void drag(double fromLon, double fromLat, double toLon, double toLat) {
        moveTo(fromLon, fromLat, 1);
        session.page.mouse().down();
        moveTo(toLon, toLat, 3);
        session.page.mouse().up();
    }

    private void moveTo(double lon, double lat, int steps) {
        List<?> pixel = (List<?>) session.page.evaluate(PROJECT, List.of(lon, lat));
        session.page
                .mouse()
                .move(
                        ((Number) pixel.get(0)).doubleValue(),
                        ((Number) pixel.get(1)).doubleValue(),
                        new Mouse.MoveOptions().setSteps(steps));
    }
}
