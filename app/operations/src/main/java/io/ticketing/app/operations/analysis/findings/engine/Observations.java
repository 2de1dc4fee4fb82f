package io.ticketing.app.operations.analysis.findings.engine;

import io.ticketing.app.operations.analysis.account.Account;
import io.ticketing.app.operations.analysis.account.PatternAccounts;
import io.ticketing.app.operations.analysis.locks.KeysByClient;
import io.ticketing.app.operations.analysis.locks.LockTracker;

/** What the checks read. Use it only on the thread that feeds {@code tracker}. */
public record Observations(LockTracker tracker, KeysByClient client, Account account) {
    public PatternAccounts patterns() {
        return account.patterns();
    }
}
