package io.ticketing.app.demo;

import java.io.IOException;

/**
 * Generates light, healthy lock traffic alongside a demo's incident: three simulated web servers that take about ten
 * short locks a second.
 */
final class BackgroundShopLoad {
    private static final int TEAM = 1;
    private static final int SERVERS = 3;

    private BackgroundShopLoad() {}

    static void open(StoryRun play) throws IOException {
        for (int i = 0; i < SERVERS; i++) {
            Worker web = play.worker(TEAM, i);
            play.repeat(0, 200, () -> web.work(someKey(play), 5, 15, play.between(20, 200)));
        }
    }

    private static String someKey(StoryRun play) {
        int id = play.between(1, 5_000);
        return switch (play.between(1, 3)) {
            case 1 -> "cart:" + id;
            case 2 -> "user:" + id + ":profile";
            default -> "session:" + id;
        };
    }
}
