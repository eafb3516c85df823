package dev.muster.manager.dashboard.view.settings;

import dev.muster.manager.monitoring.health.Mark;

/** The present state of something, in one line. */
public record Status(Mark mark, String text) {}
