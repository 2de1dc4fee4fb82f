package com.sun.glass.ui.offscreen;

import com.sun.glass.ui.Application;
import com.sun.glass.ui.headless.HeadlessPlatformFactory;

/**
 * JavaFX loads this class by its name for {@code -Dglass.platform=Offscreen}, which dictates the package. See
 * {@code docs/adr/0032-window-tests-need-no-display.md}.
 */
public final class OffscreenPlatformFactory extends HeadlessPlatformFactory {
    @Override
    public Application createApplication() {
        return new OffscreenApplication();
    }
}
