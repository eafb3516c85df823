package dev.muster.fuzz;

import java.util.List;
import java.util.stream.Stream;

/** Every parser that reads input from outside. */
final class Subjects {
    private Subjects() {}

    static List<Subject> all() {
        return Stream.of(
                        GrammarSubjects.all(),
                        TemplateSubjects.all(),
                        StackSubjects.all(),
                        HttpSubjects.all(),
                        ContainerSubjects.all(),
                        ImageSubjects.all(),
                        List.of(LabelSubject.create(), DnsSubject.create()),
                        ApiSubjects.all())
                .flatMap(List::stream)
                .toList();
    }
}
