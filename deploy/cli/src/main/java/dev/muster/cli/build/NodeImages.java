package dev.muster.cli.build;

import dev.muster.api.NodeInfoResponse;
import dev.muster.api.image.Architectures;
import dev.muster.api.image.ImageReference;
import dev.muster.cli.auth.RegistryCredentials;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.image.ImageTransfers;
import dev.muster.cli.progress.TransferProgress;
import dev.muster.cli.transport.DaemonAddress;
import dev.muster.cli.transport.DaemonFailure;
import dev.muster.cli.transport.Route;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The images of the node that the command talks to. */
record NodeImages(Invocation invocation, NodeInfoResponse self) {

    private static final Route IMAGES = Route.to("/images");

    /** Whether the node is this machine. */
    boolean isLocal() {
        return invocation.daemon().address() instanceof DaemonAddress.Local;
    }

    String platform() {
        return "linux/" + Architectures.canonical(self.getArchitecture());
    }

    Optional<String> id(String name) {
        try {
            return Optional.of(invocation.get(IMAGES.name(name).part("json")).text("Id"));
        } catch (DaemonFailure failure) {
            if (failure.isNotFound()) {
                return Optional.empty();
            }
            throw failure;
        }
    }

    void pull(ImageReference name) {
        ImageTransfers.pullQuietly(invocation, name.toString());
    }

    void save(String id, Path archive) {
        invocation.streams().get(IMAGES.part("get").with("names", id).toString(), body -> Files.copy(body, archive));
    }

    /**
     * Returns the id that the image has on the node.
     *
     * @param registryFirst whether services still get the registry's image of a name
     */
    String load(Path archive, List<ImageReference> names, Predicate<ImageReference> registryFirst) throws IOException {
        var progress = new TransferProgress(invocation.console(), true);
        try (InputStream in = Files.newInputStream(archive)) {
            invocation.streams().post(IMAGES.part("load").toString(), "application/x-tar", in, progress::show);
        }
        String id = progress.digest();
        for (ImageReference name : names) {
            invocation
                    .daemon()
                    .json(
                            "POST",
                            IMAGES.name(id)
                                    .part("tag")
                                    .with("repo", name.familiar())
                                    .with("registry-first", registryFirst.test(name)),
                            "");
        }
        return id;
    }

    /** Returns the digest that the image has in the registry. */
    String push(ImageReference name) {
        var progress = new TransferProgress(invocation.console(), false);
        Route route = IMAGES.name(name.name()).part("push").with("tag", name.reference());
        invocation
                .streams()
                .post(
                        route.toString(),
                        RegistryCredentials.load(invocation.console()).header(name.registry()),
                        progress::show);
        return progress.digest();
    }
}
