package com.sun.glass.ui.offscreen;

import com.sun.glass.ui.CommonDialogs;
import com.sun.glass.ui.GlassRobot;
import com.sun.glass.ui.Screen;
import com.sun.glass.ui.View;
import com.sun.glass.ui.Window;
import com.sun.glass.ui.headless.HeadlessApplication;
import com.sun.glass.ui.headless.HeadlessWindow;
import com.sun.glass.ui.headless.HeadlessWindowManager;
import java.nio.ByteBuffer;

/** The headless platform of OpenJFX, with one pointer and with the screen size that the tests have under Xvfb. */
final class OffscreenApplication extends HeadlessApplication {
    private static final int WIDTH = 1280;
    private static final int HEIGHT = 800;
    private static final int DOTS_PER_INCH = 96;

    /** This is GTK's distance. With the inherited 20 pixels, quick clicks on neighbouring controls would be double clicks. */
    private static final int DOUBLE_CLICK_PIXELS = 5;

    private final HeadlessWindowManager windows = new HeadlessWindowManager();

    /** Nothing reads these pixels, but a shrinking window clears its part of them, even beyond the screen. */
    private final ByteBuffer frameBuffer = ByteBuffer.allocate(2 * WIDTH * HEIGHT * Integer.BYTES);

    private GlassRobot robot;

    /** Returns the same robot every time, because each headless robot has a pointer and a keyboard of its own. */
    @Override
    public GlassRobot createRobot() {
        if (robot == null) {
            robot = super.createRobot();
        }
        return robot;
    }

    @Override
    public Window createWindow(Window owner, Screen screen, int styleMask) {
        return new HeadlessWindow(windows, owner, screen, frameBuffer, styleMask);
    }

    /** Answers as a user who cancels. */
    @Override
    protected CommonDialogs.FileChooserResult staticCommonDialogs_showFileChooser(
            Window owner,
            String folder,
            String filename,
            String title,
            int type,
            boolean multipleMode,
            CommonDialogs.ExtensionFilter[] extensionFilters,
            int defaultFilterIndex) {
        return new CommonDialogs.FileChooserResult();
    }

    @Override
    public View createView() {
        return new OffscreenView();
    }

    @Override
    protected int staticView_getMultiClickMaxX() {
        return DOUBLE_CLICK_PIXELS;
    }

    @Override
    protected int staticView_getMultiClickMaxY() {
        return DOUBLE_CLICK_PIXELS;
    }

    @Override
    protected Screen[] staticScreen_getScreens() {
        return new Screen[] {
            new Screen(
                    0,
                    32,
                    0,
                    0,
                    WIDTH,
                    HEIGHT,
                    0,
                    0,
                    WIDTH,
                    HEIGHT,
                    0,
                    0,
                    WIDTH,
                    HEIGHT,
                    DOTS_PER_INCH,
                    DOTS_PER_INCH,
                    1,
                    1,
                    1,
                    1)
        };
    }
}
