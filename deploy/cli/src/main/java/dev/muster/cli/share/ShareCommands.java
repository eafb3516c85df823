package dev.muster.cli.share;

import dev.muster.api.PruneSharedImagesRequest;
import dev.muster.api.ShareImageResponse;
import dev.muster.api.UnshareImageRequest;
import dev.muster.api.call.ImageCalls;
import dev.muster.api.image.ImageReference;
import dev.muster.api.text.SyntaxFailure;
import dev.muster.cli.command.Command;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.command.EachOf;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.console.Console;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.flag.UsageFailure;
import dev.muster.cli.output.Prune;
import dev.muster.oci.ArchivedImage;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** {@code muster image share}, {@code unshare} and {@code prune --shared}. */
public final class ShareCommands {

    private ShareCommands() {}

    public static Command share() {
        return Command.of(
                "share",
                "[OPTIONS] [NAME[:TAG]...]",
                "Store images in the cluster, for all nodes and without a registry",
                () -> new Flags()
                        .checked(
                                "from",
                                "string",
                                "",
                                "Where the images are: docker, podman, buildah or node (default: the first that has them)",
                                ShareCommands::checkSource)
                        .text(
                                "input",
                                'i',
                                "Archive to read, or - for standard input. If you specify no names, all its images"
                                        + " are shared")
                        .quiet("Show names and digests only"),
                ShareCommands::share);
    }

    private static void share(Invocation invocation) {
        var sharing = new Sharing(invocation, invocation.is("quiet"));
        if (invocation.has("input")) {
            shareArchive(invocation, sharing);
            return;
        }
        if (invocation.operands().isEmpty()) {
            throw new UsageFailure("specify an image, or an archive with --input", UsageFailure.ARGUMENTS);
        }
        invocation.operands().forEach(sharing::check);
        EachOf.run(invocation, typed -> {
            String name = Sharing.tagged(typed);
            // With its tag, or docker saves all tags. With the registry as typed, or Podman prefers localhost's.
            String local = typed.lastIndexOf(':') > typed.lastIndexOf('/') ? typed : typed + ":latest";
            try (var archive = new ImageSource(invocation).save(local)) {
                printDigest(invocation, name, sharing.share(name, archive.image(name)));
            }
        });
    }

    private static void checkSource(String name) {
        if (!ImageSource.NAMES.contains(name)) {
            throw new SyntaxFailure("must be one of " + String.join(", ", ImageSource.NAMES));
        }
    }

    private static void shareArchive(Invocation invocation, Sharing sharing) {
        if (invocation.has("from")) {
            throw new UsageFailure("--from and --input cannot be combined", UsageFailure.FLAG);
        }
        List<String> names = invocation.operands().stream().map(Sharing::tagged).toList();
        try (var archive = open(invocation.console(), invocation.text("input"))) {
            Map<String, ArchivedImage> images = new LinkedHashMap<>(names.isEmpty() ? archive.images() : Map.of());
            names.forEach(name -> images.put(name, archive.image(name)));
            if (images.containsKey("")) {
                throw new CommandFailure(
                        archive.title() + " has an image without a name. Specify a name for it: muster image share -i "
                                + invocation.text("input") + " NAME");
            }
            images.forEach((name, image) -> printDigest(invocation, name, sharing.share(name, image)));
        }
    }

    private static ImageArchive open(Console console, String file) {
        if (!file.equals("-")) {
            return ImageArchive.open(console, console.directory().resolve(file));
        }
        if (console.terminal().in()) {
            throw new CommandFailure(
                    "standard input is a terminal. Pipe an archive to it: docker save NAME | muster image share -i -");
        }
        return ImageArchive.read(console, "standard input", console.in());
    }

    private static void printDigest(Invocation invocation, String name, ShareImageResponse shared) {
        if (invocation.is("quiet")) {
            invocation.print(name + "@" + shared.getImage().getId());
        }
    }

    public static void prune(Invocation invocation) {
        if (invocation.is("all") || invocation.has("filter")) {
            throw new UsageFailure(
                    "--shared cannot be combined with --all or --filter. To remove a name, use `muster image unshare`",
                    UsageFailure.FLAG);
        }
        Prune.confirm(
                invocation, "image", " all shared images without a name that no service runs or can roll back to.");
        var pruned = invocation.call(ImageCalls.pruneSharedImages(), PruneSharedImagesRequest.getDefaultInstance());
        Prune.print(
                invocation.console(),
                "Deleted Images:",
                pruned.getDigestsList().stream()
                        .map(digest -> "Deleted: " + digest)
                        .toList());
        Prune.printSpace(invocation.console(), pruned.getBytes());
        if (pruned.getBusy() > 0) {
            invocation.warn("Kept " + pruned.getBusy() + " that a deploy may need soon: try again in a minute.");
        }
    }

    public static Command unshare() {
        return Command.of(
                "unshare",
                "NAME[:TAG] [NAME[:TAG]...]",
                "Stop sharing images; services keep those that they use",
                Flags::none,
                invocation -> EachOf.run(invocation, name -> unshare(invocation, name)));
    }

    private static void unshare(Invocation invocation, String typed) {
        ImageReference reference = Sharing.reference(typed);
        String name = reference.familiarName() + ":" + reference.tag().orElse("latest");
        var request = UnshareImageRequest.newBuilder()
                .setName(name)
                .setDigest(reference.digest().orElse(""));
        var services =
                invocation.call(ImageCalls.unshareImage(), request.build()).getServicesList();
        invocation.print("Unshared: " + name);
        if (!services.isEmpty()) {
            invocation.warn("The image is kept for " + String.join(", ", services)
                    + ". From now on, stacks and commands that use " + name + " pull it from its registry.");
        }
    }
}
