package dev.muster.manager.image.loop;

import dev.muster.api.ChangeSet;
import dev.muster.api.Kind;
import dev.muster.api.SharedImage;
import dev.muster.api.Timestamps;
import dev.muster.manager.loop.ControlLoop;
import dev.muster.manager.loop.Decision;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.SharedImages;
import dev.muster.manager.state.Touched;
import dev.muster.manager.state.TouchedPart;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/** Deletes a shared image a day after its last use, and forgets the copies of nodes that are no longer managers. Pure. */
public final class ImageReconciler implements ControlLoop {

    @Override
    public String name() {
        return "shared-images";
    }

    @Override
    public Decision decide(ClusterState state, Instant now, RandomGenerator random, Touched touched) {
        if (state.objects(Kind.KIND_SHARED_IMAGE).isEmpty() || !matters(touched)) {
            return Decision.NOTHING;
        }
        var used = SharedImages.referrers(state).keySet();
        var changeSets = new ArrayList<ChangeSet>();
        var expiries = new ArrayList<Instant>();
        for (var image : SharedImages.all(state)) {
            var next = withManagersOnly(state, image);
            if (used.contains(image.getId())) {
                next.clearUnusedSince();
            } else {
                var since = image.hasUnusedSince() ? Timestamps.instant(image.getUnusedSince()) : now;
                if (!since.plus(SharedImages.UNUSED_KEPT).isAfter(now)) {
                    changeSets.add(
                            new ChangeSetBuilder(now, name()).delete(image).build());
                    continue;
                }
                next.setUnusedSince(Timestamps.of(since));
                expiries.add(since.plus(SharedImages.UNUSED_KEPT));
            }
            if (!next.build().equals(image)) {
                changeSets.add(
                        new ChangeSetBuilder(now, name()).update(next.build()).build());
            }
        }
        return new Decision(changeSets, expiries.stream().min(Comparator.naturalOrder()));
    }

    private static boolean matters(Touched touched) {
        return touched.touches(Kind.KIND_SHARED_IMAGE)
                || touched.touches(Kind.KIND_SHARED_NAME)
                || touched.touches(Kind.KIND_REVISION)
                || touched.touches(TouchedPart.NODE_RIGHTS);
    }

    private static SharedImage.Builder withManagersOnly(ClusterState state, SharedImage image) {
        Predicate<String> manager = id -> state.managers().containsKey(id);
        var next = image.toBuilder()
                .clearHolders()
                .addAllHolders(image.getHoldersList().stream().filter(manager).toList())
                .clearAwaited()
                .addAllAwaited(image.getAwaitedList().stream().filter(manager).toList());
        image.getCopyFailuresMap().keySet().stream().filter(manager.negate()).forEach(next::removeCopyFailures);
        return next;
    }
}
