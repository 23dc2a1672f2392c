package datapunk.lake.warming.view;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import org.junit.jupiter.api.Test;

class ViewportTest {
    /** Four columns, three rows. */
    private final Viewport view = new Viewport(10, 100, 200, 103, 202);

    @Test
    void aNewColumnOrRowIsAMoveToThatSide() {
        var east = new Viewport(10, 104, 200, 104, 202);
        var north = new Viewport(10, 100, 199, 103, 199);

        assertEquals(Move.EAST, view.moveTo(east));
        assertEquals(new Viewport(10, 101, 200, 104, 202), view.afterMove(Move.EAST, east));
        assertEquals(Move.NORTH, view.moveTo(north));
        assertEquals(new Viewport(10, 100, 199, 103, 201), view.afterMove(Move.NORTH, north));
    }

    @Test
    void tilesInsideTheViewAreNoMove() {
        assertNull(view.moveTo(new Viewport(10, 101, 201, 102, 202)));
    }

    @Test
    void aDistantViewIsAJump() {
        var far = new Viewport(10, 300, 20, 303, 22);

        assertEquals(Move.JUMP, view.moveTo(far));
        assertEquals(far, view.afterMove(Move.JUMP, far));
        assertEquals(Move.JUMP, view.moveTo(new Viewport(12, 5, 5, 8, 7)));
    }

    @Test
    void zoomingKeepsTheSizeOfTheWindow() {
        var in = new Viewport(11, 202, 402, 205, 404);
        var out = new Viewport(9, 49, 99, 52, 101);

        assertEquals(Move.ZOOM_IN, view.moveTo(in));
        assertEquals(in, view.afterMove(Move.ZOOM_IN, in));
        assertEquals(Move.ZOOM_OUT, view.moveTo(out));
        assertEquals(out, view.afterMove(Move.ZOOM_OUT, out));
    }

    @Test
    void aPartOfTheNextViewIsEnoughToRecogniseAMove() {
        var corner = new Viewport(11, 205, 404, 206, 404);

        assertEquals(Move.ZOOM_IN, view.moveTo(corner));
        Viewport after = view.afterMove(Move.ZOOM_IN, corner);
        assertEquals(4, after.width());
        assertEquals(3, after.height());
    }

    @Test
    void theViewAfterAMoveIsPredicted() {
        assertEquals(new Viewport(10, 99, 200, 102, 202), view.moved(Move.WEST));
        assertEquals(new Viewport(11, 202, 402, 205, 404), view.moved(Move.ZOOM_IN));
        assertEquals(9, view.moved(Move.ZOOM_OUT).z());
        assertEquals(view, view.moved(Move.ZOOM_IN).moved(Move.ZOOM_OUT).moved(Move.JUMP));
    }
}
