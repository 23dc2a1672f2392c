package datapunk.lake.sample.picture;

import datapunk.lake.sample.life.SeededRandom;
import java.util.List;

/** Draws what stands in a scenery: trees, temples, stalls, furniture and people. Sizes are in pixels. */
final class Props {
    private static final int WHITE = 0xffffff;
    private static final int WOOD = 0x6b4226;
    private static final int VERMILION = 0xd9431e;
    private static final int SLATE = 0x2e3440;
    private static final List<Integer> BRIGHT = List.of(0xd1495b, 0xedae49, 0x00798c, 0x30638e, 0x7a9e3b, 0x8e5ea2);
    private static final List<Integer> WALLS = List.of(0xf1e4cf, 0xdfe8e0, 0xe8dcd8, 0xdde3ec);
    private static final List<Integer> LEAVES = List.of(0x3f7d3a, 0x5c9440, 0x2f6b45);
    private static final List<Integer> HAIR = List.of(0x3b2a20, 0xd9b25f, 0x8a4b24);

    private final Canvas canvas;
    private final SeededRandom random;

    Props(Canvas canvas, SeededRandom random) {
        this.canvas = canvas;
        this.random = random;
    }

    private byte mix(int rgb) {
        return canvas.colour(rgb, WHITE, 0);
    }

    /** Draws a row of leafy trees, which are nearer and larger the lower their feet are. */
    void drawTrees(int foot, int size) {
        byte trunk = mix(WOOD);
        List<Byte> leaves = LEAVES.stream().map(this::mix).toList();
        for (int x = random.between(0, size); x < canvas.width; x += random.between(size, 4 * size)) {
            canvas.rectangle(x - size / 10, foot - size, x + size / 10, foot, trunk);
            canvas.ellipse(x, foot - size * 3 / 2, size * 3 / 4, size * 4 / 5, random.pick(leaves));
        }
    }

    /** Draws a pagoda with a gate before it. */
    void drawTemple(int foot) {
        byte wall = mix(VERMILION);
        byte roof = mix(SLATE);
        boolean isLeft = random.chance(0.5);
        int x = canvas.width * (isLeft ? 3 : 7) / 10 + random.between(-30, 30);
        int top = foot;
        for (int storey = 0, storeys = random.between(3, 5); storey < storeys; storey++) {
            int half = 70 - 9 * storey;
            canvas.rectangle(x - half, top - 44, x + half, top, wall);
            canvas.peak(x, top - 74, half + 42, top - 38, roof);
            top -= 58;
        }
        canvas.rectangle(x - 2, top - 60, x + 3, top, roof);
        int gate = canvas.width - x;
        int lintel = foot - 110;
        canvas.rectangle(gate - 62, lintel, gate - 48, foot + 50, wall);
        canvas.rectangle(gate + 48, lintel, gate + 62, foot + 50, wall);
        canvas.rectangle(gate - 80, lintel + 28, gate + 80, lintel + 40, wall);
        canvas.rectangle(gate - 96, lintel - 8, gate + 96, lintel + 8, roof);
    }

    /** Draws stalls with striped awnings and fruit. */
    void drawStalls(int foot) {
        byte wood = mix(WOOD);
        byte white = mix(WHITE);
        List<Byte> bright = BRIGHT.stream().map(this::mix).toList();
        for (int x = -random.between(0, 80); x < canvas.width; x += 250) {
            byte awning = random.pick(bright);
            canvas.rectangle(x + 6, foot - 190, x + 14, foot, wood);
            canvas.rectangle(x + 196, foot - 190, x + 204, foot, wood);
            canvas.rectangle(x, foot - 60, x + 210, foot, wood);
            for (int stripe = 0; stripe < 7; stripe++) {
                int left = x + 30 * stripe;
                canvas.rectangle(left, foot - 230, left + 30, foot - 175, stripe % 2 == 0 ? awning : white);
                canvas.ellipse(left + 15, foot - 71, 13, 12, random.pick(bright));
            }
        }
    }

    /** Draws a wall and a floor, and returns where they meet. */
    private int drawWall() {
        int floor = canvas.height * 4 / 5;
        canvas.rectangle(0, 0, canvas.width, floor, mix(random.pick(WALLS)));
        canvas.rectangle(0, floor, canvas.width, canvas.height, canvas.colour(WOOD, WHITE, random.between(0.2, 0.5)));
        return floor;
    }

    /** Draws a room with a window, whose pane has the colour of the sky, a lamp and a laid table. */
    void drawRoom(int sky) {
        int floor = drawWall();
        byte white = mix(WHITE);
        int window = random.between(30, canvas.width - 250);
        canvas.rectangle(window, floor - 350, window + 220, floor - 150, white);
        canvas.rectangle(window + 10, floor - 340, window + 210, floor - 160, mix(sky));
        canvas.rectangle(window + 106, floor - 350, window + 114, floor - 150, white);
        int x = canvas.width / 2 + random.between(-80, 80);
        byte wood = mix(WOOD);
        canvas.rectangle(x - 2, 0, x + 2, floor - 290, wood);
        canvas.peak(x, floor - 300, 55, floor - 250, mix(random.pick(BRIGHT)));
        canvas.rectangle(x - 180, floor - 70, x + 180, floor - 52, wood);
        canvas.rectangle(x - 160, floor - 52, x - 146, floor + 50, wood);
        canvas.rectangle(x + 146, floor - 52, x + 160, floor + 50, wood);
        for (int left = x - 130; left < x + 120; left += random.between(60, 110)) {
            canvas.rectangle(
                    left, floor - 70 - random.between(16, 50), left + 22, floor - 70, mix(random.pick(BRIGHT)));
        }
    }

    /** Draws a wall with paintings. */
    void drawGallery() {
        int middle = drawWall() / 2;
        byte frame = mix(0xb08d3c);
        List<Byte> bright = BRIGHT.stream().map(this::mix).toList();
        for (int x = random.between(20, 70); x < canvas.width; x += 60) {
            int width = random.between(130, 240);
            int half = random.between(60, 120);
            canvas.rectangle(x, middle - half, x + width, middle + half, frame);
            canvas.rectangle(x + 10, middle - half + 10, x + width - 10, middle + half - 10, random.pick(bright));
            canvas.ellipse(x + width / 2, middle - 10, width / 4, half / 2, random.pick(bright));
            canvas.peak(x + width / 2, middle, width / 3, middle + half - 10, random.pick(bright));
            x += width;
        }
    }

    /** Draws smiling people side by side in the foreground, from the waist up. */
    void drawPeople(int count) {
        byte skin = mix(0xe8b894);
        byte dark = mix(SLATE);
        int x = random.between(canvas.width / 5, canvas.width / 2);
        for (int person = 0; person < count; person++, x += 150) {
            int face = canvas.height - random.between(185, 215);
            canvas.ellipse(x, face - 8, 50, 54, mix(random.pick(HAIR)));
            canvas.rectangle(x - 13, face, x + 13, face + 80, skin);
            canvas.ellipse(x, face + 205, 84, 148, mix(random.pick(BRIGHT)));
            canvas.ellipse(x, face + 6, 40, 44, skin);
            canvas.ellipse(x - 15, face, 4, 5, dark);
            canvas.ellipse(x + 15, face, 4, 5, dark);
            canvas.ellipse(x, face + 24, 15, 9, dark);
            canvas.ellipse(x, face + 19, 18, 8, skin);
        }
    }
}
