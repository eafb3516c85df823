package dev.muster.api.label;

/** What a label is about. Forms have a section for each topic. */
public enum LabelTopic {
    ROUTES,
    HEALTH,
    RELEASE,
    SCALING,
    SCHEDULE,
    BACKUPS,
    FAILOVER,
    PLACEMENT,
    OTHER
}
