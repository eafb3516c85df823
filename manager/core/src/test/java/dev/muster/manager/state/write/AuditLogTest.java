package dev.muster.manager.state.write;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Actor;
import dev.muster.api.AuditEntry;
import dev.muster.api.AuditSubject;
import org.junit.jupiter.api.Test;

class AuditLogTest {
    @Test
    void aNameCannotPoseAsAnotherField() {
        var entry = AuditEntry.newBuilder()
                .setActor(Actor.newBuilder().setName("ann"))
                .setAction("RemoveImage")
                .addSubjects(AuditSubject.newBuilder().setType("image").setName("x\" user=\"bob"));

        assertThat(AuditLog.line(entry.build()))
                .isEqualTo("user=\"ann\" from=\"local\" action=\"RemoveImage\" object=\"image x\\\" user=\\\"bob\""
                        + " detail=\"\" result=\"done\"");
    }
}
