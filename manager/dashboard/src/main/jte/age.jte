@import dev.muster.manager.dashboard.view.Age
@param Age age
<time datetime="${age.exact()}" title="${age.clock()} UTC">${age.text()}</time>
