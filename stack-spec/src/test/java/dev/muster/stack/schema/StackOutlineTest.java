package dev.muster.stack.schema;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.label.Label;
import dev.muster.api.label.LabelPlace;
import dev.muster.api.label.RouteLabels;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class StackOutlineTest {

    private static StackOutline at(String path) {
        var outline = StackOutline.ofFile();
        for (String key : path.split("/", -1)) {
            outline = Objects.requireNonNull(outline.below().get(key), key);
        }
        return outline;
    }

    private static List<String> keys(LabelPlace place) {
        return place.labels().stream().map(Label::key).toList();
    }

    @Test
    void hasTheKeysOfMappingsListsAndAlternatives() {
        assertThat(at("services/*").below().keySet())
                .isEqualTo(StackSchema.SERVICE.keys().keySet());
        assertThat(at("services/*/ports/-").below()).containsKeys("target", "published");
        assertThat(at("services/*/networks/*").below()).containsKey("aliases");
    }

    @Test
    void breaksTheLineOnlyIfTheValueCannotBeAScalar() {
        assertThat(at("services/*/deploy").after()).isEqualTo(":\n");
        assertThat(at("services/*/environment").after()).isEqualTo(":\n");
        assertThat(at("services/*/command").after()).isEqualTo(": ");
    }

    @Test
    void hasLabelsOnlyWhereTheyHaveAnEffect() {
        assertThat(at("services/*/deploy/labels/-").below()).containsOnlyKeys(keys(LabelPlace.SERVICE));
        assertThat(at("volumes/*/labels/-").below()).containsOnlyKeys(keys(LabelPlace.MOUNT));
        assertThat(at("services/*/labels").below()).containsOnlyKeys("*", "-");
        assertThat(at("services/*/deploy/labels/-/muster.route").after()).isEqualTo("=");
        assertThat(at("services/*/deploy/labels/muster.route").help()).endsWith(RouteLabels.LABEL.example());
    }
}
