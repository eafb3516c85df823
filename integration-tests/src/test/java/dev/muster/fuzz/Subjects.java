package dev.muster.fuzz;

import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Every parser that reads input from outside. */
final class Subjects {
    private Subjects() {}

    static List<Subject> all() {
        return stream().toList();
    }

    /** Makes them only as they are asked for: the last ones load much of the daemon. */
    static Stream<Subject> stream() {
        return Stream.<Supplier<List<Subject>>>of(
                        () -> List.of(DnsSubject.create(), LabelSubject.create()),
                        ImageSubjects::all,
                        TemplateSubjects::all,
                        StackSubjects::all,
                        ContainerSubjects::all,
                        HttpSubjects::all,
                        GrammarSubjects::all,
                        ApiSubjects::all)
                .flatMap(group -> group.get().stream());
    }
}
