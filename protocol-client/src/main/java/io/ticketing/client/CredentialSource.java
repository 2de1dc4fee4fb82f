package io.ticketing.client;

import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.Promise;
import io.ticketing.tls.ClientTls;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Keeps a client's {@link Credentials} up to date with their files. It reads the files outside the event loop, so that a
 * hanging file system delays no reply. After its creation, use it only on the client's event loop.
 */
final class CredentialSource {
    /** How long a connection waits for the files before it uses their last content. */
    private static final long READ_SECONDS = 1;

    private final ClientRuntime runtime;
    private final ClientTls tls;
    private final Optional<Path> tokenFile;
    private volatile Credentials current;
    private boolean isReading;
    private Future<?> waitOver;

    CredentialSource(ClientRuntime runtime, ClientTls tls, Optional<Path> tokenFile, Credentials first) {
        this.runtime = runtime;
        this.tls = tls;
        this.tokenFile = tokenFile;
        this.waitOver = runtime.loop().newSucceededFuture(true);
        this.current = first;
    }

    /** Any thread may call this method. */
    Credentials current() {
        return current;
    }

    /** Reads the files again, if there are any, and then runs {@code next} on the loop. */
    void refresh(Runnable next) {
        if (tokenFile.isEmpty() && !(tls instanceof ClientTls.CaFile)) {
            next.run();
            return;
        }
        if (!isReading) {
            startReading();
        }
        var unused = waitOver.addListener(over -> next.run());
    }

    private void startReading() {
        isReading = true;
        Promise<Boolean> over = runtime.loop().newPromise();
        waitOver = over;
        Future<?> timer = runtime.loop().schedule(() -> over.trySuccess(true), READ_SECONDS, TimeUnit.SECONDS);
        Credentials last = current;
        var unused = CompletableFuture.supplyAsync(() -> last.readAgain(tls, tokenFile), runtime.fileReader())
                .whenCompleteAsync(
                        (read, failure) -> {
                            current = failure == null ? read : last;
                            isReading = false;
                            timer.cancel(false);
                            over.trySuccess(true);
                        },
                        runtime.loop());
    }
}
