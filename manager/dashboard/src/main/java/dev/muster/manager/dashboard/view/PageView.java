package dev.muster.manager.dashboard.view;

/** The data of a whole page. */
public interface PageView {
    Summary summary();
}
