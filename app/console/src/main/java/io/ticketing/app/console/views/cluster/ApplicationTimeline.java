package io.ticketing.app.console.views.cluster;

import io.ticketing.app.drills.application.ClientLanes;
import io.ticketing.app.drills.faults.Injection;
import io.ticketing.app.drills.faults.clients.ClientActivity;
import io.ticketing.app.drills.faults.clients.ClientActivity.Client;
import io.ticketing.app.drills.faults.clients.ClientActivity.Hold;
import io.ticketing.app.drills.faults.clients.ClientEnding;
import io.ticketing.app.drills.faults.clients.ClientEvent;
import io.ticketing.app.drills.faults.clients.ClientExperience;
import io.ticketing.app.drills.faults.clients.ClientExperience.Condition;
import io.ticketing.app.drills.faults.clients.InjectedFault;
import io.ticketing.app.drills.results.ExplainedGrantGaps;
import io.ticketing.app.drills.results.GrantGap;
import io.ticketing.app.drills.timeline.ClusterTimeline;
import io.ticketing.app.operations.output.drawing.ThemeColour;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** Follows how the user's application fares on the local cluster: when it stood still, and who has not come back. */
final class ApplicationTimeline {
    /** Even a fast client needs time to reconnect and to get its turn after a fault, so it is not missed sooner. */
    private static final long MIN_ABSENCE_NANOS = TimeUnit.SECONDS.toNanos(3);

    private final Texts texts = Texts.forPackageOf(ApplicationTimeline.class);
    private final ApplicationStandstills standstills = new ApplicationStandstills();
    private ShownClients shown = ShownClients.NONE;
    private List<Client> workers = List.of();
    private List<Integer> missing = List.of();
    private OptionalLong lastFaultNanos = OptionalLong.empty();
    private long updatedNanos;

    @SuppressWarnings("ReferenceEquality") // Most ticks get the same snapshot, and it is too large to compare.
    void update(ClientActivity activity, Collection<Injection> ofNodes, Duration span, long nowNanos) {
        ExplainedGrantGaps causes = new ExplainedGrantGaps(ofNodes, activity.faults(), List.of());
        lastFaultNanos = LongStream.concat(
                        ofNodes.stream().mapToLong(Injection::atNanos),
                        activity.faults().stream().flatMapToLong(fault -> fault.startNanos().stream()))
                .max();
        updatedNanos = nowNanos;
        if (activity != shown.activity()) {
            workers = activity.workers();
            standstills.accept(activity, causes);
        }
        standstills.advance(causes, nowNanos);
        missing = workers.stream()
                .filter(client -> isMissing(
                        client, new ExplainedGrantGaps(ofNodes, activity.faultsOf(client.id()), List.of()), nowNanos))
                .map(Client::id)
                .toList();
        shown = shown.next(activity, missing, nowNanos - span.toNanos());
    }

    /** Returns whether a worker was at work when a fault came, and is overdue. An ended one is forgotten in time. */
    private static boolean isMissing(Client client, ExplainedGrantGaps causes, long nowNanos) {
        ClientExperience experience = client.experience();
        if (experience.servedNanos().isEmpty() || hasFinished(client)) {
            return false;
        }
        long servedNanos = experience.servedNanos().getAsLong();
        long workedNanos = client.holds().isEmpty()
                ? servedNanos
                : Math.max(
                        servedNanos,
                        ApplicationStandstills.workEndNanos(client.holds().getLast()));
        long patienceNanos = patienceAfter(client.holds());
        long activeNanos = Math.max(workedNanos, experience.lastRequestNanos().orElse(workedNanos));
        boolean isForgotten =
                experience.condition() == Condition.ENDED && nowNanos - activeNanos > ClusterTimeline.KEPT_NANOS;
        return !isForgotten
                && nowNanos - workedNanos > patienceNanos
                && causes.explain(new GrantGap(servedNanos, activeNanos + patienceNanos));
    }

    private static boolean hasFinished(Client client) {
        return ClientEnding.of(client, patienceAfter(client.holds())).equals(Optional.of(ClientEnding.FINISHED));
    }

    /** Returns how the client's process has ended, if it is known to have ended. */
    private static Optional<ClientEnding> endingOf(Client client) {
        return ClientEnding.of(client, patienceAfter(client.holds()))
                .filter(_ -> client.experience().condition() == Condition.ENDED);
    }

    private static long patienceAfter(List<Hold> holds) {
        return Math.max(MIN_ABSENCE_NANOS, ApplicationStandstills.patienceNanos(holds));
    }

    ShownClients shown() {
        return shown;
    }

    List<GrantGap> standstills() {
        return standstills.all();
    }

    List<ClientLanes.Lane> lanes() {
        return shown.byRow().entrySet().stream()
                .map(row -> lane(row.getKey(), row.getValue()))
                .toList();
    }

    private ClientLanes.Lane lane(int row, Client client) {
        List<InjectedFault> faults = shown.activity().faultsOf(client.id());
        boolean isMissing = missing.contains(client.id());
        // A fault may wait for a missing client for ever, so it must not hide that the client is missing.
        Optional<InjectedFault> open = faults.reversed().stream()
                .filter(fault -> ShownClients.isOpen(fault) && (fault.hit() || !isMissing))
                .findFirst();
        if (open.isPresent()) {
            return new ClientLanes.Lane(row, client, describe(open.get()), ThemeColour.WAITING);
        }
        if (isMissing) {
            String note = endingOf(client).map(this::describe).orElseGet(() -> texts.text("client.missing"));
            return new ClientLanes.Lane(row, client, note, ThemeColour.ALARM);
        }
        return new ClientLanes.Lane(row, client, calmNote(client, faults), ThemeColour.MUTED);
    }

