package dev.muster.node.training;

import dev.muster.api.TimeAndRandomness;
import dev.muster.host.DurationText;
import dev.muster.host.Sleep;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;

/**
 * Three managers take joins, start, update and remove services, answer users, and change their leader. The JVM records
 * which classes that loads, and how the methods behave. A step that fails or takes too long fails the training.
 */
public final class TrainingMain {
    private static final int NODES = 9;
    private static final int SERVICES = 12;
    private static final int REPLICAS = 150;
    private static final Duration STEP_TIMEOUT = Duration.ofMinutes(5);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    private TrainingMain() {}

    /** The argument is an empty directory that only the caller can enter. */
    public static void main(String[] arguments) {
        try {
            train(Path.of(arguments[0]));
        } catch (IOException | InterruptedException | RuntimeException | Error e) {
            e.printStackTrace(System.err);
            System.exit(1);
        }
        // The threads of the cluster still run.
        System.exit(0);
    }

    private static void train(Path directory) throws IOException, InterruptedException {
        var sources = new TimeAndRandomness(
                InstantSource.system(), System::nanoTime, new SplittableRandom(), new SecureRandom());
        HostClasses.load(directory);
        var cluster = new TrainingCluster(directory, sources);
        var first = cluster.found();
        cluster.addManager();
        var user = new TrainingUser(cluster.addManager(), directory, sources.clock());
        for (int i = 0; i < NODES; i++) {
            cluster.addWorker();
        }
        user.createNetwork();
        for (int i = 0; i < SERVICES; i++) {
            user.createService(i, REPLICAS);
            user.inspect(i);
        }
        await("the start of the tasks", () -> cluster.runningTasks() == SERVICES * REPLICAS);
        first.close();
        await("the change of the leader", cluster::allFollowTheLeader);
        user.updateService(0, REPLICAS);
        for (int i = 1; i < SERVICES; i += 2) {
            user.removeService(i);
        }
        await("the removal of the tasks", () -> cluster.runningTasks() == SERVICES * REPLICAS / 2);
    }

    private static void await(String what, BooleanSupplier isDone) {
        long begin = System.nanoTime();
        while (!isDone.getAsBoolean()) {
            if (System.nanoTime() - begin > STEP_TIMEOUT.toNanos()) {
                throw new IllegalStateException(what + " has not ended after " + DurationText.exact(STEP_TIMEOUT));
            }
            Sleep.sleep(POLL_INTERVAL);
        }
    }
}
