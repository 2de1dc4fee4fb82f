package io.ticketing.testing;

import java.io.File;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The entry point that Jazzer calls in the process of {@link Fuzzer}. It loads the target from a class path that Jazzer
 * does not scan.
 */
public final class FuzzerEntry {
    private static @Nullable MethodHandle read;

    private FuzzerEntry() {}

    /** Loads the target. The arguments are the target's class name and the directory for its files. */
    public static void fuzzerInitialize(String[] arguments) throws Exception {
        List<URL> classPath = new ArrayList<>();
        for (String entry : System.getProperty("ticketing.fuzz.class.path").split(File.pathSeparator, -1)) {
            classPath.add(Path.of(entry).toUri().toURL());
        }
        ClassLoader loader = new URLClassLoader(classPath.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
        Thread.currentThread().setContextClassLoader(loader);
        Class<?> target = loader.loadClass(arguments[0]);
        var constructor = target.getDeclaredConstructor();
        var method = target.getDeclaredMethod("read", byte[].class, Path.class);
        constructor.setAccessible(true);
        method.setAccessible(true);
        read = MethodHandles.insertArguments(
                MethodHandles.lookup().unreflect(method).bindTo(constructor.newInstance()), 1, Path.of(arguments[1]));
    }

    public static void fuzzerTestOneInput(byte[] input) throws Throwable {
        Objects.requireNonNull(read).invoke(input);
    }
}
