package io.ticketing.app.operations.analysis.findings.generator.mixed;

import io.ticketing.app.operations.analysis.findings.generator.Dice;
import io.ticketing.app.operations.analysis.findings.generator.World;
import java.util.ArrayList;
import java.util.List;

/** Creates the applications of one run, each with a load that it can bear. */
final class Mix {
    final World world;
    final Dice dice;
    final List<Application> applications = new ArrayList<>();

    Mix(World world, Dice dice) {
        this.world = world;
        this.dice = dice;
    }

    <T extends Application> T add(T application) {
        applications.add(application);
        return application;
    }

    MutexApplication mutex(int keys, double holdSeconds, double perSecond) {
        return add(new MutexApplication(world, dice, keys, holdSeconds, perSecond));
    }

    /** Adds a mutex whose keys are each held for at most a quarter of the time. */
    MutexApplication mutex(int keys, double perSecond) {
        return mutex(keys, Math.min(dice.scale(0.02, 0.8), 0.25 * keys / perSecond), perSecond);
    }

    /** Adds a mutex with so few keys that a blocked one is soon missed. */
    MutexApplication narrowMutex() {
        return mutex(dice.oneOf(1, 1, 1, 2, 4, 8), dice.scale(0.4, 8));
    }

    TenantApplication tenants() {
        return add(TenantApplication.of(world, dice));
    }

    NestedApplication nested() {
        return add(NestedApplication.of(world, dice));
    }

    PollingApplication polledMutex() {
        return add(PollingApplication.mutex(world, dice));
    }

    PollingApplication semaphore() {
        return add(PollingApplication.semaphore(world, dice));
    }

    void addBystanders() {
        for (int i = dice.count(1, 2); i > 0; i--) {
            mutex((int) dice.scale(1, 50_000), dice.chance(0.06) ? dice.between(10, 30) : dice.scale(0.03, 3));
        }
        for (int i = dice.count(0, 2); i > 0; i--) {
            add(new JobApplication(world, dice, dice.scale(0.5, 150), dice.chance(0.7)));
        }
        if (dice.chance(0.6)) {
            add(new LeaderApplication(world, dice, dice.oneOf(60, 120, 600, 3_600)));
        }
        if (dice.chance(0.6)) {
            add(new MarkerApplication(world, dice));
        }
        if (dice.chance(0.15)) {
            add(new MigrationApplication(world, dice));
        }
        if (dice.chance(0.15)) {
            MutexApplication writers = mutex(1, dice.scale(0.02, 0.1), dice.scale(0.3, 2));
            writers.threads = 1;
            writers.compactRegularly();
        }
        if (dice.chance(0.15)) {
            tenants();
        }
        if (dice.chance(0.15)) {
            nested();
        }
        if (dice.chance(0.25)) {
            polledMutex();
        }
        if (dice.chance(0.25)) {
            semaphore();
        }
        if (dice.chance(0.2)) {
            add(KeySetApplication.among((int) dice.scale(6, 10_000), world, dice));
        }
        if (dice.chance(0.3)) {
            add(new RenewingLeaderApplication(world, dice, dice.oneOf(10, 15, 30, 60, 240)));
        }
    }
}
