package dev.muster.manager.control.stack;

import static dev.muster.manager.control.ControlFixture.spec;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.ApplyStackRequest;
import dev.muster.api.ApplyStackRequest.ResolveImage;
import dev.muster.api.ServiceSpec;
import dev.muster.manager.control.ControlFixture;
import dev.muster.manager.simulation.Specs;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A service under a new name must not write to a volume beside the old one. */
class RenameTest {
    private final ControlFixture fixture = new ControlFixture();

    private static ServiceSpec.Builder service(String name, String image, String target) {
        var spec = spec(name, image);
        spec.getReplicatedBuilder().setReplicas(1);
        spec.getAnnotationsBuilder().putLabels("com.docker.stack.namespace", "shop");
        Specs.addVolume(spec, "shop_db", target);
        return spec;
    }

    private List<String> deploy(boolean prune, ServiceSpec.Builder... services) {
        var request = ApplyStackRequest.newBuilder().setPrune(prune).setResolveImage(ResolveImage.NEVER);
        Stream.of(services).forEach(request.getStackBuilder().setNamespace("shop")::addServices);
        return fixture.control.stacks().apply(request.build()).getWarningsList();
    }

    @Test
    void isRefusedWithoutPruneWhateverTheTagAndTheSpellingOfTheTarget() {
        deploy(false, service("shop_db", "postgres:15", "/data"));
        var renamed = service("shop_pg", "docker.io/library/postgres:16", "/data/");

        assertThatThrownBy(() -> deploy(false, renamed))
                .hasMessageContainingAll("shop_pg looks like shop_db", "volume shop_db", "--prune");
        assertThat(deploy(true, renamed)).containsExactly("service shop_db is removed");
    }

    @Test
    void otherNewSharersAreNamedOnce() {
        var database = service("shop_db", "postgres", "/data");
        var second = service("shop_tool", "postgres", "/data");
        deploy(false, database);

        assertThat(deploy(false, database, second))
                .singleElement()
                .asString()
                .startsWith("service shop_tool now shares volume shop_db with shop_db, and both can write");
        assertThat(deploy(false, database, second)).isEmpty();
        assertThat(deploy(false, service("shop_dump", "restic", "/data"))).hasSize(2);
    }

    @Test
    void newLabelsWithoutEffectAreRefusedWhereverTheyAre() {
        var onService = service("shop_db", "postgres", "/data");
        onService.getAnnotationsBuilder().putLabels("muster.backup", "@daily");
        var onContainer = service("shop_db", "postgres", "/data");
        onContainer.getTaskBuilder().getContainerBuilder().putLabels("muster.rout", "a.test");
        var onVolume = service("shop_db", "postgres", "/data");
        onVolume.getTaskBuilder()
                .getContainerBuilder()
                .getMountsBuilder(0)
                .getVolumeBuilder()
                .putLabels("muster.bakup", "@daily");

        assertThatThrownBy(() -> deploy(false, onService))
                .hasMessageContaining(
                        "service shop_db: the label muster.backup has no effect on a service: set it on a volume");
        assertThatThrownBy(() -> deploy(false, onContainer))
                .hasMessageContaining("on a container: did you mean muster.route?");
        assertThatThrownBy(() -> deploy(false, onVolume))
                .hasMessageContaining(
                        "volume shop_db: the label muster.bakup has no effect on a volume: did you mean muster.backup?");
    }
}
