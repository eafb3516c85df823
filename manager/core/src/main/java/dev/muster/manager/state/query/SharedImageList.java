package dev.muster.manager.state.query;

import dev.muster.api.ListSharedImagesResponse;
import dev.muster.api.Names;
import dev.muster.api.Service;
import dev.muster.api.ServiceRevision;
import dev.muster.api.SharedImage;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.SharedImages;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/** Lists the shared images with their names, their services and their copies. Pure. */
public final class SharedImageList {
    private SharedImageList() {}

    /** In the order of the digests. */
    public static ListSharedImagesResponse of(ClusterState state) {
        var entries = new TreeMap<String, ListSharedImagesResponse.Entry.Builder>();
        for (var image : SharedImages.all(state)) {
            entries.put(
                    image.getId(),
                    ListSharedImagesResponse.Entry.newBuilder().setImage(image).setCopies(copies(state, image)));
        }
        for (var name : SharedImages.names(state)) {
            entries.computeIfPresent(name.getDigest(), (_, entry) -> entry.addNames(name));
        }
        if (!entries.isEmpty()) {
            state.services().values().stream()
                    .sorted(Comparator.comparing(Names::of))
                    .forEach(service -> add(state, service, entries));
        }
        var list = ListSharedImagesResponse.newBuilder()
                .setManagers(state.managers().size());
        entries.values().forEach(list::addEntries);
        return list.build();
    }

    static int copies(ClusterState state, SharedImage image) {
        return (int) image.getHoldersList().stream()
                .filter(id -> SharedImages.isUp(state, id))
                .count();
    }

    private static void add(
            ClusterState state, Service service, Map<String, ListSharedImagesResponse.Entry.Builder> entries) {
        var running = new HashMap<String, Boolean>();
        for (var revision : state.revisions(service.getId()).values()) {
            for (var image : SharedImages.usedBy(state, revision.getTask().getContainer())) {
                running.merge(image.getId(), runs(state, service, revision), Boolean::logicalOr);
            }
        }
        running.forEach((digest, runs) -> entries.computeIfPresent(
                digest,
                (_, entry) -> runs ? entry.addServices(Names.of(service)) : entry.addKeptFor(Names.of(service))));
    }

    private static boolean runs(ClusterState state, Service service, ServiceRevision revision) {
        return revision.getRevision() == service.getRevision()
                || (state.taskQueries().tasksOfRevision(revision.getId()) > 0
                        && state.tasksByService(service.getId()).stream()
                                .anyMatch(task ->
                                        task.getRevision() == revision.getRevision() && !TaskStates.ended(task)));
    }
}
