package io.ticketing.app.console.views.keys.forcerelease;

import io.ticketing.app.console.kit.Ems;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.LiveTable;
import io.ticketing.app.console.pages.names.ContactPane;
import io.ticketing.app.console.views.actions.requests.RequestStatusFormatter;
import io.ticketing.app.console.views.keys.LiveKeys;
import io.ticketing.app.operations.action.Intent;
import io.ticketing.app.operations.action.release.ForceReleaseRequest;
import io.ticketing.app.operations.action.release.SeenLock;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.RequestEntry;
import io.ticketing.app.operations.state.RequestStatus;
import io.ticketing.app.operations.state.clients.HolderState;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.collections.FXCollections;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/**
 * Lists exact pairs of key and token, shows whether their holders have disconnected, and asks once whether to release
 * them all. It then shows the outcome for each lock.
 */
final class ReleaseListDialog implements LiveReleaseDialog {
    private static final double WIDTH = 1_000;
    private static final double ROW_HEIGHT = 24;
    private static final int MAX_ROWS_IN_SIGHT = 8;

    /** Where the tokens come from. */
    enum Origin {
        /**
         * The tokens come from the console's key table, so they can be trusted only while the console is receiving
         * current data.
         */
        SEEN,
        /** As {@link #SEEN}, but the operator has added locks that only probably belong to the client. */
        PROBABLE,
        /** The operator typed the tokens. This must also work for a server whose keys cannot be observed. */
        TYPED
    }

    private final Texts texts = Texts.forPackageOf(ReleaseListDialog.class);
    private final ReleaseListFormatter formatter = new ReleaseListFormatter();
    private final Label sentence = Labels.note("force-sentence");
    private final Label holders = Labels.note("force-holder");
    private final Label activity = Labels.note("force-activity");
    private final Label doubt = Labels.note("force-probable");
    private final Label warning = Labels.note("force-standing", "problem", "force-standing");
    private final ReleaseContext context;
    private final Origin origin;
    private final ReleaseConfirmation confirmation;
    private final LiveTable<Integer> table;
    private volatile ReleaseList list;
    private boolean isLive;
    private Optional<Button> addProbable = Optional.empty();

    /** The id of the newest request before the release button was pressed. */
    private long lastIdBefore;

    /** The status of the release, or null until the release button is pressed. */
    private @Nullable RequestStatus outcome;

    ReleaseListDialog(ReleaseList list, Origin origin, ReleaseContext context) {
        this.list = list;
        this.origin = origin;
        this.context = context;
        this.confirmation = new ReleaseConfirmation(list.locks(), context, this::release);
        this.table = new LiveTable<>(
                "force-locks",
                new ReleaseListColumns(
                        context.lookup(), context.keys().state().nodes().isRelay()),
                FXCollections.observableArrayList(
                        rowIndexes().sorted(Comparator.comparing(this::riskAt)).toList()),
                this::line,
                context.keys()::nowNanos);
        doubt.setText(origin == Origin.PROBABLE ? texts.text("probable.added") : "");
    }

    /** Names the locks that were left out because they only probably belong to the client, with a button that adds them. */
    void offer(List<SeenLock> probable, Runnable askAgain) {
        doubt.setText(texts.text("probable.left", probable.size(), SeenLock.firstKeysOf(probable)));
        addProbable = Optional.of(
                confirmation.addButton("force-add-probable", texts.text("probable.add", probable.size()), askAgain));
    }

    private Stream<Integer> rowIndexes() {
        return IntStream.range(0, list.rows().size()).boxed();
    }

    /**
     * Returns the sort key of a row. Locks whose holders may be alive come first, where the operator cannot miss them.
     */
    private HolderState riskAt(int place) {
        return list.rows().get(place).holder().orElse(HolderState.GONE);
    }

    private ReleaseListColumns.Line line(int place) {
        return new ReleaseListColumns.Line(list.rows().get(place), isLive, outcomeAt(place));
    }

    private Optional<RequestStatus> outcomeAt(int place) {
        return outcome instanceof RequestStatus.Batch batch
                ? Optional.of(batch.releases().get(place).status())
                : Optional.ofNullable(outcome);
    }

