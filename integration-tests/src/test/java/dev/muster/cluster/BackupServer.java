package dev.muster.cluster;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/** A backup target outside the cluster: S3, or restic's own protocol if only Debian's rclone is there. Not thread-safe. */
public final class BackupServer implements AutoCloseable {
    private static final String PORT = "8333";
    private static final String KEY = "musterkey";
    private static final String SECRET = "mustersecret";

    private final TestCluster cluster;
    private final Optional<Path> withS3 = CondaPackage.find("rclone", "bin/rclone");
    private Optional<Background> running = Optional.empty();

    public BackupServer(TestCluster cluster) {
        this.cluster = cluster;
    }

    public void start() {
        var directory = cluster.dir() + "/outside/backups";
        var serve = withS3.map(rclone -> rclone + " serve s3 --auth-key " + KEY + "," + SECRET)
                .orElse("rclone serve restic");
        running = Optional.of(cluster.outsideInBackground(
                "mkdir -p " + directory + " && exec " + serve + " --addr :" + PORT + " " + directory));
        Eventually.within(
                Duration.ofMinutes(1),
                () -> cluster.outside("curl", "-so", "/dev/null", "localhost:" + PORT)
                        .ok());
    }

    /** The command that makes it the cluster's target. */
    public String setTarget() {
        var address = "http://" + cluster.variable("MUSTER_OUTSIDE_ADDRESS") + ":" + PORT + "/muster";
        return withS3.isEmpty()
                ? "muster backup target rest:" + address
                : "printf 'AWS_ACCESS_KEY_ID=" + KEY + "\\nAWS_SECRET_ACCESS_KEY=" + SECRET
                        + "' | docker secret create s3 - && muster backup target s3:" + address
                        + " --credentials s3 && docker secret rm s3";
    }

    @Override
    public void close() {
        running.ifPresent(Background::close);
        running = Optional.empty();
    }
}
