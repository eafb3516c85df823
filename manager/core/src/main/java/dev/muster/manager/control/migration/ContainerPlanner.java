package dev.muster.manager.control.migration;

import dev.muster.api.ContainerSpec;
import dev.muster.api.GroupPlan;
import dev.muster.api.MigratedService;
import dev.muster.api.Names;
import dev.muster.api.container.SwarmMarks;
import dev.muster.api.image.ImageReference;
import dev.muster.api.volume.NestedMounts;
import dev.muster.manager.control.service.MigratedMounts;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.text.Words;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Gives a service the files and the program that its containers have in the swarm, or says what it cannot give. Pure. */
record ContainerPlanner(
        ClusterState state,
        MigratedService.Builder service,
        List<RunningContainer> running,
        GroupPlan.Builder plan,
        PlanDifferences differences) {
    void apply() {
        anonymousVolumes();
        ownFiles();
        image();
    }

    private String name() {
        return Names.of(service.getSpec());
    }

    private void differs(String part, String text) {
        differences.add(name() + ":" + part, name(), text);
    }

    private ContainerSpec.Builder container() {
        return service.getSpecBuilder().getTaskBuilder().getContainerBuilder();
    }

    /** Also an empty one is kept: a program such as Redis writes its first file when it stops. */
    private void anonymousVolumes() {
        boolean single = SwarmGroups.isSingle(service.getSpec()) && running.size() == 1;
        for (var one : running) {
            new TreeMap<>(one.container().getAnonymousVolumesMap()).forEach((target, volume) -> {
                boolean nested = NestedMounts.inNamedVolume(container().getMountsList(), target);
                if (single) {
                    service.putKeptVolumes(target, volume);
                    MigratedMounts.mount(container(), target, volume);
                    requireNoEarlier(target, volume);
                } else if (!service.getAnonymousPathsList().contains(target)) {
                    service.addAnonymousPaths(target);
                    differs(
                            target,
                            "its tasks start without their files in " + target + ", which is an anonymous volume"
                                    + (nested ? ", and then write to the named volume around it" : "")
                                    + ". The files stay in Docker, in volumes whose names begin with " + name()
                                    + "_. `back` does not return the files that they write in Muster");
                }
            });
        }
    }

    /** After a return, a deploy in Docker drops the mount, unless the stack file has it. */
    private void requireNoEarlier(String target, String volume) {
        var earlier = state.cluster().orElseThrow().getKeptVolumesOrDefault(MigratedMounts.key(name(), target), volume);
        if (!earlier.equals(volume)) {
            differs(
                    target,
                    "it no longer mounts the volume " + earlier + ", which has its data of an earlier move, and would"
                            + " move with the files that it has now. To use that data, the stack file needs "
                            + SwarmMarks.stackFileLines(earlier, target));
        }
    }

    private void ownFiles() {
        running.stream()
                .filter(one -> one.container().getOwnFilesCount() > 0)
                .findFirst()
                .ifPresent(one -> differs(
                        "files",
                        "Docker deletes the files that it has written outside its volumes, as at each restart, such as "
                                + String.join(", ", one.container().getOwnFilesList())
                                + ". To see all, run `docker diff "
                                + one.container().getName() + "` on " + one.hostname()
                                + ", and save what you need with `docker cp`"));
        if (running.stream().anyMatch(one -> one.container().getOwnFilesUnknown())) {
            differences.add(
                    "files",
                    name(),
                    "Docker deletes the files that were written outside volumes, as at each restart, and its storage"
                            + " driver does not show whether there are any. Check with `docker diff`");
        }
    }

    /** Another version of a program may rewrite its data, so a name is not enough. */
    private void image() {
        var image = container().getImage();
        var shown = GroupPlan.Image.newBuilder().setName(image);
        var digest = ImageReference.find(image).flatMap(this::commonDigest);
        var ids = running.stream()
                .map(one -> one.container().getImageId())
                .distinct()
                .toList();
        var retagged =
                running.stream().filter(one -> one.container().getTagMoved()).findFirst();
        if (!image.contains("@") && digest.isEmpty() && retagged.isPresent()) {
            differs(
                    "image",
                    image + " on " + retagged.get().hostname() + " is no longer the image that it runs, so it would get"
                            + " another program. To keep this one, run there: `docker tag "
                            + retagged.get().container().getImageId() + " " + image + "`");
        } else if (!image.contains("@") && digest.isEmpty() && ids.size() > 1) {
            differs(
                    "image",
                    image + " is not the same image on "
                            + Words.list(running.stream()
                                    .map(RunningContainer::hostname)
                                    .distinct()
                                    .toList())
                            + ", and all its tasks would get one of them");
        }
        if (!differences.isAccepted(name() + ":image") && !running.isEmpty()) {
            running.forEach(one ->
                    service.putImageIds(one.host().getNodeId(), one.container().getImageId()));
            if (!image.contains("@") && digest.isPresent()) {
                container().setImage(image + "@" + digest.get());
                service.setReturnImage(container().getImage());
                shown.setName(container().getImage());
            } else if (!image.contains("@")) {
                shown.setId(ids.getFirst()).setHost(running.getFirst().hostname());
            }
        }
        if (plan.getImagesList().stream().noneMatch(other -> other.getName().equals(shown.getName()))) {
            plan.addImages(shown);
        }
    }

    /** The digest under which all containers got their image from its repository. */
    private Optional<String> commonDigest(ImageReference image) {
        var digests = running.stream()
                .map(one -> one.container().getImageDigestsList().stream()
                        .flatMap(text -> ImageReference.find(text).stream())
                        .filter(reference -> reference.name().equals(image.name()))
                        .flatMap(reference -> reference.digest().stream())
                        .toList())
                .toList();
        return digests.stream()
                .flatMap(List::stream)
                .filter(digest -> digests.stream().allMatch(own -> own.contains(digest)))
                .findFirst();
    }
}
