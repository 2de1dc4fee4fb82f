package io.ticketing.app.console.pages.start;

import io.ticketing.app.console.kit.Icons;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.LeaseBar;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.operations.platform.words.Texts;
import javafx.scene.Node;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import org.kordamp.ikonli.materialdesign2.MaterialDesignA;
import org.kordamp.ikonli.materialdesign2.MaterialDesignK;

/** A labeled picture of a lock: the queue in front of a key, and the holder with its lease and token. */
final class LockPicture extends FlowPane {
    private final Texts texts = Texts.forPackageOf(LockPicture.class);

    LockPicture() {
        getStyleClass().add("lock-picture");
        LeaseBar lease = new LeaseBar();
        lease.setShare(0.6);
        getChildren()
                .addAll(
                        part("queue", waiter(), waiter(), waiter()),
                        arrow(),
                        part("key", Icons.of(MaterialDesignK.KEY_VARIANT, "ours-icon")),
                        arrow(),
                        part("holder", Icons.of(MaterialDesignA.ACCOUNT, "key-held")),
                        part("lease", lease),
                        part("token", Labels.of("42", "lock-token")));
    }

    private static Node waiter() {
        return Icons.of(MaterialDesignA.ACCOUNT_OUTLINE, "waiting-icon");
    }

    private static Node arrow() {
        return drawing(Icons.of(MaterialDesignA.ARROW_RIGHT, "lock-arrow"));
    }

    private static Node drawing(Node... shapes) {
        HBox drawing = new HBox(shapes);
        drawing.getStyleClass().add("lock-drawing");
        return drawing;
    }

    private Node part(String name, Node... shapes) {
        return Panes.column(
                "lock-part",
                0,
                drawing(shapes),
                Labels.title(texts.text(name + ".title")),
                Labels.paragraph(texts.text(name + ".text"), "hint"));
    }
}
