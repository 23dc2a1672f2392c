package datapunk.lake.sample.picture;

import datapunk.lake.sample.life.SeededRandom;
import java.util.List;

/** A picture of a scenery, whose light follows from the time. It is deterministic. */
public final class Landscape {
    private static final int LONG_SIDE = 840;
    private static final int SHORT_SIDE = 560;
    private static final int SKY_BANDS = 40;
    private static final int LAYERS = 4;
    private static final int WHITE = 0xffffff;
    private static final int GRASS = 0x9cc96b;

    /** RGB values of the sky at the top and at the horizon, of the sun, and of the nearest ground. */
    private record Light(int zenith, int horizon, int sun, int ground) {}

    private static final List<Light> DAY = List.of(
            new Light(0x3f86cf, 0xd5ebf6, 0xfffbe0, 0x1f5a3a),
            new Light(0x5aa5c9, 0xf5f0d8, 0xffffff, 0x4d6b1f),
            new Light(0x7d97b3, 0xe9edf0, 0xfdfdf5, 0x2b4a52),
            new Light(0x2f9bb5, 0xfbe9c8, 0xfff6d0, 0x8a4b24));
    private static final List<Light> TWILIGHT = List.of(
            new Light(0x4a4a8c, 0xffb878, 0xfff0c0, 0x2a1c3c),
            new Light(0x7a5a9c, 0xffc9b0, 0xfff5e0, 0x3c2238),
            new Light(0xc8553d, 0xffd98a, 0xfffbe0, 0x3a1f1a));
    private static final List<Light> NIGHT = List.of(
            new Light(0x0d1633, 0x44568c, 0xf0f0dc, 0x070b18), new Light(0x1a1238, 0x7a4a78, 0xfff0d8, 0x0e0818));

    private final SeededRandom random;
    private final Canvas canvas;
    private final Light light;
    private final int horizon;

    private Landscape(long second, double longitude) {
        random = new SeededRandom(SeededRandom.hash(second, 0));
        canvas = random.chance(0.2) ? new Canvas(SHORT_SIDE, LONG_SIDE) : new Canvas(LONG_SIDE, SHORT_SIDE);
        double solarHour = Math.floorMod(second + Math.round(longitude * 240), 86_400) / 3600.0;
        double fromNoon = Math.abs(solarHour - 12);
        light = random.pick(fromNoon < 4.5 ? DAY : fromNoon < 7.5 ? TWILIGHT : NIGHT);
        horizon = (int) (canvas.height * random.between(0.52, 0.68));
    }

    /** The PNG for a time in UTC seconds and a longitude in degrees, with some people in the foreground. */
    public static byte[] png(long second, double longitude, Scenery scenery, int people) {
        var picture = new Landscape(second, longitude);
        var props = new Props(picture.canvas, picture.random);
        picture.sky();
        picture.draw(scenery, props);
        props.drawPeople(people);
        return picture.canvas.png();
    }

    private void draw(Scenery scenery, Props props) {
        switch (scenery) {
            case TOWN -> town(130, 0.9);
            case SKYLINE -> town(330, 0);
            case SEA -> sea();
            case HILLS -> hills();
            case MOUNTAINS -> mountains();
            case LAKE -> {
                ridge(0, horizon);
                sea();
            }
            case PARK -> {
                drawLawn(props);
                props.drawTrees(canvas.height - 50, 110);
            }
            case TEMPLE -> {
                drawLawn(props);
                props.drawTemple(baseline(2));
            }
            case MARKET -> {
                town(130, 0.9);
                canvas.rectangle(0, baseline(3), canvas.width, canvas.height, ground(0));
                props.drawStalls(canvas.height - 40);
            }
            case GALLERY -> props.drawGallery();
            case ROOM -> props.drawRoom(light.zenith());
        }
    }

    private void drawLawn(Props props) {
        canvas.rectangle(0, horizon, canvas.width, canvas.height, canvas.colour(GRASS, light.ground(), 0.4));
        props.drawTrees(horizon + 10, 45);
    }

    private int anyX() {
        return random.between(0, canvas.width);
    }

    private void sky() {
        for (int band = 0; band < SKY_BANDS; band++) {
            byte colour = canvas.colour(light.zenith(), light.horizon(), band / (SKY_BANDS - 1.0));
            int bottom = band == SKY_BANDS - 1 ? canvas.height : horizon * (band + 1) / SKY_BANDS;
            canvas.rectangle(0, horizon * band / SKY_BANDS, canvas.width, bottom, colour);
        }
        int radius = random.between(22, 48);
        canvas.ellipse(anyX(), random.between(60, horizon - 90), radius, radius, canvas.colour(light.sun(), WHITE, 0));
        byte cloud = canvas.colour(light.horizon(), WHITE, 0.3);
        for (int i = random.between(0, 4); i > 0; i--) {
            int x = anyX();
            int y = random.between(40, horizon / 2);
            canvas.ellipse(x, y, random.between(60, 110), 11, cloud);
            canvas.ellipse(x + random.between(-25, 25), y - 11, random.between(28, 50), 14, cloud);
        }
    }

