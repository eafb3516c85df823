package dev.muster.host;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The families of Linux distributions, for advice that fits the host. */
public enum Distribution {
    /** Also Ubuntu and Raspberry Pi OS. */
    DEBIAN,
    /** Also Rocky Linux, AlmaLinux and CentOS Stream. */
    RHEL,
    FEDORA,
    SUSE,
    OTHER;

    public static Distribution ofHost() {
        try {
            return of(Files.readAllLines(Path.of("/etc/os-release")));
        } catch (IOException _) {
            return OTHER;
        }
    }

    static Distribution of(List<String> osRelease) {
        var ids = osRelease.stream()
                .filter(line -> line.startsWith("ID=") || line.startsWith("ID_LIKE="))
                .flatMap(line -> Stream.of(line.split("[=\"' ]", -1)))
                .toList();
        if (ids.contains("debian") || ids.contains("ubuntu")) {
            return DEBIAN;
        }
        if (ids.contains("rhel")) {
            return RHEL;
        }
        if (ids.contains("fedora")) {
            return FEDORA;
        }
        return ids.contains("suse") ? SUSE : OTHER;
    }

    /** How to install what Debian has in this package: a command, or else a clause. */
    public String install(String debianPackage) {
        var name = name(debianPackage);
        if (this != DEBIAN && name.equals("lego")) {
            return "copy a version 4 from https://github.com/go-acme/lego/releases to /usr/local/bin/lego";
        }
        return switch (this) {
            case DEBIAN -> "apt install " + name;
            case FEDORA -> "dnf install " + name;
            case RHEL ->
                switch (name) {
                    case "containerd", "runc" -> "add Docker's repository, and run dnf install containerd.io";
                    case "restic", "tini-static" -> "add the repository EPEL, and run dnf install " + name;
                    default -> "dnf install " + name;
                };
            case SUSE -> "zypper install " + name;
            case OTHER -> "use your system's package of " + debianPackage;
        };
    }

    private String name(String debianPackage) {
        if (this == DEBIAN) {
            return debianPackage;
        }
        return switch (debianPackage) {
            case "openssh-client" -> "openssh-clients";
            case "xz-utils" -> "xz";
            case "tini" -> "tini-static";
            case "apparmor" -> "apparmor-parser";
            case "containerd" -> this == SUSE ? "containerd containerd-ctr" : debianPackage;
            default -> debianPackage;
        };
    }

    /** What to do about a kernel module that could not be loaded, as sentences. */
    public String missingModule(String module) {
        return "The module could not be loaded (modprobe " + module + "). "
                + switch (this) {
                    case RHEL, FEDORA ->
                        "Run dnf install kernel-modules-extra, and reboot if that installs a newer kernel.";
                    case DEBIAN ->
                        "Boot a kernel that has it. On Ubuntu, try apt install linux-modules-extra-$(uname -r).";
                    case SUSE, OTHER -> "Reboot if the kernel was upgraded, or boot a kernel that has it.";
                };
    }
}
