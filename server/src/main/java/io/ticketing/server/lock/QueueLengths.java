package io.ticketing.server.lock;

import java.util.Arrays;

/** Tracks the length of the longest queue in constant time, so that statistics never have to visit every key. */
public final class QueueLengths {
    /** The element at index n counts the queues that have more than n waiters. */
    private int[] longerThan = new int[16];

    private int longest;

    /** Records that a waiter has joined a queue, which now has this length. */
    public void grewTo(int length) {
        if (length > longerThan.length) {
            longerThan = Arrays.copyOf(longerThan, 2 * length);
        }
        longerThan[length - 1]++;
        longest = Math.max(longest, length);
    }

    /** Records that a waiter has left a queue, which now has this length. */
    public void shrankTo(int length) {
        longerThan[length]--;
        if (longerThan[length] == 0) {
            longest = length;
        }
    }

    public int longest() {
        return longest;
    }
}
