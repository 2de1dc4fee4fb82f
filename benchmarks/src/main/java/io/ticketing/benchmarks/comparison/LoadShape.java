package io.ticketing.benchmarks.comparison;

/** How many tasks compete for how many keys. */
enum LoadShape {
    MANY_KEYS("64 tasks on 32 keys", ContendedLoad.THREADS, ContendedLoad.KEYS),
    HOT_KEY("64 tasks on one key", ContendedLoad.THREADS, 1),
    ALONE("one task alone", 1, 1);

    final String title;
    final int tasks;
    final int keys;

    LoadShape(String title, int tasks, int keys) {
        this.title = title;
        this.tasks = tasks;
        this.keys = keys;
    }
}
