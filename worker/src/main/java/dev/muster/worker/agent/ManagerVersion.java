package dev.muster.worker.agent;

import dev.muster.api.ReportVolumesRequest;

/**
 * Refuses a manager from before the last release. It must not even get a registration: it would show the node as
 * ready, and give it tasks that never start.
 */
final class ManagerVersion {
    private ManagerVersion() {}

    /**
     * Managers do not tell their version, so this makes a call that came with the last release. It has no session, and
     * therefore no effect. Closes the link if it throws.
     *
     * @throws LinkFailure if the manager lacks the call, or does not answer
     */
    static void check(ManagerLink link) {
        try {
            link.call(
                    link.registrationTimeout(),
                    manager -> manager.reportVolumes(ReportVolumesRequest.getDefaultInstance()));
        } catch (LinkFailure failure) {
            if (failure.tooOld() || failure.unanswered()) {
                link.close();
                throw failure;
            }
        }
    }
}
