package dev.muster.manager.dashboard.view;

import dev.muster.api.HealthProblem;
import dev.muster.api.text.LetterCase;
import dev.muster.rpc.UserRole;
import java.util.List;
import java.util.stream.Stream;

/** A link of the side bar, in the order in which they are shown. */
public enum NavItem {
    OVERVIEW("", "o"),
    STACKS("Applications", "t"),
    SERVICES("Applications", "s"),
    ROUTES("Applications", "r"),
    LOGS("Applications", "l"),
    VOLUMES("Resources", "v"),
    SECRETS("Resources", ""),
    CONFIGS("Resources", ""),
    IMAGES("Resources", ""),
    REGISTRIES("Resources", ""),
    NODES("Cluster", "n"),
    NETWORKS("Cluster", ""),
    HEALTH("Cluster", "h"),
    SETTINGS("Cluster", ""),
    USERS("Access", ""),
    AUDIT("Access", "");

    private final String group;
    private final String key;

    NavItem(String group, String key) {
        this.group = group;
        this.key = key;
    }

    /** The links that a role may follow. */
    public static List<NavItem> of(UserRole role) {
        return Stream.of(values())
                .filter(item -> role == UserRole.ADMIN || (item != USERS && item != AUDIT))
                .toList();
    }

    /** Each problem counts once, under its cause. */
    static NavItem of(HealthProblem problem) {

        return switch (problem.getTopic()) {
            case SUBNET -> NETWORKS;
            case NODE, DISK, CLONE, CLOCK, FIREWALL, PROGRAM, LIMITS, NETWORK -> NODES;
            case SERVICE, FAILOVER, FAILED_OVER, SPREAD, UPDATE -> SERVICES;
            case ROUTE, ADDRESS -> ROUTES;
            case DEPLOY, STACK -> STACKS;
            case VOLUME, BACKUP, STANDBY, LOSS -> VOLUMES;
            case SHARED_IMAGE -> IMAGES;
            case SENT_STATE, PRUNING, NOTIFICATIONS, HEARTBEAT -> SETTINGS;
            case MANAGERS, RESTORE, CERTIFICATE, SAVED_STATE, MIGRATION, UNRECOGNIZED -> HEALTH;
        };
    }

    /** The heading above it; empty if there is none. */
    public String group() {
        return group;
    }

    /** The key that opens it after {@code g}; empty if there is none. */
    public String key() {
        return key;
    }

    public String icon() {
        return LetterCase.lower(name());
    }

    public String text() {
        return name().charAt(0) + icon().substring(1);
    }

    public String address() {
        return this == OVERVIEW ? "/" : "/" + icon();
    }

    /** Whether a page belongs under this link. {@code page} is the first part of its path. */
    boolean contains(String page) {
        return switch (page) {
            case "tasks", "create" -> this == SERVICES;
            case "deploy", "recipes" -> this == STACKS;
            default -> address().equals("/" + page);
        };
    }
}
