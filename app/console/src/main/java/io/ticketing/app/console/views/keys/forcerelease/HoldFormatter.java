package io.ticketing.app.console.views.keys.forcerelease;

import io.ticketing.app.console.status.LowerBounds;
import io.ticketing.app.operations.analysis.HoldFacts;
import io.ticketing.app.operations.analysis.usage.KeyProfile;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.state.UndatedWaits;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedKey;
import java.util.Optional;
import java.util.OptionalLong;

/** Words the facts on which the decision about a force release rests, and says so where one is unknown. */
public final class HoldFormatter {
    private final Texts texts = Texts.forPackageOf(HoldFormatter.class);

    String client(String address, NameLookup lookup) {
        return address.isEmpty() ? texts.text("somebody") : lookup.client(address);
    }

    /**
     * Compares the age of a hold with the usual or the declared hold time.
     *
     * @param foundNanos the usual hold that a finding states, which a monitor may know before this console does
     */
    String held(ObservedHolder holder, KeyProfile profile, OptionalLong foundNanos, long nowNanos) {
        String age = Formats.seconds(nowNanos - holder.grantedNanos());
        if (profile.declared().longestHold().isPresent()) {
            return texts.text("held.declared", age, Formats.duration(profile.declaredHoldNanos()));
        }
        if (profile.isMeantToStay()) {
            return texts.text("held.stays", age);
        }
        return usual(profile)
                .or(() -> foundNanos.stream().mapToObj(Formats::duration).findAny())
                .map(usual -> texts.text("held.usual", age, usual))
                .orElseGet(() -> texts.text("held.unknown", age));
    }

    /** Returns the usual hold time, if enough holds were seen. */
    public Optional<String> usual(KeyProfile profile) {
        return profile.typicalHold()
                .filter(_ -> profile.isHoldKnown())
                .map(usual -> Formats.duration(usual.medianNanos()));
    }

    String leaseLeft(ReportedKey key, boolean isEstimate, long nowNanos) {
        ObservedHolder holder = key.holder();
        return holder == null || key.isExpiredAt(nowNanos)
                ? texts.text("lease.expired")
                : Formats.estimated(Formats.seconds(holder.leaseEndsNanos() - nowNanos), isEstimate);
    }

    String lastRequest(HoldFacts facts, long nowNanos) {
        return facts.lastRequestNanos().isPresent()
                ? texts.text(
                        "active.ago",
                        Formats.seconds(nowNanos - facts.lastRequestNanos().getAsLong()))
                : texts.text("active.none", Formats.seconds(nowNanos - facts.observedSinceNanos()));
    }

    String waiters(ReportedKey key, UndatedWaits undated, long nowNanos) {
        return key.waiters() == 0
                ? texts.text("next.nobody")
                : texts.text(
                        "waiters.some",
                        key.waiters(),
                        LowerBounds.marked(
                                Formats.seconds(nowNanos - key.oldestWaiterSinceNanos()), undated.isLowerBound(key)));
    }
}