    private void release(ForceReleaseRequest request) {
        context.intents().accept(new Intent.ForceRelease(request));
        if (request.locks().size() == 1) {
            // The console reports the outcome of a single request in a notice.
            confirmation.close();
            return;
        }
        outcome = new RequestStatus.Running();
        confirmation.stopAsking();
        addProbable.ifPresent(button -> button.setVisible(false));
        if (origin == Origin.PROBABLE) {
            doubt.setText("");
        }
        render();
    }

    @Override
    public ReleaseConfirmation question() {
        return confirmation;
    }

    @Override
    public void show() {
        table.getStyleClass().add("keys-table");
        table.setAccessibleText(texts.text("list.table"));
        Ems.prefHeight(table, ROW_HEIGHT * (Math.min(list.rows().size(), MAX_ROWS_IN_SIGHT) + 1.5));
        Ems.minHeight(table, ROW_HEIGHT * 2.5);
        VBox.setVgrow(table, Priority.ALWAYS);
        ContactPane contact = new ContactPane(context.lookup());
        ReleaseList.Row first = list.rows().getFirst();
        if (list.clients() == 1) {
            contact.show(first.address(), first.lock().key());
        }
        render();
        confirmation.show(WIDTH, List.of(sentence, contact, table), holders, activity, doubt, warning);
    }

    @SuppressWarnings("ReferenceEquality") // The status is large, and is the same object while unchanged.
    @Override
    public void update(ConsoleState state) {
        RequestStatus before = outcome;
        isLive = state.link().isLive();
        if (before == null) {
            lastIdBefore = state.requests().isEmpty()
                    ? lastIdBefore
                    : state.requests().getFirst().id();
        } else {
            state.requests().stream()
                    .filter(entry -> entry.id() > lastIdBefore && entry.kind() == RequestEntry.Kind.FORCE_RELEASE_BATCH)
                    .filter(entry ->
                            entry.key().equals(list.rows().getFirst().lock().key()))
                    .findFirst()
                    .filter(entry -> entry.status() != before)
                    .ifPresent(this::takeOutcome);
        }
        render();
    }

    /**
     * Stores the request's status. When the request has finished, the locks that were not released move to the top,
     * because they need the operator's attention.
     */
    private void takeOutcome(RequestEntry entry) {
        outcome = entry.status();
        if (!entry.isRunning()) {
            table.getItems()
                    .setAll(rowIndexes()
                            .sorted(Comparator.comparing(this::isReleased))
                            .toList());
            table.scrollTo(0);
        }
    }

    private boolean isReleased(int place) {
        return outcomeAt(place).filter(RequestStatus.Released.class::isInstance).isPresent();
    }

    @Override
    public Runnable examineKeys(LiveKeys keys) {
        ReleaseList next = list.at(keys, context::factsOf);
        return () -> {
            list = next;
            render();
        };
    }

    private void render() {
        RequestStatus known = outcome;
        if (known == null) {
            sentence.setText(formatter.question(list, context.server()));
            holders.setText(isLive ? formatter.holders(list) : "");
            warning.setText(disabledReason().orElseGet(() -> isLive ? "" : texts.text("list.blind")));
            confirmation.setPossible(disabledReason().isEmpty());
            showStakes();
        } else {
            sentence.setText(new RequestStatusFormatter(context.lookup()).of(known));
            holders.setText(texts.text("list.audited", ReleaseConfirmation.nameOf(context.server())));
            warning.setText("");
            activity.setText("");
        }
        table.render(context.keys().nowNanos());
    }

    private void showStakes() {
        Stakes stakes = list.stakes();
        activity.setText(
                isLive && list.held() > 0
                        ? formatter.activity(stakes, context.keys().nowNanos())
                        : "");
        confirmation.advise(
                isLive ? stakes.own() : List.of(),
                stakes.waitersOfOwn(),
                !list.counts().isEmpty() || origin == Origin.TYPED,
                formatter.useWarnings(stakes));
    }

    /** Returns why the release button is disabled, or empty if it is enabled. */
    private Optional<String> disabledReason() {
        if (context.server().safeguards().readOnly()) {
            return Optional.of(texts.text("list.readonly"));
        }
        if (origin == Origin.TYPED) {
            return Optional.empty();
        }
        if (!isLive) {
            return Optional.of(texts.text("list.stale"));
        }
        return list.held() == 0 ? Optional.of(texts.text("list.none")) : Optional.empty();
    }
}
