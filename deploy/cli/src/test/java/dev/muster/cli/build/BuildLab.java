package dev.muster.cli.build;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.ApplyStackRequest;
import dev.muster.api.ApplyStackResponse;
import dev.muster.api.FindLayersResponse;
import dev.muster.api.NodeInfoResponse;
import dev.muster.api.ShareImageRequest;
import dev.muster.api.ShareImageResponse;
import dev.muster.api.SharedImage;
import dev.muster.api.call.ControlCalls;
import dev.muster.api.call.ImageCalls;
import dev.muster.api.call.NodeCalls;
import dev.muster.cli.FakeDaemon;
import dev.muster.cli.Run;
import dev.muster.cli.console.Console;
import dev.muster.cli.transport.Route;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/** A project's directory, and a manager that takes images. Its nodes are amd64 and arm64. */
final class BuildLab implements AutoCloseable {
    static final String SHARED = "sha256:" + "1".repeat(64);
    static final String LOADED = "sha256:" + "2".repeat(64);

    final FakeDaemon daemon = FakeDaemon.start();
    final Map<String, String> environment = new HashMap<>();
    final List<ShareImageRequest> shares = new CopyOnWriteArrayList<>();
    final List<ApplyStackRequest> deploys = new CopyOnWriteArrayList<>();
    final Path temporary;
    private final Path directory;

    BuildLab(Path directory) throws IOException {
        this.directory = directory;
        temporary = Files.createDirectory(directory.resolve("tmp"));
        environment.putAll(Map.of(
                "MUSTER_HOST",
                daemon.host(),
                "TMPDIR",
                temporary.toString(),
                "HOME",
                directory.toString(),
                "PATH",
                directory + "/bin:/usr/bin:/bin"));
        daemon.on(
                        NodeCalls.nodeInfo(),
                        NodeInfoResponse.newBuilder()
                                .setControlAvailable(true)
                                .setArchitecture("x86_64")
                                .build())
                .on(ControlCalls.listServices(), "")
                .on(ImageCalls.listSharedImages(), "")
                .answer(ControlCalls.applyStack(), this::apply)
                .answer(ImageCalls.findLayers(), request -> {
                    var found = FindLayersResponse.newBuilder();
                    request.getDiffIdsList()
                            .forEach(
                                    id -> found.addLayersBuilder().setDiffId(id).setDigest(id));
                    return found.build();
                })
                .answer(ImageCalls.shareImage(), request -> {
                    shares.add(request);
                    return ShareImageResponse.newBuilder()
                            .setImage(SharedImage.newBuilder().setId(SHARED))
                            .build();
                })
                .json("/images/create", "")
                .json("/images/load", "{\"stream\":\"Loaded image ID: " + LOADED + "\\n\"}")
                .json(Route.to("/images").name(LOADED).part("tag").toString(), "");
    }

    private ApplyStackResponse apply(ApplyStackRequest request) {
        var response = ApplyStackResponse.newBuilder();
        request.getStack()
                .getServicesList()
                .forEach(service -> response.getBuildPlanBuilder()
                        .addTargetsBuilder()
                        .setService(service.getAnnotations().getName())
                        .addPlatforms("linux/amd64")
                        .addPlatforms("linux/arm64"));
        if (!request.getDryRun()) {
            deploys.add(request);
        }
        return response.build();
    }

    Path write(String name, String text) throws IOException {
        Files.createDirectories(directory.resolve(name).getParent());
        return Files.writeString(directory.resolve(name), text);
    }

    void program(String name, String script) throws IOException {
        Files.setPosixFilePermissions(
                write("bin/" + name, "#!/bin/sh\n" + script), PosixFilePermissions.fromString("rwx------"));
    }

    Run run(String line, String input) {
        Run run = Run.of(List.of(line.split(" ")), input, environment, directory, Console.Terminal.NONE);
        assertThat(temporary).isEmptyDirectory();
        return run;
    }

    Run ok(String line, String input) {
        Run run = run(line, input);
        assertThat(run.status()).as(run.err()).isZero();
        return run;
    }

    List<String> deployedImages() {
        return deploys.getLast().getStack().getServicesList().stream()
                .map(service -> service.getTask().getContainer().getImage())
                .toList();
    }

    @Override
    public void close() {
        daemon.close();
    }
}
