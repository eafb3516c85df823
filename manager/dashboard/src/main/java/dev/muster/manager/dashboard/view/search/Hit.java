package dev.muster.manager.dashboard.view.search;

import dev.muster.manager.dashboard.view.NavItem;

/**
 * A search result.
 *
 * @param note what it is, and its state if that matters: {@code Node · down}
 * @param place the link of the side bar whose icon it has
 */
public record Hit(String name, String note, String address, NavItem place) {}
