package dev.muster.life;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.life.Census.Container;
import java.util.random.RandomGenerator;

/** The events of volumes. Their promise is that of all volumes: a task finds the mark that the first one has written. */
record Volumes(Life life) {
    void move(Container user, RandomGenerator random) {
        var others = Model.HOSTS.stream().filter(host -> host != user.host()).toList();
        int to = others.get(random.nextInt(others.size()));
        life.type("muster volume move " + user.service().volume(1) + " node-" + to)
                .ok();
        life.await(() -> assertThat(life.census().of(user.service()))
                .map(Container::host)
                .containsExactly(to));
    }

    void restore(Container user) {
        var volume = user.service().volume(1);
        var target = life.cluster.dir() + "/outside/backups";
        life.type("mkdir -p " + target + " && muster backup target " + target + " && muster volume backup " + volume)
                .ok();
        life.type(
                        user.host(),
                        "echo damaged >" + life.cluster.dir() + "/node-" + user.host() + "/volumes/" + volume
                                + "/_data/mark")
                .ok();
        life.type("muster volume restore " + volume).ok();
    }
}
