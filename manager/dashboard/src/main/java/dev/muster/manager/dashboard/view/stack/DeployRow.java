package dev.muster.manager.dashboard.view.stack;

import dev.muster.api.DeployRecord;
import dev.muster.api.FollowCalls;
import dev.muster.api.ReleaseText;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.monitoring.health.Mark;
import dev.muster.manager.text.Age;
import java.util.Map;

/**
 * One deploy in the history of a stack. Pure.
 *
 * @param by the user and the commit, as far as they are known
 * @param back the form fields that roll back to it
 */
public record DeployRow(
        long number,
        Age made,
        String by,
        Mark mark,
        String result,
        String changes,
        String detail,
        Map<String, String> back) {
    static DeployRow of(PageModel model, DeployRecord deploy) {
        var user = deploy.getActor().getName();
        var commit = FollowCalls.shortCommit(deploy.getCommit());
        return new DeployRow(
                deploy.getNumber(),
                model.age(deploy.getMeta().getCreatedAt()),
                ((user.isEmpty() ? "" : "by " + user) + " " + commit).strip(),
                switch (deploy.getResult()) {
                    case SUCCEEDED -> Mark.OK;
                    case IN_PROGRESS -> Mark.RUN;
                    case FAILED, ROLLED_BACK -> Mark.BAD;
                    case REPLACED, UNRECOGNIZED -> Mark.OFF;
                },
                ReleaseText.result(deploy),
                ReleaseText.changes(deploy),
                deploy.getDetail(),
                Map.of("stack", deploy.getStack(), "to", Long.toString(deploy.getNumber())));
    }
}