    private String calmNote(Client client, List<InjectedFault> faults) {
        if (!client.connected()) {
            return endingOf(client).map(this::describe).orElseGet(() -> texts.text("client.gone"));
        }
        if (!faults.isEmpty()) {
            return describe(faults.getLast());
        }
        return client.pid().isPresent()
                ? texts.text("client.process", Long.toString(client.pid().getAsLong()))
                : "";
    }

    private String describe(ClientEnding ending) {
        return texts.text("client.ended." + ending);
    }

    private String describe(InjectedFault fault) {
        String action = texts.text("client." + fault.fault());
        if (fault.state() != InjectedFault.State.WAITING) {
            return texts.text("client.state." + fault.state(), action);
        }
        return fault.obstacle()
                .map(obstacle -> texts.text("mark.fault", action, Texts.localized(obstacle)))
                .orElseGet(() -> texts.text(
                        fault.fault().canStartOn(ClientEvent.Kind.GRANT)
                                ? "client.awaits.grant"
                                : "client.awaits.acquire",
                        action));
    }

    /** Sums up the application, if there is one. */
    Optional<Headline> headline() {
        Optional<GrantGap> ongoing = standstills.ongoing();
        if (ongoing.isPresent()) {
            return Optional.of(withMissing(new Headline(
                    StatusLine.Health.ALARM,
                    texts.text(
                            "application.stands", Formats.seconds(ongoing.get().nanos())))));
        }
        return shown.byRow().isEmpty() ? Optional.empty() : Optional.of(withMissing(sinceLastFault()));
    }

    /** A fault can cause several standstills, and a short one at its end must not hide the long one. */
    private Headline sinceLastFault() {
        Optional<GrantGap> longest = standstills.all().stream()
                .filter(each -> each.toNanos() > lastFaultNanos.orElse(Long.MIN_VALUE))
                .max(Comparator.comparingLong(GrantGap::nanos));
        if (longest.isPresent()) {
            return new Headline(
                    StatusLine.Health.WARNING,
                    texts.text("application.stood", longest.get().length()));
        }
        if (!missing.isEmpty()) {
            boolean isWhole = workers.stream().allMatch(client -> missing.contains(client.id()) || hasFinished(client));
            return new Headline(
                    StatusLine.Health.ALARM, texts.text(isWhole ? "application.stopped" : "application.weakened"));
        }
        return withoutKnownHarm();
    }

    /** Only a recent grant shows that the application works. Without one, it may be idle, but it may also hang. */
    private Headline withoutKnownHarm() {
        List<Hold> holds = standstills.newestHolds();
        if (holds.isEmpty()) {
            return new Headline(StatusLine.Health.UNKNOWN, texts.text("application.unserved"));
        }
        long grantNanos = holds.getLast().receivedNanos();
        // Between two runs of a script, no process is left either.
        if (updatedNanos - grantNanos > patienceAfter(holds) && haveAllFinished()) {
            return new Headline(StatusLine.Health.UNKNOWN, texts.text("application.finished"));
        }
        if (grantNanos <= lastFaultNanos.orElse(Long.MIN_VALUE)) {
            return new Headline(StatusLine.Health.UNKNOWN, texts.text("application.untried"));
        }
        if (updatedNanos - grantNanos > patienceAfter(holds)) {
            return new Headline(StatusLine.Health.UNKNOWN, texts.text("application.idle"));
        }
        return new Headline(
                StatusLine.Health.GOOD,
                texts.text(lastFaultNanos.isPresent() ? "application.unharmed" : "application.calm"));
    }

    private boolean haveAllFinished() {
        return shown.activity().clients().stream()
                .filter(client -> client.experience().condition() != Condition.SUCCEEDED)
                .allMatch(client -> endingOf(client).equals(Optional.of(ClientEnding.FINISHED)));
    }

    /** Adds a sentence for each way in which clients have gone missing. */
    private Headline withMissing(Headline headline) {
        Map<Optional<ClientEnding>, List<String>> idsByEnding = workers.stream()
                .filter(client -> missing.contains(client.id()))
                .collect(Collectors.groupingBy(
                        ApplicationTimeline::endingOf,
                        LinkedHashMap::new,
                        Collectors.mapping(client -> String.valueOf(client.id()), Collectors.toList())));
        String text = headline.text();
        for (Map.Entry<Optional<ClientEnding>, List<String>> group : idsByEnding.entrySet()) {
            text = texts.text(
                    group.getKey().map(ApplicationTimeline::nameOf).orElse("application.missing"),
                    text,
                    String.join(", ", group.getValue()),
                    group.getValue().size());
        }
        return missing.isEmpty() ? headline : new Headline(StatusLine.Health.ALARM, text);
    }

    private static String nameOf(ClientEnding ending) {
        return switch (ending) {
            case CUT -> "application.ended.cut";
            case UNRELEASED -> "application.ended.unreleased";
            case UNANSWERED -> "application.ended.unanswered";
            case FAILED -> "application.ended.failed";
            case FINISHED -> throw new IllegalArgumentException("A client that has finished is not missing.");
        };
    }
}
