package dev.muster.node.upgrade;

import com.google.protobuf.ByteString;
import dev.muster.api.ChangeSet;
import dev.muster.api.FeatureLevel;
import dev.muster.api.Stack;
import dev.muster.manager.loop.Conversion;
import dev.muster.manager.state.ClusterState;
import java.time.Instant;
import java.util.stream.Stream;

/**
 * Adds a byte-order mark to the env files and included files that a stack keeps in UTF-16 or UTF-32 without one. Up to
 * version 0.3.0, the zeros around a file's first character told its encoding.
 */
final class ByteOrderMarks implements Conversion {
    @Override
    public int level() {
        return FeatureLevel.V0_3_0;
    }

    @Override
    public Stream<ChangeSet> changes(ClusterState state, Instant now) {
        return Rewrites.of(state.stacks().values().stream().filter(Stack::hasInputs), ByteOrderMarks::convert);
    }

    private static Stack convert(Stack stack) {
        var converted = stack.toBuilder();
        for (var file : converted.getInputsBuilder().getFilesBuilderList()) {
            file.setContent(ByteString.fromHex(missingMark(file.getContent())).concat(file.getContent()));
        }
        return converted.build();
    }

    /** In hexadecimal digits; empty if the file is in UTF-8 or has a mark. */
    private static String missingMark(ByteString content) {
        var zeros = new StringBuilder();
        for (int i = 0; i < Math.min(4, content.size()); i++) {
            zeros.append(content.byteAt(i) == 0 ? '0' : 'x');
        }
        return switch (zeros.toString()) {
            case "000x" -> "0000feff";
            case "x000" -> "fffe0000";
            case "0x", "0x0x", "0xxx" -> "feff";
            case "x0", "x0x0", "x0xx" -> "fffe";
            default -> "";
        };
    }
}
