package dev.muster.stack.convert;

import dev.muster.api.text.SyntaxFailure;
import dev.muster.stack.convert.ImageBuild.Option;
import dev.muster.stack.document.Problems;
import dev.muster.stack.document.Value;
import dev.muster.stack.grammar.ByteSize;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The keys of a build that set up the containers of its RUN steps. */
final class BuildSteps {
    private BuildSteps() {}

    static List<Option> options(Value.Mapping build, Problems problems) {
        List<Option> options = new ArrayList<>();
        hosts(build).forEach(host -> options.add(new Option("add-host", host)));
        build.scalar("shm_size").ifPresent(size -> {
            try {
                options.add(new Option("shm-size", Long.toString(ByteSize.parse(size.text()))));
            } catch (SyntaxFailure failure) {
                problems.add(size.at(), "build.shm_size: " + failure.getMessage());
            }
        });
        Value.Mapping limits = build.part("ulimits");
        if (build.find("ulimits").isPresent() && build.mapping("ulimits").isEmpty()) {
            problems.add(build.keyAt("ulimits"), "build.ulimits must be a mapping");
        }
        for (String name : new TreeSet<>(limits.fields().keySet())) {
            String limit = limits.mapping(name)
                    .map(both -> both.text("soft") + ":" + both.text("hard"))
                    .orElseGet(() -> limits.text(name) + ":" + limits.text(name));
            if (!limit.matches("-?\\d+:-?\\d+")) {
                problems.add(limits.keyAt(name), "build.ulimits." + name + " must be a number, or have soft and hard");
            }
            options.add(new Option("ulimit", name + "=" + limit));
        }
        return options;
    }

    /** Each as HOST:ADDRESS, without brackets: the form that all builders take. */
    private static Stream<String> hosts(Value.Mapping build) {
        return build.mapping("extra_hosts")
                .map(hosts -> hosts.fields().keySet().stream().map(name -> name + ":" + hosts.text(name)))
                .orElseGet(() -> build.items("extra_hosts").stream().map(item -> ((Value.Scalar) item).text()))
                .map(host -> host.replace('=', ':').replaceAll("[\\[\\]]", ""));
    }
}
