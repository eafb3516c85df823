package dev.muster.released;

import dev.muster.api.TimeAndRandomness;
import dev.muster.manager.assembly.recovery.ManagerBackup;
import dev.muster.manager.state.ClusterState;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** The released commits whose data is among the resources. README.md beside the data says where it is from. */
enum Release {
    FIRST("834ba21", "2026-12-26T11:00:00Z"),
    SECOND("eeb9e9d5", "2026-12-26T11:00:00Z"),
    THIRD("72c0b80b", "2026-12-30T11:14:00Z"),
    FOURTH("a46890f5", "2027-01-02T14:55:10Z"),
    FIFTH("d9b01b85", "2027-01-09T20:00:30Z");

    private final String commit;

    /** A time at which its certificates are valid. */
    private final Instant then;

    Release(String commit, String then) {
        this.commit = commit;
        this.then = Instant.parse(then);
    }

    TimeAndRandomness sources() {
        return new TimeAndRandomness(
                InstantSource.fixed(then),
                System::nanoTime,
                (RandomGenerator.SplittableGenerator) RandomGenerator.of("L64X128MixRandom"),
                new SecureRandom());
    }

    /** Only for reading. */
    Path resources() throws URISyntaxException {
        return Path.of(Release.class.getResource("/released/" + commit).toURI());
    }

    /** The state in the file that {@code swarm backup} wrote. */
    ClusterState backedUpState() throws URISyntaxException {
        return ManagerBackup.read(resources().resolve("cluster.backup"), Optional.empty(), sources())
                .state();
    }

    void copyTo(Path directory) throws IOException, URISyntaxException {
        var released = resources();
        try (var files = Files.walk(released)) {
            for (var file : files.toList()) {
                var target = directory.resolve(released.relativize(file).toString());
                if (!Files.isDirectory(file)) {
                    Files.copy(file, target);
                } else if (!Files.exists(target)) {
                    Files.createDirectory(target);
                }
            }
        }
    }

    void assertWhole(ClusterState state) {
        switch (this) {
            case FIRST -> ReleasedStates.assertFirst(state);
            case SECOND -> ReleasedStates.assertSecond(state);
            case THIRD -> ReleasedStates.assertThird(state);
            case FOURTH -> ReleasedStates.assertFourth(state);
            case FIFTH -> ReleasedFifth.assertIn(state);
        }
    }

    @Override
    public String toString() {
        return commit;
    }
}
