package io.ticketing.app.console.pages.connect;

import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.settings.ProfileMarks;
import java.util.ArrayList;
import java.util.List;
import javafx.scene.control.Label;

/** Creates the labels that show whether a saved server is marked as production or read-only. */
public final class ServerMarks {
    private final Texts texts = Texts.forPackageOf(ServerMarks.class);

    /** Returns a label for each mark that is set. */
    public List<Label> labelsOf(ProfileMarks marks) {
        List<Label> labels = new ArrayList<>();
        if (marks.production()) {
            labels.add(Labels.uncut(texts.text("production"), "server-mark", "production-server"));
        }
        if (marks.readOnly()) {
            labels.add(Labels.uncut(texts.text("readonly"), "server-mark"));
        }
        return labels;
    }
}
