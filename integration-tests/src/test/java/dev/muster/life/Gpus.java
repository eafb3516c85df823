package dev.muster.life;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.cluster.TestCluster;
import dev.muster.life.Census.Container;
import java.util.List;

/**
 * Made-up GPUs on every host. Each is a file with its name, which a container finds at /gpu. The accelerator has a hook, so its
 * containers use runc.
 */
final class Gpus {
    /** Enough for the old and the new tasks of an update, all on one host. */
    private static final String DESCRIBE = """
        set -e; mkdir -p $CDI; cd $CDI
        printf 'cdiVersion: 0.7.0\\nkind: nvidia.com/gpu\\ndevices:\\n' >gpu.yaml
        for gpu in $(seq -f GPU-%g 12); do
            printf $gpu >$gpu
            echo "- {name: $gpu, containerEdits: {mounts: [{hostPath: $PWD/$gpu, containerPath: /gpu}]}}" >>gpu.yaml
        done
        cat >accelerator.yaml <<END
        cdiVersion: 0.7.0
        kind: example.com/accelerator
        devices: [{name: a, containerEdits: {hooks: [{hookName: createContainer, path: /bin/true}]}}]
        END
        cp -r $CDI /run/cdi
        """;

    private Gpus() {}

    static void install(TestCluster cluster) {
        for (int host : Model.HOSTS) {
            cluster.type(host, DESCRIBE.replace("$CDI", cluster.dir() + "/hosts/node-" + host + "/cdi"))
                    .ok();
        }
    }

    /** Each of these containers has a GPU of its own. */
    static void check(List<Container> containers) {
        assertThat(containers)
                .map(container -> container.host() + " " + container.probe().ask("read /gpu"))
                .as("the hosts and GPUs of %s", containers)
                .allMatch(gpu -> gpu.matches("\\d GPU-\\d+"))
                .doesNotHaveDuplicates();
    }
}
