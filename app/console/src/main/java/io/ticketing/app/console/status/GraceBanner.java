package io.ticketing.app.console.status;

import io.ticketing.app.console.kit.MessageBanner;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.state.Grace;
import java.util.Optional;
import org.kordamp.ikonli.materialdesign2.MaterialDesignT;

/** Counts down the wait after a crash above a view. It is hidden at other times. */
public final class GraceBanner extends MessageBanner {
    public GraceBanner() {
        super("grace-banner", MaterialDesignT.TIMER_SAND);
    }

    public void show(Optional<Grace> grace, long nowNanos) {
        setMessage(grace.map(wait -> Texts.localized(wait.noticeAt(nowNanos))).orElse(""));
    }
}
