package io.ticketing.app.ui.shell;

import io.ticketing.app.export.Exportable;
import io.ticketing.app.fx.Frame;
import io.ticketing.app.ui.kit.Retranslation;
import io.ticketing.app.ui.kit.View;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

/** The views of a window, in the order of the rail, and which of them is open. On the JavaFX thread. */
final class Views {
    static final String OVERVIEW = "overview";
    static final String KEYS = "keys";
    static final String CONNECT = "connect";
    static final String START = "start";
    /** These open from the server's name, not from the rail. */
    static final List<String> IN_SERVER_MENU = List.of(CONNECT, "names", "recordings", START);

    private final ReadOnlyObjectWrapper<Optional<Feature>> open = new ReadOnlyObjectWrapper<>(Optional.empty());
    private List<Feature> all = List.of();

    /** Has these from now on; none of them is open yet. */
    void offer(List<Feature> features) {
        all = List.copyOf(features);
    }

    List<Feature> all() {
        return all;
    }

    /** By its id, or by that of a view which it has taken in. */
    Optional<Feature> named(String id) {
        return withId(id).or(() -> FormerViews.successorOf(id).flatMap(this::withId));
    }

    /** The names that Ctrl+1, Ctrl+2 and so on open. */
    List<String> byDigit() {
        return FormerViews.BY_DIGIT.stream().filter(id -> named(id).isPresent()).toList();
    }

    /** The keys that open the view of this name, as they are written; empty if none do. */
    String shortcutOf(String id) {
        List<String> ids = byDigit();
        return IntStream.range(0, ids.size())
                .filter(place -> ids.get(place).equals(id)
                        || FormerViews.successorOf(ids.get(place)).equals(Optional.of(id)))
                .mapToObj(Shortcuts::ofView)
                .findFirst()
                .orElse("");
    }

    private Optional<Feature> withId(String id) {
        return all.stream().filter(feature -> feature.id().equals(id)).findFirst();
    }

    /** Empty only until the first one is opened. */
    ReadOnlyObjectProperty<Optional<Feature>> openProperty() {
        return open.getReadOnlyProperty();
    }

    boolean isOpen(String id) {
        return openId().equals(id);
    }

    String openId() {
        return open.get().map(Feature::id).orElse("");
    }

    /** Opens the view of this name; without one, what is open stays so. */
    void open(String id) {
        named(id).ifPresent(feature -> {
            open(feature);
            if (!feature.id().equals(id) && feature.view() instanceof View view) {
                view.showPart(id);
            }
        });
    }

    void open(Feature feature) {
        open.set(Optional.of(feature));
    }

    void openConnect() {
        open(CONNECT);
    }

    /** Has the columns of all tables grow by this factor. */
    void resizeColumns(double ratio) {
        all.forEach(feature -> ColumnSizes.multiply(feature.view(), ratio));
    }

    /** Puts all into the language just chosen, also those that are hidden. */
    void sayAgain() {
        all.forEach(feature -> Retranslation.of(feature.view()));
    }

    /** Brings a frame to all, also to those that are hidden. */
    void accept(Frame frame) {
        all.forEach(feature -> feature.accept().accept(frame));
    }

    /** What can be exported of all, first that of the one that is open; as it is when it is exported. */
    List<Exportable> exports(LongSupplier nanoTime) {
        return Stream.concat(open.get().stream(), all.stream().filter(feature -> !isOpen(feature.id())))
                .flatMap(feature -> feature.exportsAt(nanoTime))
                .toList();
    }

    /** Lets times move in the one that is open. */
    void tick(long nowNanos) {
        open.get().ifPresent(feature -> feature.tick().accept(nowNanos));
    }
}
