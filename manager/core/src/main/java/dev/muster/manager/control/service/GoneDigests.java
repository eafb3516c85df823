package dev.muster.manager.control.service;

import static dev.muster.manager.control.service.ImagePins.image;

import dev.muster.api.Names;
import dev.muster.api.ServiceSpec;
import dev.muster.api.service.Canaries;
import dev.muster.manager.state.ClusterState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Asks registries whether they still have the images to which a rollback returns. Nodes may have an image that its
 * registry lacks, so this only warns. Any thread.
 */
public record GoneDigests(ImageResolver resolver) {
    /** A rollback is urgent, so it does without later answers. */
    private static final Duration PATIENCE = Duration.ofSeconds(3);

    public List<String> warnings(ClusterState state, List<ServiceSpec> targets) {
        var questions = targets.stream()
                .filter(target -> image(target).contains("@") && !runsAlready(state, target))
                .<Callable<Optional<String>>>map(target -> () -> warning(target))
                .toList();
        var threads = Executors.newVirtualThreadPerTaskExecutor();
        try {
            return threads.invokeAll(questions, PATIENCE.toMillis(), TimeUnit.MILLISECONDS).stream()
                    .filter(answer -> answer.state() == Future.State.SUCCESS)
                    .flatMap(answer -> answer.resultNow().stream())
                    .toList();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return List.of();
        } finally {
            threads.shutdownNow();
        }
    }

    private static boolean runsAlready(ClusterState state, ServiceSpec target) {
        return state.serviceNamed(Names.of(target))
                .filter(service -> image(Canaries.stable(service).getSpec()).equals(image(target)))
                .isPresent();
    }

    private Optional<String> warning(ServiceSpec target) {
        var image = image(target);
        return resolver.localId(image).isEmpty()
                        && resolver.head(image, Services.auth(target)) instanceof ImageResolver.Missing
                ? Optional.of("image " + image + " is gone from its registry, so " + Names.of(target)
                        + " can start only on nodes that still have it")
                : Optional.empty();
    }
}
