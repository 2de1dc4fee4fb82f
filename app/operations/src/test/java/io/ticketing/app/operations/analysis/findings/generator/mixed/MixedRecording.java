package io.ticketing.app.operations.analysis.findings.generator.mixed;

import io.ticketing.app.operations.analysis.findings.generator.Dice;
import io.ticketing.app.operations.analysis.findings.generator.Sampling;
import io.ticketing.app.operations.analysis.findings.generator.Setup;
import io.ticketing.app.operations.analysis.findings.generator.Story;
import io.ticketing.app.operations.analysis.findings.generator.World;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Writes the recording that {@code ./bench replay} diagnoses: 40 minutes of twelve healthy applications and four in trouble. */
public final class MixedRecording implements Story {
    private static final int SECONDS = 2_400;
    private static final List<Disturbance> TROUBLES =
            List.of(Disturbance.HANG, Disturbance.SLOW_CLIENT, Disturbance.SLOW_TENANT, Disturbance.FORGOTTEN_RELEASES);

    private MixedRecording() {}

    /** The argument is the file to create. */
    public static void main(String[] arguments) throws IOException {
        World.play(new MixedRecording(), 1, Sampling.HISTORY).record(Path.of(arguments[0]));
    }

    @Override
    public Setup adjust(Setup drawn, Dice dice) {
        return drawn.asSingleServer(true).withoutBackground().withoutFailover();
    }

    @Override
    public void play(World world, Dice dice) {
        Mix mix = new Mix(world, dice);
        TROUBLES.forEach(trouble -> world.after(dice.between(300, SECONDS - 600), trouble.prepare(mix)));
        HealthyHours.addApplications(mix);
        mix.applications.forEach(Application::start);
        world.endAfter(SECONDS);
    }
}
