package dev.muster.stack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.ClusterVolumeSpec;
import dev.muster.api.CsiTopology;
import dev.muster.api.Driver;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterVolumesTest {
    private static Stacks stack(String mount, String spec) {
        return Stacks.of("services: {web: {image: x, volumes: [" + mount
                        + "]}}\nsecrets: {own: {file: f}}\nvolumes: {data: {driver: san, x-cluster-spec: {" + spec
                        + "}}}")
                .file("/stack/f", "x");
    }

    @Test
    void readsDockersKeys() {
        var stack = stack("{type: cluster, source: 'group:g', target: /d}", """
            group: g, access_mode: {scope: multi, sharing: onewriter, mount_volume: {fs_type: xfs}},
             capacity_range: {required_bytes: 1g}, accessibility_requirements: {requisite: [{segments: {zone: a}}]},
             secrets: [{key: k, secret: s}]\
            """);

        assertThat(stack.web().getTask().getContainer().getMounts(0).getSource())
                .isEqualTo("group:g");
        assertThat(stack.specs().getClusterVolumes(0).toBuilder()
                        .clearAnnotations()
                        .build())
                .isEqualTo(ClusterVolumeSpec.newBuilder()
                        .setDriver(Driver.newBuilder().setName("san"))
                        .setGroup("g")
                        .setScope(ClusterVolumeSpec.Scope.MULTI)
                        .setSharing(ClusterVolumeSpec.Sharing.ONEWRITER)
                        .setFsType("xfs")
                        .setRequiredBytes(1 << 30)
                        .addRequisite(CsiTopology.newBuilder().putSegments("zone", "a"))
                        .putSecrets("k", "s")
                        .build());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        data:/d |                                  | use the long syntax, with type: cluster
        /d      | access_mode: {scope: many}       | invalid scope "many": use single, multi
        /d      | access_mode: {block_volume: {}}  | block volumes are not supported
        /d      | secrets: [{key: k, secret: own}] | secret own must be external
        """)
    void refusesWithTheReason(String mount, String spec, String reason) {
        assertThat(stack(mount, spec == null ? "" : spec).problems()).contains(reason);
    }
}
