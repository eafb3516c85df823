package dev.muster.manager.dashboard.view;

import dev.muster.api.Kind;
import dev.muster.api.LetterCase;
import java.util.List;

/** The text for an object that does not exist: who removed it, and which objects have similar names. Pure. */
public final class NotFoundText {
    private NotFoundText() {}

    public static String service(PageModel model, String name) {
        String removed = model.state().audit().values().stream()
                .filter(entry -> entry.getAction().startsWith("Remove"))
                .filter(entry -> entry.getSubjectsList().stream()
                        .anyMatch(subject -> subject.getKind() == Kind.KIND_SERVICE
                                && subject.getName().equals(name)))
                .reduce((_, last) -> last)
                .map(entry -> ": " + entry.getActor().getName() + " removed it at "
                        + model.age(entry.getMeta().getCreatedAt()).clock())
                .orElse("");
        String wanted = LetterCase.lower(name);
        List<String> like = model.services().stream()
                .map(ServiceHealth::name)
                .filter(other -> LetterCase.lower(other).contains(wanted) || wanted.contains(LetterCase.lower(other)))
                .limit(3)
                .toList();
        return "There is no service " + name + removed + (like.isEmpty() ? "" : ". There is " + Words.list(like));
    }
}