    /** The colour of a layer, from the hazy distance at 0 to the foreground. */
    private byte ground(int layer) {
        return canvas.colour(light.horizon(), light.ground(), 0.3 + 0.7 * layer / (LAYERS - 1));
    }

    private int baseline(int layer) {
        return horizon + (canvas.height - horizon) * layer / LAYERS;
    }

    private void mountains() {
        for (int layer = 0; layer < LAYERS - 1; layer++) {
            ridge(layer, baseline(layer + 1));
        }
        slope(LAYERS - 1);
    }

    private void ridge(int layer, int bottom) {
        byte rock = ground(layer);
        byte snow = canvas.colour(light.horizon(), WHITE, 0.7);
        for (int x = -random.between(0, 100); x < canvas.width + 150; x += random.between(130, 240)) {
            int height = random.between(160, 300) - 40 * layer;
            canvas.peak(x, bottom - height, height, bottom, rock);
            canvas.peak(x, bottom - height, height / 5, bottom - height + (layer == 0 ? height / 5 : 0), snow);
        }
        canvas.rectangle(0, bottom, canvas.width, canvas.height, rock);
    }

    private void hills() {
        for (int layer = 0; layer < LAYERS; layer++) {
            slope(layer);
        }
    }

    private void slope(int layer) {
        byte colour = ground(layer);
        int base = baseline(layer) + 40;
        for (int i = 0; i < 3; i++) {
            canvas.ellipse(anyX(), base, random.between(220, 460), random.between(25, 70), colour);
        }
        canvas.rectangle(0, base, canvas.width, canvas.height, colour);
        for (int i = random.between(0, 2 * layer + 1); i > 0; i--) {
            int x = anyX();
            int height = random.between(45, 75) + 28 * layer;
            canvas.peak(x, base - height, height / 6, base - height / 2, colour);
            canvas.peak(x, base - height * 4 / 5, height / 4, base, colour);
        }
    }

    private void town(int tallest, double shareOfGables) {
        byte window = canvas.colour(light.sun(), light.horizon(), 0.4);
        for (int layer = 0; layer < LAYERS; layer += layer == 0 ? 1 : 2) {
            byte wall = ground(layer);
            for (int x = -random.between(0, 40); x < canvas.width; ) {
                int width = 20 * random.between(2, 4) + 10;
                int top = baseline(layer) - random.between(10, tallest);
                canvas.rectangle(x, top, x + width, canvas.height, wall);
                canvas.peak(x + width / 2, top - (random.chance(shareOfGables) ? width / 2 : 0), width / 2, top, wall);
                for (int y = top + 14; layer > 0 && y < canvas.height - 20; y += 28) {
                    for (int left = x + 10; left < x + width - 10; left += 20) {
                        canvas.rectangle(left, y, left + (random.chance(0.45) ? 9 : 0), y + 14, window);
                    }
                }
                x += width + random.between(0, 6);
            }
        }
    }

    private void sea() {
        canvas.ellipse(anyX(), horizon, random.between(120, 300), random.between(15, 50), ground(0));
        for (int band = 0; band < SKY_BANDS; band++) {
            int top = horizon + (canvas.height - horizon) * band / SKY_BANDS;
            int bottom = horizon + (canvas.height - horizon) * (band + 1) / SKY_BANDS;
            canvas.rectangle(0, top, canvas.width, bottom, canvas.colour(light.zenith(), 0x06283c, 0.1 + band * 0.012));
        }
        byte foam = canvas.colour(light.horizon(), light.zenith(), 0.3);
        for (int i = 0; i < 26; i++) {
            int y = random.between(horizon + 6, canvas.height);
            canvas.ellipse(anyX(), y, 10 + (y - horizon) / 5, 2, foam);
        }
        byte sail = canvas.colour(light.sun(), WHITE, 0.5);
        for (int i = random.between(0, 3); i > 0; i--) {
            int x = anyX();
            int size = random.between(25, 70);
            canvas.peak(x, horizon, size / 3, horizon + size, sail);
            canvas.ellipse(x, horizon + size + size / 8, size / 2, size / 10, ground(LAYERS - 1));
        }
        canvas.ellipse(anyX(), canvas.height, random.between(150, 420), random.between(30, 70), ground(LAYERS - 1));
    }
}
