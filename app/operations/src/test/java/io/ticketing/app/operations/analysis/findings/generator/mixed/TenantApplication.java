package io.ticketing.app.operations.analysis.findings.generator.mixed;

import io.ticketing.app.operations.analysis.findings.generator.Dice;
import io.ticketing.app.operations.analysis.findings.generator.World;
import io.ticketing.protocol.Key;
import java.util.function.Supplier;

/** Has one key for each tenant. A few tenants are large and most are small, as in Zipf's law. */
final class TenantApplication extends MutexApplication {
    private TenantApplication(World world, Dice dice, int tenants, double perSecond) {
        super(world, dice, tenants, dice.between(0.1, 0.25) / (perSecond * shareOf(0, tenants)), perSecond);
        keys = () -> names.apply((int) dice.scale(1, tenants + 1) - 1);
        threads = dice.oneOf(0, 0, 32, 64);
        waitSeconds = Math.min(waitSeconds, 30);
    }

    static TenantApplication of(World world, Dice dice) {
        return new TenantApplication(world, dice, (int) dice.scale(20, 500), dice.scale(4, 12));
    }

    /** Makes one tenant's holds so slow that they would need its key for this multiple of the time. */
    void slowOneTenant(double utilisation) {
        int rank = strike();
        double extra = Math.min(LoadChanges.MAX_EXTRA_SECONDS, utilisation / (perSecond * shareOf(rank, keyCount)));
        world.note("%.1f s longer", extra);
        extraSeconds = hold -> keysAtFault.contains(hold.ticket.keys().first()) ? extra * dice.between(0.7, 1.3) : 0;
    }

    /** Adds requests of one tenant, which would need its key for this multiple of the time. */
    void floodOneTenant(double utilisation) {
        String key = names.apply(strike());
        double addedPerSecond = utilisation / holdSeconds;
        world.note("%.1f/s more", addedPerSecond);
        loadFactor = 1 + addedPerSecond / perSecond;
        Supplier<String> usual = keys;
        keys = () -> dice.chance(1 / loadFactor) ? usual.get() : key;
    }

    /** Picks a tenant that is not the largest, but has steady traffic. */
    private int strike() {
        int rank = dice.count(1, 5);
        keysAtFault.add(Key.of(names.apply(rank)));
        world.note("%s had %.0f %% of the requests", names.apply(rank), 100 * shareOf(rank, keyCount));
        return rank;
    }

    private static double shareOf(int rank, int tenants) {
        return Math.log((rank + 2.0) / (rank + 1)) / Math.log(tenants + 1);
    }

    @Override
    String describe() {
        return super.describe() + ", tenants of unequal size";
    }
}
