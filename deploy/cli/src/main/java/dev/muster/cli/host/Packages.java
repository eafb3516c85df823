package dev.muster.cli.host;

import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.command.Invocation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The packages that {@code --package} offers. They are known by their file names; the host checks the content.
 *
 * @param place the file or the directory, for messages
 */
record Packages(Path place, List<Deb> files) {

    private static final Pattern NAME =
            Pattern.compile("(muster|muster-docker)_([0-9][0-9A-Za-z.+~-]*)_([0-9a-z]+)\\.deb");
    private static final String MAIN = "muster";

    record Deb(Path file, String name, PackageVersion version, String architecture) {
        static Optional<Deb> of(Path file) {
            Matcher name = NAME.matcher(String.valueOf(file.getFileName()));
            return name.matches()
                    ? Optional.of(new Deb(file, name.group(1), new PackageVersion(name.group(2)), name.group(3)))
                    : Optional.empty();
        }

        boolean fits(HostFacts host) {
            return architecture.equals(host.architecture()) || architecture.equals("all");
        }
    }

    /** With one file, {@code muster-docker} is looked for beside it. */
    static Packages of(Invocation invocation) {
        Path place = invocation
                .console()
                .directory()
                .resolve(invocation.text("package"))
                .normalize();
        if (!Files.exists(place)) {
            throw new CommandFailure("--package " + place + ": no such file or directory");
        }
        boolean directory = Files.isDirectory(place);
        if (!directory && Deb.of(place).filter(deb -> deb.name().equals(MAIN)).isEmpty()) {
            throw new CommandFailure(
                    "--package " + place + ": the file's name must be muster_VERSION_ARCHITECTURE.deb");
        }
        try (Stream<Path> all = Files.list(directory ? place : place.resolveSibling(""))) {
            return new Packages(
                    place,
                    all.sorted()
                            .flatMap(file -> Deb.of(file).stream())
                            .filter(deb -> directory
                                    || deb.file().equals(place)
                                    || !deb.name().equals(MAIN))
                            .toList());
        } catch (IOException failure) {
            throw new CommandFailure("--package " + place + ": cannot read " + failure.getMessage());
        }
    }

    Optional<PackageVersion> newest() {
        return files.stream()
                .filter(deb -> deb.name().equals(MAIN))
                .map(Deb::version)
                .max(Comparator.naturalOrder());
    }

    /** The packages {@code muster} for the host's architecture, the newest first. */
    List<Deb> fitting(HostFacts host) {
        return files.stream()
                .filter(deb -> deb.name().equals(MAIN) && deb.fits(host))
                .sorted(Comparator.comparing(Deb::version).reversed())
                .toList();
    }

    static void requireApt(HostFacts host) {
        if (!host.has("apt") || !host.has("systemd")) {
            throw new CommandFailure(host.system() + " has no " + (host.has("apt") ? "running systemd" : "apt")
                    + ": install Muster there from the archive, start musterd, then run this command again");
        }
    }

    /** The files to install for a package. {@code muster-docker} must always have the same version. */
    List<Deb> toInstall(Deb main, HostFacts host) {
        List<Deb> all = new ArrayList<>(List.of(main));
        if (host.hasDockerPackage()) {
            all.add(files.stream()
                    .filter(deb -> !deb.name().equals(MAIN) && deb.version().equals(main.version()) && deb.fits(host))
                    .findFirst()
                    .orElseThrow(() -> new CommandFailure("it also has the package muster-docker: put muster-docker_"
                            + main.version() + "_all.deb next to " + main.file())));
        }
        return all;
    }

    /** The failure for a package that is not there. */
    CommandFailure missing(String wanted, String alternative) {
        String found = files.stream()
                .filter(deb -> deb.name().equals(MAIN))
                .map(deb -> deb.version() + " for " + deb.architecture())
                .collect(Collectors.joining(", "));
        return new CommandFailure(
                "it needs " + wanted + ", but " + place + " has " + (found.isEmpty() ? "no package" : "only " + found)
                        + ": specify the right package with --package" + alternative);
    }
}
