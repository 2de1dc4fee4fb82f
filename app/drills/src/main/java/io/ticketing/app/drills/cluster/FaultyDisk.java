package io.ticketing.app.drills.cluster;

import java.io.IOException;
import java.lang.classfile.CodeBuilder;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Simulates a slow or full disk for a node. The server contains no code for this. Instead, {@link LocalNode} starts the
 * node's process with this class as a Java agent, which checks for marker files before each write and flush. This class
 * is thread-safe.
 */
public final class FaultyDisk {
    /** The added delay, which is well above a node's threshold for a slow flush. */
    private static final long FLUSH_MILLIS = 300;

    private static final List<String> WRITES = List.of(
            "write(Ljava/nio/ByteBuffer;)I", "write(Ljava/nio/ByteBuffer;J)I", "write([Ljava/nio/ByteBuffer;II)J");
    private static final MethodTypeDesc OF_TEXT = MethodTypeDesc.of(ConstantDescs.CD_void, ConstantDescs.CD_String);

    private final Path folder;
    private final Path slow;
    private final Path full;

    /**
     * Creates a simulated disk whose agent jar is in this directory, along with the marker files that switch its faults
     * on.
     */
    FaultyDisk(Path folder) {
        this.folder = folder;
        this.slow = folder.resolve("slow");
        this.full = folder.resolve("full");
    }

    /** Writes the agent jar, makes the disk neither slow nor full, and returns the JVM flag that loads the agent. */
    String prepare() throws IOException {
        Path jar = Files.createDirectories(folder).resolve("agent.jar");
        FileChannelHook.writeAgentJar(jar, FaultyDisk.class);
        setSlow(false);
        setFull(false);
        return "-javaagent:" + jar + "=" + folder;
    }

    /** Sets whether each flush takes 300 ms longer. */
    public void setSlow(boolean isSlow) throws IOException {
        mark(slow, isSlow);
    }

    /** Sets whether each write fails. No disk space is really used up. */
    public void setFull(boolean isFull) throws IOException {
        mark(full, isFull);
    }

    private static void mark(Path marker, boolean isSet) throws IOException {
        if (isSet) {
            Files.write(marker, new byte[0]);
        } else {
            Files.deleteIfExists(marker);
        }
    }

    /** Installs the hooks. The JVM calls it in the node's process. */
    public static void premain(String folder, Instrumentation process)
            throws ClassNotFoundException, UnmodifiableClassException {
        FaultyDisk disk = new FaultyDisk(Path.of(folder));
        FileChannelHook.install(
                process, FileChannelHook.FORCE, code -> exists(disk.slow, code).ifThen(FaultyDisk::sleep));
        for (String write : WRITES) {
            FileChannelHook.install(
                    process, write, code -> exists(disk.full, code).ifThen(FaultyDisk::fail));
        }
    }

    /**
     * Emits bytecode that tests whether the marker file exists. The bytecode uses only JDK classes, because the JDK's
     * file channel cannot load application classes.
     */
    private static CodeBuilder exists(Path marker, CodeBuilder code) {
        ClassDesc file = ClassDesc.of("java.io.File");
        return create(file, marker.toString(), code)
                .invokevirtual(file, "exists", MethodTypeDesc.of(ConstantDescs.CD_boolean));
    }

    private static void sleep(CodeBuilder code) {
        code.loadConstant(FLUSH_MILLIS)
                .invokestatic(ClassDesc.of("java.lang.Thread"), "sleep", MethodTypeDesc.ofDescriptor("(J)V"));
    }

    private static void fail(CodeBuilder code) {
        create(ClassDesc.of("java.io.IOException"), "No space left on device (drill)", code)
                .athrow();
    }

    private static CodeBuilder create(ClassDesc type, String argument, CodeBuilder code) {
        return code.new_(type).dup().ldc(argument).invokespecial(type, ConstantDescs.INIT_NAME, OF_TEXT);
    }
}
