package io.ticketing.app.console.status;

import io.ticketing.app.console.kit.LiveCell;
import io.ticketing.app.operations.platform.words.Texts;
import org.kordamp.ikonli.materialdesign2.MaterialDesignG;

/** Marks the age of a wait with ≥ if its client may already have waited before a failover or a restart. */
public final class LowerBounds {
    private LowerBounds() {}

    public static void mark(LiveCell<?> cell, boolean mayBeLonger) {

        cell.icon(mayBeLonger ? MaterialDesignG.GREATER_THAN_OR_EQUAL : null, "set-icon");
        cell.hint(
                mayBeLonger,
                () -> mayBeLonger ? Texts.forPackageOf(LowerBounds.class).text("undated.hint") : "");
    }

    public static String marked(String age, boolean mayBeLonger) {
        return mayBeLonger ? "≥ " + age : age;
    }
}
