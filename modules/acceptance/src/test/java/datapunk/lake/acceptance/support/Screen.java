package datapunk.lake.acceptance.support;

import com.microsoft.playwright.options.ColorScheme;

/**
 * The screen of a browser.
 *
 * @param width in CSS pixels
 * @param height in CSS pixels
 * @param scheme whether the system is dark or light
 */
public record Screen(int width, int height, ColorScheme scheme) {
    public static final Screen DESKTOP = new Screen(1440, 900, ColorScheme.DARK);
    public static final Screen PHONE = new Screen(390, 844, ColorScheme.LIGHT);

    /** The same screen with a light system theme. */
    public Screen light() {
        return new Screen(width, height, ColorScheme.LIGHT);
    }

    /** The same screen with a dark system theme. */
    public Screen dark() {
        return new Screen(width, height, ColorScheme.DARK);
    }
}
