package dev.muster.worker.runtime.containerd;

import dev.muster.api.image.Architectures;
import dev.muster.worker.runtime.oci.HostFeatures;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the host facts that specs depend on from /proc and /sys. */
public final class HostProbe {

    /** Static binaries come first, because they also run in images with another libc or none. */
    private static final List<Path> INITS = List.of(
            Path.of("/usr/bin/tini-static"),
            Path.of("/usr/libexec/docker/docker-init"),
            Path.of("/usr/bin/docker-init"));

    private static final Pattern KERNEL = Pattern.compile("(\\d+)\\.(\\d+).*");

    private static final Pattern OPEN_FILES = Pattern.compile("(?m)^Max open files +\\S+ +(\\d+) ");

    private static final Pattern CAPABILITIES = Pattern.compile("(?m)^CapEff:\\s+(\\p{XDigit}+)$");

    private HostProbe() {}

    /**
     * The features of this host.
     *
     * @param containersCgroup absolute path; containers' cgroups are its children
     * @param appArmorProfile the profile for containers
     */
    static HostFeatures read(String containersCgroup, Optional<Path> initBinary, Optional<String> appArmorProfile) {
        boolean cgroup2 = CgroupFiles.unified();
        Matcher kernel = KERNEL.matcher(text(Path.of("/proc/sys/kernel/osrelease"), "4.0"));
        boolean known = kernel.matches();
        return new HostFeatures(
                cgroup2,
                CgroupFiles.missingLimits(),
                Integer.parseInt(text(Path.of("/proc/sys/kernel/cap_last_cap"), "40")),
                Architectures.ofThisMachine(),
                known ? Integer.parseInt(kernel.group(1)) : 4,
                known ? Integer.parseInt(kernel.group(2)) : 0,
                initBinary,
                thermalPaths(Path.of("/sys/devices/system/cpu")),
                appArmorProfile,
                containersCgroup,
                openFilesLimit(text(Path.of("/proc/self/limits"), "")),
                capabilities(text(Path.of("/proc/self/status"), "")));
    }

    /** @param status in the format of proc(5); if it lists no capabilities, all are assumed */
    static long capabilities(String status) {
        Matcher line = CAPABILITIES.matcher(status);
        return line.find() ? Long.parseUnsignedLong(line.group(1), 16) : -1;
    }

    /** @param limits in the format of proc(5): name, soft limit, hard limit, unit */
    static long openFilesLimit(String limits) {
        Matcher line = OPEN_FILES.matcher(limits);
        return line.find() ? Long.parseLong(line.group(1)) : Long.MAX_VALUE;
    }

    /** The security features that confine containers here, in the format of Docker's API. */
    public static List<String> securityOptions(boolean mapsUsers) {
        List<String> result = new ArrayList<>();
        if (AppArmor.loaded()) {
            result.add("name=apparmor");
        }
        result.add("name=seccomp,profile=builtin");
        if (mapsUsers) {
            result.add("name=userns");
        }
        if (CgroupFiles.unified()) {
            result.add("name=cgroupns");
        }
        return result;
    }

    /** The thermal_throttle directories of the processors that have one. */
    static List<String> thermalPaths(Path processors) {
        try (Stream<Path> all = Files.list(processors)) {
            return all.map(each -> each.resolve("thermal_throttle"))
                    .filter(Files::isDirectory)
                    .map(Path::toString)
                    .sorted()
                    .toList();
        } catch (IOException e) {
            return List.of();
        }
    }

    static Optional<Path> findInit() {
        return INITS.stream().filter(Files::isExecutable).findFirst();
    }

    /** Reads a file with a single read: the kernel returns a number in /proc/sys in one piece or not at all. */
    private static String text(Path file, String otherwise) {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] buffer = new byte[4096];
            int length = in.read(buffer);
            return length <= 0 ? otherwise : new String(buffer, 0, length, StandardCharsets.UTF_8).strip();
        } catch (IOException e) {
            return otherwise;
        }
    }
}
